package io.heliograph.access;

import io.heliograph.api.v1.Team;
import io.heliograph.storage.ServiceScope;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Permissions for the services and documents of one team. Immutable.
 *
 * @param group the single sign-on group that it comes from; empty for a token
 * @param services the team's services when the membership was {@linkplain #current resolved}; they
 *     are not stored
 */
public record Membership(
    String tenant, String team, String group, Set<Permission> rights, List<String> services) {
  public Membership {
    rights = Set.copyOf(rights);
    services = List.copyOf(services);
  }

  /** The membership as the team defines it now; empty if the team or its group was removed. */
  public Optional<Membership> current(TeamDirectory teams) {
    return teams
        .find(tenant, team)
        .flatMap(found ->
            rightsIn(found)
                .map(now ->
                    new Membership(
                        tenant,
                        team,
                        group,
                        now,
                        ServiceScope.patterns(
                            found.getServicesList(), found.getNamespacedList()))));
  }

  private Optional<Set<Permission>> rightsIn(Team definition) {
    return group.isEmpty()
        ? Optional.of(rights)
        : Permission.ofRole(definition.getGroupsOrDefault(group, "")).map(Set::of);
  }

  /** The same permissions for the whole tenant. */
  public Grant unrestricted() {
    return new Grant(rights, Set.of(tenant));
  }

  public boolean allows(Permission permission) {
    return unrestricted().allows(permission);
  }
}
