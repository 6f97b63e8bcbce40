package io.heliograph.cli.document;

import com.google.common.collect.Iterables;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.api.v1.Team;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code heliograph teams}. */
@Command(
    name = "teams",
    description = "Lists and changes teams. To delete: documents delete access-team/NAME.")
public final class TeamsCommand extends ServerCommand {
  private static final int DOCUMENTS_MAX = 10_000;

  private TeamsCommand(Environment environment) {
    super(environment);
  }

  /** Creates the command with its subcommands. */
  public static CommandLine of(Environment environment) {
    return new CommandLine(new TeamsCommand(environment))
        .addSubcommand(new SetTeamCommand(environment))
        .addSubcommand(new AssignCommand(environment));
  }

  @Override
  public Integer call() throws IOException {
    try (HeliographClient client = server.connect()) {
      ListDocumentsResponse list =
          client
              .documentService()
              .listDocuments(
                  ListDocumentsRequest.newBuilder()
                      .setKind("access-team")
                      .setLimit(DOCUMENTS_MAX)
                      .build());
      list.getWarningsList().forEach(output.notices()::print);
      List<GetDocumentResponse> teams =
          list.getDocumentsList().stream()
              .flatMap(info ->
                  new DocumentChoice(DocumentChoice.text(info.getKey())).newest(client).stream())
              .toList();
      Table table = table(teams);
      output.print(teams, page -> page.table(table));
      return output.found(
          teams.size(),
          "no teams (create one with heliograph teams set; a member sees its own with whoami)");
    }
  }

  static Table table(List<GetDocumentResponse> teams) throws IOException {
    Table table = new Table("TEAM", "SERVICES", "GROUPS", "PODS AND HOSTS");
    for (GetDocumentResponse document : teams) {
      Team.Builder team = parse(document.getJson());
      table.row(
          document.getInfo().getKey().getName(),
          Formats.printable(String.join(",", team.getServicesList())),
          Formats.printable(
              team.getGroupsMap().entrySet().stream()
                  .map(group -> group.getKey() + "=" + group.getValue())
                  .collect(Collectors.joining(","))),
          Formats.printable(
              String.join(",", Iterables.concat(team.getPodsList(), team.getHostsList()))));
    }
    return table.withoutEmptyLastColumn();
  }

  static Team.Builder parse(String json) throws IOException {
    Team.Builder team = Team.newBuilder();
    JsonFormat.parser().merge(json, team);
    return team;
  }
}
