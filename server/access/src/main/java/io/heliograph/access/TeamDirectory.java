package io.heliograph.access;

import io.heliograph.api.v1.Team;
import io.heliograph.base.tenant.TeamDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The current teams of all tenants. A deleted or unreadable team is absent. Thread-safe. */
@FunctionalInterface
public interface TeamDirectory {
  /** The teams by tenant and name. */
  Map<String, Map<String, Team>> all();

  /** Called for each request of a member. */
  default Optional<Team> find(String tenant, String name) {
    return Optional.ofNullable(all().getOrDefault(tenant, Map.of()).get(name));
  }

  /** The parts of a team's scope besides its services. */
  default TeamDetails details(String tenant, String name) {
    return TeamDetails.NONE;
  }

  /** The memberships of the single sign-on groups that pass a test. */
  default List<Membership> ofGroups(Predicate<String> isSelected) {
    List<Membership> found = new ArrayList<>();
    all()
        .forEach((tenant, teams) ->
            teams.forEach((name, team) ->
                team.getGroupsMap().keySet().stream()
                    .filter(isSelected)
                    .forEach(
                        group -> found.add(Membership.of(this, tenant, name, group, Set.of())))));
    return found;
  }
}
