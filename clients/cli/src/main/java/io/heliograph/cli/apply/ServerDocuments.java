package io.heliograph.cli.apply;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.client.HeliographClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The shared documents of a tenant, in the versions that they had when they were listed. */
final class ServerDocuments {

  private static final int DOCUMENTS_MAX = 10_000;

  private final HeliographClient client;
  private final List<String> warnings;
  private final Map<String, DocumentInfo> byId = new HashMap<>();

  ServerDocuments(HeliographClient client) {
    this.client = client;
    ListDocumentsResponse list =
        client
            .documentService()
            .listDocuments(ListDocumentsRequest.newBuilder().setLimit(DOCUMENTS_MAX).build());
    this.warnings = list.getWarningsList();
    list.getDocumentsList().forEach(info -> byId.put(id(info), info));
    client.secrets().getSecretsList().forEach(info -> byId.put(id(info), info));
  }

  /** Why documents or their latest changes may be missing, such as a recovery's gap. */
  List<String> warnings() {
    return warnings;
  }

  static String id(DocumentInfo info) {
    return info.getKey().getKind() + "/" + info.getKey().getName();
  }

  /**
   * @param id {@code KIND/NAME}, also of a secret
   */
  Optional<DocumentInfo> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  List<DocumentInfo> ofKind(String kind) {
    return byId.values().stream().filter(info -> info.getKey().getKind().equals(kind)).toList();
  }

  /** The content, normalized if it is valid. */
  JsonNode read(DocumentInfo info) {
    GetDocumentRequest request =
        GetDocumentRequest.newBuilder().setKey(info.getKey()).setVersion(info.getVersion()).build();
    String text = client.documentService().getDocument(request).getJson();
    try {
      JsonNode json = JsonText.parse(text);
      return DocumentKind.named(info.getKey().getKind())
          .map(kind -> kind.normalize(json))
          .orElse(json);
    } catch (IllegalArgumentException e) {
      // It has duplicate members, or those of a later release. A file can still replace it.
      return JsonText.parseLeniently(text);
    }
  }
}
