package io.heliograph.query.team;

import com.google.common.collect.Streams;
import io.heliograph.api.v1.Team;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.HiddenServices;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Warns the administrator who saves or deletes a team about lost access. Thread-safe. */
public record TeamChanges(DocumentStore store) {
  private static final List<String> ROLES_ASCENDING =
      List.of("", "viewer", "editor", "administrator");

  /** Adds the warnings to the response of the current RPC. The JSON is empty for a deletion. */
  public void warn(String tenant, DocumentKey key, Optional<String> json) {
    if (key.isTeam()) {
      warn(tenant, key, json, CallShards.current()::warn);
    }
  }

  void warn(String tenant, DocumentKey key, Optional<String> json, Consumer<String> warn) {
    String name = key.name();
    Team after = json.map(text -> Teams.parse(name, text)).orElse(Team.getDefaultInstance());
    Optional<Team> before = new Teams(store).find(tenant, name);
    before.ifPresent(team -> losses(name, team, after, warn));
    List<String> plain =
        after.getServicesList().stream()
            .filter(one -> one.contains("/") && !after.getNamespacedList().contains(one))
            .toList();
    if (before.isEmpty() && !plain.isEmpty()) {
      warn.accept(
          "the previous version of the team %s is unreadable, so these patterns match only service.name: %s; to select by namespace, remove them, save the team, and add them again"
              .formatted(name, String.join(", ", plain)));
    }
    if (after.containsGroups("*")) {
      warn.accept(
          "the group * matches no user in a team; name the groups, or give everybody a role in auth.oidc.roles");
    }
  }

  private static void losses(String name, Team before, Team after, Consumer<String> warn) {
    new TreeMap<>(before.getGroupsMap())
        .forEach((group, old) -> {
          String role = after.getGroupsOrDefault(group, "");
          if (ROLES_ASCENDING.indexOf(role) < ROLES_ASCENDING.indexOf(old)) {
            warn.accept(
                "the group %s loses the role %s in the team %s, and %s"
                    .formatted(
                        group, old, name, role.isEmpty() ? "its access to it" : "is now " + role));
          }
        });
    // As a name, the old pattern pay-* matches the new pattern pay*, which covers it.
    ServiceScope kept = ServiceScope.of(List.of(), after.getServicesList());
    List<String> lost =
        Streams.concat(
                before.getServicesList().stream().filter(one -> HiddenServices.hides(kept, one)),
                uncovered(before.getPodsList(), after.getPodsList()),
                uncovered(before.getHostsList(), after.getHostsList()))
            .toList();
    if (!lost.isEmpty()) {
      warn.accept(
          "the members, tokens, rules and SLOs of the team %s lose access to %s"
              .formatted(name, String.join(", ", lost)));
    }
  }

  /** The old patterns of pods or hosts that no new pattern matches. */
  private static Stream<String> uncovered(List<String> before, List<String> after) {
    ServiceScope kept = ServiceScope.of(List.of(), after);
    return before.stream().filter(pattern -> !kept.contains(new ServiceId("", pattern)));
  }
}
