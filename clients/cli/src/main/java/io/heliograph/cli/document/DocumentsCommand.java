package io.heliograph.cli.document;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph documents [WORD...]}, and the parent of the document subcommands. */
@Command(
    name = "documents",
    description = "Lists, reads and edits dashboards and other documents on the server.")
public final class DocumentsCommand extends ServerCommand {

  @Parameters(
      arity = "0..*",
      paramLabel = "WORD",
      description = "word to match in the title, folder or name")
  private List<String> words = new ArrayList<>();

  @Option(names = "--kind", paramLabel = "KIND", description = "dashboard, saved-search, ...")
  private String kind = "";

  @Option(
      names = "--owner",
      paramLabel = "NAME",
      description = "also list this user's personal documents")
  private String owner = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of documents (default: 100)")
  private int limit;

  private DocumentsCommand(Environment environment) {
    super(environment);
  }

  /** Creates the command with its subcommands. */
  public static CommandLine of(Environment environment) {
    return new CommandLine(new DocumentsCommand(environment))
        .addSubcommand(new GetCommand(environment))
        .addSubcommand(new PutCommand(environment))
        .addSubcommand(new DeleteCommand(environment))
        .addSubcommand(new VersionsCommand(environment))
        .addSubcommand(new AcceptLossCommand(environment));
  }

  @Override
  public Integer call() {
    ListDocumentsRequest request =
        ListDocumentsRequest.newBuilder()
            .setSearch(String.join(" ", words))
            .setKind(kind)
            .setOwner(owner)
            .setLimit(limit)
            .build();
    try (HeliographClient client = server.connect()) {
      ListDocumentsResponse response = client.documentService().listDocuments(request);
      output.print(
          response.getDocumentsList(), page -> page.table(table(response.getDocumentsList())));
      response
          .getWarningsList()
          .forEach(warning -> output.notices().print("incomplete: " + warning));
      if (response.getDocumentsCount() == 0) {
        output.notices().print("no documents");
      } else if (response.getTotal() > response.getDocumentsCount()) {
        output.notices().print("more results exist (raise --limit or add search words)");
      }
      return response.getWarningsCount() > 0
          ? ExitStatus.PARTIAL
          : ExitStatus.found(response.getDocumentsCount() > 0);
    }
  }

  static Table table(List<DocumentInfo> documents) {
    Table table = new Table("DOCUMENT", "~TITLE", "~FOLDER", "CHANGED, UTC", "~BY", "TEAM");
    for (DocumentInfo document : documents) {
      table.row(
          DocumentChoice.text(document.getKey()),
          Formats.printable(document.getTitle()),
          Formats.printable(document.getFolder()),
          Formats.timeSeconds(document.getChangedUnixNano()),
          Formats.printable(document.getPrincipal()),
          Formats.printable(document.getTeam())
              + (document.getProblem().isEmpty() ? "" : " (missing)"));
    }
    return table.withoutEmptyLastColumn();
  }
}
