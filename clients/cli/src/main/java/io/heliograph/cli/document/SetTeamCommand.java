package io.heliograph.cli.document;

import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.api.v1.Team;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.text.Table;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph teams set NAME}. */
@Command(name = "set", description = "Creates a team, or replaces its services or groups.")
final class SetTeamCommand extends ServerCommand {
  @Mixin private final Author author = new Author();

  @Parameters(paramLabel = "NAME", description = "name of the team")
  private String name = "";

  @Option(
      names = "--services",
      paramLabel = "PATTERN",
      split = ",",
      description = "service names, in which * matches any text; '' for none")
  private @Nullable List<String> services;

  @Option(
      names = "--group",
      paramLabel = "GROUP=ROLE",
      description =
          "a single sign-on group as viewer, editor or administrator; repeatable; '' for none")
  private @Nullable List<String> groups;

  SetTeamCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() throws IOException {
    try (HeliographClient client = server.connect(author.name())) {
      DocumentChoice choice = new DocumentChoice("access-team/" + name);
      Optional<GetDocumentResponse> stored = choice.newest(client);
      String json =
          Json.of(
              changed(TeamsCommand.parse(stored.map(GetDocumentResponse::getJson).orElse("{}"))));
      PutDocumentResponse response =
          client.putDocument(
              PutDocumentRequest.newBuilder()
                  .setKey(choice.key())
                  .setBaseVersion(stored.map(known -> known.getInfo().getVersion()).orElse(0L))
                  .setJson(json)
                  .build());
      response.getWarningsList().forEach(output.notices()::print);
      List<GetDocumentResponse> saved =
          List.of(
              GetDocumentResponse.newBuilder().setInfo(response.getInfo()).setJson(json).build());
      Table table = TeamsCommand.table(saved);
      output.print(saved, page -> page.table(table));
      return ExitStatus.FOUND;
    }
  }

  private Team changed(Team.Builder team) {
    if (services != null) {
      team.clearServices().addAllServices(withoutEmpty(services));
    }
    if (groups != null) {
      team.clearGroups();
      for (String group : withoutEmpty(groups)) {
        // An LDAP name has '=' and ','. The server reports a missing role.
        int equals = group.lastIndexOf('=');
        team.putGroups(
            equals < 0 ? group : group.substring(0, equals),
            equals < 0 ? "" : group.substring(equals + 1));
      }
    }
    return team.build();
  }

  private static List<String> withoutEmpty(List<String> values) {
    return values.stream().map(String::strip).filter(value -> !value.isEmpty()).toList();
  }
}
