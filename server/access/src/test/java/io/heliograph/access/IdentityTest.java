package io.heliograph.access;

import static io.heliograph.access.Permission.ADMINISTER;
import static io.heliograph.access.Permission.INGEST;
import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.Permission.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.team.OwnerPermissions;
import io.heliograph.api.v1.Team;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdentityTest {

  private static Grant grant(Permission permission, String... tenants) {
    return new Grant(Set.of(permission), Set.of(tenants));
  }

  private static Identity with(Grant... grants) {
    return new Identity("ada", "id", List.of(grants), Optional.empty());
  }

  private static Identity member(TeamDirectory teams, Permission permission) {
    Membership shop = Membership.of(teams, "firm", "shop", "", Set.of(permission));
    return new Identity("ada", "id", List.of(), List.of(shop), Optional.empty());
  }

  /** Has the team shop, which took the name of a deleted team at the given time, unless it is 0. */
  private static TeamDirectory teams(long recreatedUnixNanos) {
    return new TeamDirectory() {
      @Override
      public Map<String, Map<String, Team>> all() {
        Team shop = Team.newBuilder().addServices("cart").putGroups("dev", "editor").build();
        return Map.of("firm", Map.of("shop", shop));
      }

      @Override
      public TeamDetails details(String tenant, String name) {
        return TeamDetails.of(name, recreatedUnixNanos);
      }
    };
  }

  @ParameterizedTest
  @CsvSource({
    "INGEST, [ingest]",
    "READ, [read]",
    "WRITE, '[read, write]'",
    "ADMINISTER, '[ingest, read, write, administer]'"
  })
  void permission_includes_only_the_documented_others(Permission given, String allowed) {
    Identity caller = with(grant(given, "firm"));

    assertThat(Stream.of(Permission.values()).filter(one -> caller.may(one, "firm")).toList())
        .hasToString(allowed);
  }

  @Test
  void nobody_reaches_the_stored_credentials_or_changes_the_audit_log() {
    Identity administrator = with(grant(ADMINISTER), grant(ADMINISTER, "_access", "_audit"));

    assertThat(Permission.values()).noneMatch(one -> administrator.may(one, "_access"));
    assertThat(Permission.values())
        .filteredOn(one -> administrator.may(one, "_audit"))
        .containsExactly(READ);
  }

  @Test
  void audit_log_is_for_administrators_of_all_tenants_and_for_readers_that_name_it() {
    assertThat(with(grant(ADMINISTER)).may(READ, "_audit")).isTrue();
    assertThat(with(grant(READ, "_audit")).may(READ, "_audit")).isTrue();
    assertThat(with(grant(WRITE), grant(INGEST, "_audit")).may(READ, "_audit")).isFalse();
  }

  @Test
  void administrator_of_some_tenants_manages_no_grant_that_reaches_further() {
    Identity caller = with(grant(ADMINISTER, "a", "b"), grant(WRITE));

    assertThat(caller.administers(grant(ADMINISTER, "a", "b"))).isTrue();
    assertThat(caller.administers(grant(READ, "a", "c"))).isFalse();
    assertThat(caller.administers(grant(READ))).isFalse();
    assertThat(with(grant(ADMINISTER)).administers(grant(READ))).isTrue();
  }

  @Test
  void default_tenant_exists_only_if_a_single_tenant_has_the_permission() {
    assertThat(with(grant(READ, "a"), grant(WRITE, "a"), grant(INGEST, "b")).onlyTenant(READ))
        .contains("a");
    assertThat(with(grant(READ, "a"), grant(WRITE, "b")).onlyTenant(READ)).isEmpty();
    assertThat(with(grant(READ, "a", "b")).onlyTenant(READ)).isEmpty();
    assertThat(with(grant(READ)).onlyTenant(READ)).isEmpty();
    assertThat(member(teams(0), READ).onlyTenant(READ)).contains("firm");
  }

  @Test
  void documents_of_a_team_are_for_its_members_and_the_administrators_of_the_tenant() {
    assertThat(owners(with(grant(WRITE, "firm")))).isEqualTo("write [none], administer []");
    assertThat(owners(with(grant(ADMINISTER, "other")))).isEqualTo("write [], administer []");
    assertThat(owners(with(grant(ADMINISTER, "firm"))))
        .isEqualTo("write [none, shop, risk], administer [none, shop, risk]");
    assertThat(owners(member(teams(0), READ))).isEqualTo("write [], administer []");
    assertThat(owners(member(teams(0), WRITE))).isEqualTo("write [shop], administer []");
    assertThat(owners(member(teams(0), ADMINISTER))).isEqualTo("write [shop], administer [shop]");
  }

  private static String owners(Identity caller) {
    OwnerPermissions permissions = caller.ownerPermissions("firm");
    return "write %s, administer %s"
        .formatted(owners(permissions.mayWrite()), owners(permissions.mayAdminister()));
  }

  private static List<String> owners(Predicate<String> isAllowed) {
    return Stream.of("", "shop", "risk")
        .filter(isAllowed)
        .map(team -> team.isEmpty() ? "none" : team)
        .toList();
  }

  @Test
  void member_of_a_deleted_team_is_no_member_of_a_new_team_with_its_name() {
    assertThat(member(teams(7), READ).current(teams(7)).scope(READ, "firm"))
        .contains(
            ServiceScope.of(List.of("shop"), List.of("cart")).with(TeamDetails.of("shop", 7)));
    assertThat(member(teams(0), READ).current(teams(7)).scope(READ, "firm")).isEmpty();
    assertThat(member(teams(7), READ).current(teams(9)).scope(READ, "firm")).isEmpty();
  }

  @Test
  void user_joins_only_the_teams_that_name_one_of_the_groups() {
    assertThat(teams(0).ofGroups("dev"::equals))
        .extracting(Membership::team)
        .containsExactly("shop");
    assertThat(teams(0).ofGroups("sales"::equals)).isEmpty();
  }
}
