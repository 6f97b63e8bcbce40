package io.heliograph.access;

import io.heliograph.api.v1.Team;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Permissions for the services and documents of one team. Immutable.
 *
 * @param group the single sign-on group that it comes from; empty for a token
 * @param services the team's services when the membership was {@linkplain #current resolved}; they
 *     are not stored
 * @param details resolved like the services. Only the time at which the team was recreated is
 *     stored
 */
public record Membership(
    String tenant,
    String team,
    String group,
    Set<Permission> rights,
    List<String> services,
    TeamDetails details) {
  public Membership {
    rights = Set.copyOf(rights);
    services = List.copyOf(services);
  }

  /** A new membership in the team that has this name now. */
  public static Membership of(
      TeamDirectory teams, String tenant, String team, String group, Set<Permission> rights) {
    return new Membership(tenant, team, group, rights, List.of(), teams.details(tenant, team));
  }

  /**
   * The membership as the team defines it now. It is empty if the team or its group was removed,
   * even if a new team has taken the name.
   */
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
                        ServiceScope.patterns(found.getServicesList(), found.getNamespacedList()),
                        teams.details(tenant, team))))
        .filter(now -> now.recreatedUnixNanos() == recreatedUnixNanos());
  }

  public long recreatedUnixNanos() {
    return details.recreatedUnixNanos(team);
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
