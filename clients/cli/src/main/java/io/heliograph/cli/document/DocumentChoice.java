package io.heliograph.cli.document;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.client.HeliographClient;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that select a document. */
final class DocumentChoice {

  private static final String DEFAULT_KIND = "dashboard";

  @Parameters(
      index = "0",
      paramLabel = "DOCUMENT",
      description = "KIND/NAME, or the name of a dashboard")
  private String document = "";

  @Option(names = "--owner", paramLabel = "NAME", description = "owner of a personal document")
  private String owner = "";

  DocumentChoice() {}

  /** Selects a shared document without the command line. */
  DocumentChoice(String document) {
    this.document = document;
  }

  DocumentKey key() {
    int slash = document.indexOf('/');
    return DocumentKey.newBuilder()
        .setKind(slash < 0 ? DEFAULT_KIND : document.substring(0, slash))
        .setName(document.substring(slash + 1))
        .setOwner(owner)
        .build();
  }

  /** Formats a key as it is written on the command line. */
  static String text(DocumentKey key) {
    return key.getKind() + "/" + key.getName();
  }

  /** Returns the document's latest version, or empty if the document does not exist. */
  Optional<GetDocumentResponse> newest(HeliographClient client) {
    try {
      return Optional.of(
          client
              .documentService()
              .getDocument(GetDocumentRequest.newBuilder().setKey(key()).build()));
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
