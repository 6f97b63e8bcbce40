package io.heliograph.cli.document;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.client.HeliographClient;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph documents put DOCUMENT [FILE]}. */
@Command(
    name = "put",
    description = "Creates or updates a document; does nothing if the content is unchanged.")
final class PutCommand extends ServerCommand {

  @Mixin private final DocumentChoice choice = new DocumentChoice();
  @Mixin private final Author author = new Author();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "JSON file (default: standard input)")
  private @Nullable Path file;

  @Option(
      names = "--version",
      paramLabel = "N",
      description = "update only if this is the current version (default: the latest)")
  private @Nullable Long version;

  PutCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() throws IOException {
    String json = json();
    try (HeliographClient client = server.connect(author.name())) {
      Optional<GetDocumentResponse> newest =
          version == null ? choice.newest(client) : Optional.empty();
      if (newest.isPresent() && newest.get().getJson().equals(json)) {
        return printSaved(newest.get().getInfo());
      }
      long base = newest.map(known -> known.getInfo().getVersion()).orElse(0L);
      PutDocumentRequest request =
          PutDocumentRequest.newBuilder()
              .setKey(choice.key())
              .setBaseVersion(version == null ? base : version)
              .setJson(json)
              .build();
      PutDocumentResponse response = client.documentService().putDocument(request);
      response.getWarningsList().forEach(output.notices()::print);
      return printSaved(response.getInfo());
    }
  }

  private int printSaved(DocumentInfo info) {
    output.print(List.of(info), page -> page.table(VersionsCommand.table(List.of(info))));
    return ExitStatus.FOUND;
  }

  private String json() throws IOException {
    byte[] bytes = file == null ? System.in.readAllBytes() : Files.readAllBytes(file);
    try {
      return TextFiles.decode(bytes);
    } catch (FileSyntaxException e) {
      throw new IOException((file == null ? "standard input" : file) + ": " + e.getMessage(), e);
    }
  }
}
