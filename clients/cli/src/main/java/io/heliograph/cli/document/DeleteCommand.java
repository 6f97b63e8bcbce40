package io.heliograph.cli.document;

import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentResponse;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code heliograph documents delete DOCUMENT}. */
@Command(name = "delete", description = "Deletes a document with all its versions.")
final class DeleteCommand extends ServerCommand {

  @Mixin private final DocumentChoice choice = new DocumentChoice();
  @Mixin private final Author author = new Author();

  DeleteCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect(author.name())) {
      Optional<GetDocumentResponse> newest = choice.newest(client);
      if (newest.isEmpty()) {
        output.notices().print("no such document");
        return ExitStatus.NOT_FOUND;
      }
      DeleteDocumentResponse response =
          client
              .documentService()
              .deleteDocument(
                  DeleteDocumentRequest.newBuilder()
                      .setKey(choice.key())
                      .setBaseVersion(newest.get().getInfo().getVersion())
                      .build());
      response.getWarningsList().forEach(output.notices()::print);
      DocumentInfo deleted = response.getInfo();
      output.print(List.of(deleted), page -> page.table(VersionsCommand.table(List.of(deleted))));
      return ExitStatus.FOUND;
    }
  }
}
