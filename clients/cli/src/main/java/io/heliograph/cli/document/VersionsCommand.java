package io.heliograph.cli.document;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.ListDocumentVersionsRequest;
import io.heliograph.api.v1.ListDocumentVersionsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code heliograph documents versions DOCUMENT}. */
@Command(name = "versions", description = "Lists the recent versions of a document, newest first.")
final class VersionsCommand extends ServerCommand {

  @Mixin private final DocumentChoice choice = new DocumentChoice();

  VersionsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    ListDocumentVersionsRequest request =
        ListDocumentVersionsRequest.newBuilder().setKey(choice.key()).build();
    try (HeliographClient client = server.connect()) {
      ListDocumentVersionsResponse response =
          client.documentService().listDocumentVersions(request);
      output.print(
          response.getVersionsList(), page -> page.table(table(response.getVersionsList())));
      response
          .getWarningsList()
          .forEach(warning -> output.notices().print("incomplete: " + warning));
      int status =
          output.found(response.getVersionsCount(), "no such document in the version history");
      return response.getWarningsCount() > 0 ? ExitStatus.PARTIAL : status;
    }
  }

  static Table table(List<DocumentInfo> versions) {
    Table table = new Table("DOCUMENT", ">VERSION", "CHANGED, UTC", "~BY", ">BYTES", "~TITLE");
    for (DocumentInfo version : versions) {
      table.row(
          DocumentChoice.text(version.getKey()),
          Long.toUnsignedString(version.getVersion()),
          Formats.timeSeconds(version.getChangedUnixNano()),
          Formats.printable(version.getPrincipal()),
          version.getDeleted() ? "deleted" : Integer.toString(version.getSizeBytes()),
          Formats.printable(version.getTitle()));
    }
    return table;
  }
}
