package io.heliograph.cli.document;

import com.google.common.collect.Iterables;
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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph teams set NAME}. */
@Command(name = "set", description = "Creates or changes a team, and prints who loses access.")
final class SetTeamCommand extends ServerCommand {
  @Mixin private final Author author = new Author();

  @Parameters(paramLabel = "NAME", description = "name of the team")
  private String name = "";

  @Option(
      names = "--services",
      paramLabel = "PATTERN",
      split = ",",
      description = "replaces all services: names in which * matches any text; '' for none")
  private @Nullable List<String> services;

  @Option(
      names = "--group",
      paramLabel = "GROUP=ROLE",
      description =
          "replaces all groups: a single sign-on group as viewer, editor or administrator; repeatable; '' for none")
  private @Nullable List<String> groups;

  @Option(
      names = "--add-services",
      paramLabel = "PATTERN",
      split = ",",
      description = "adds services")
  private List<String> addedServices = List.of();

  @Option(
      names = "--remove-services",
      paramLabel = "PATTERN",
      split = ",",
      description = "removes services")
  private List<String> removedServices = List.of();

  @Option(
      names = "--add-group",
      paramLabel = "GROUP=ROLE",
      description = "adds a group or changes its role; repeatable")
  private List<String> addedGroups = List.of();

  @Option(
      names = "--remove-group",
      paramLabel = "GROUP",
      description = "removes a group; repeatable")
  private List<String> removedGroups = List.of();

  @Option(names = "--pods", paramLabel = "NS/POD", split = ",", description = "replaces all pods")
  private @Nullable List<String> pods;

  @Option(names = "--hosts", paramLabel = "HOST", split = ",", description = "replaces all hosts")
  private @Nullable List<String> hosts;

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
          client
              .documentService()
              .putDocument(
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
    Optional.ofNullable(pods).ifPresent(all -> team.clearPods().addAllPods(withoutEmpty(all)));
    Optional.ofNullable(hosts).ifPresent(all -> team.clearHosts().addAllHosts(withoutEmpty(all)));
    Set<String> patterns =
        new LinkedHashSet<>(services == null ? team.getServicesList() : withoutEmpty(services));
    patterns.addAll(withoutEmpty(addedServices));
    remove("--remove-services", removedServices, patterns);
    Map<String, String> roles =
        new LinkedHashMap<>(groups == null ? team.getGroupsMap() : Map.of());
    for (String group :
        Iterables.concat(
            withoutEmpty(groups == null ? List.of() : groups), withoutEmpty(addedGroups))) {
      // An LDAP name has '=' and ','. The server reports a missing role.
      int equals = group.lastIndexOf('=');
      roles.put(
          equals < 0 ? group : group.substring(0, equals),
          equals < 0 ? "" : group.substring(equals + 1));
    }
    if (!roles.keySet().containsAll(team.getGroupsMap().keySet())) {
      output.notices().print("--group replaces all groups; --add-group keeps the others");
    }
    remove("--remove-group", removedGroups, roles.keySet());
    return team.clearServices().addAllServices(patterns).clearGroups().putAllGroups(roles).build();
  }

  /** A misspelled name would leave the access in place. */
  private void remove(String option, List<String> removed, Set<String> present) {
    if (!present.containsAll(withoutEmpty(removed))) {
      throw rejection("%s: %s (expected: some of %s)".formatted(option, removed, present));
    }
    withoutEmpty(removed).forEach(present::remove);
  }

  private static List<String> withoutEmpty(List<String> values) {
    return values.stream().map(String::strip).filter(value -> !value.isEmpty()).toList();
  }
}
