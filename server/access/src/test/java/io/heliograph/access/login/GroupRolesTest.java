package io.heliograph.access.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.heliograph.access.Grant;
import io.heliograph.access.Permission;
import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupRolesTest {

  private final GroupRoles roles =
      GroupRoles.parse(
          List.of(
              "*=viewer:demo",
              "/shop/dev=editor:shop",
              "cn=Site Ops:eu = Editor : eu",
              "all=viewer"));

  @Test
  void role_in_one_tenant_does_not_reach_into_another() {
    assertThat(roles.grantsOf(Set.of("/shop/dev", "cn=Site Ops:eu")))
        .containsExactly(
            new Grant(Set.of(Permission.READ), Set.of("demo")),
            new Grant(Set.of(Permission.WRITE), Set.of("shop", "eu")));
  }

  @Test
  void role_in_all_tenants_includes_that_in_one() {
    assertThat(roles.grantsOf(Set.of("all"))).containsExactly(Grant.everywhere(Permission.READ));
  }

  @Test
  void group_that_is_called_star_is_a_group_like_any_other() {
    assertThat(GroupRoles.parse(List.of("ops=administrator")).grantsOf(Set.of("*"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "viewer",
        "=viewer",
        "a=",
        "a=admin",
        "a=viewer:",
        "a=viewer:*",
        "a=viewer:b:c",
        "a=viewer:b c"
      })
  void entry_of_another_form_is_rejected(String entry) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupRoles.parse(List.of(entry)))
        .withMessageStartingWith("'" + entry + "' (expected: ");
  }

  @Test
  void random_entry_is_rejected_or_gives_all_tenants_only_if_it_ends_with_the_role() {
    SplittableRandom random = Seeds.random("GroupRolesTest");
    List<String> parts = List.of("*=", "=", ":", " ", "viewer", "*", "a", "_", ".");
    for (int i = 0; i < 20_000; i++) {
      StringBuilder entry = new StringBuilder();
      random.ints(random.nextInt(6), 0, parts.size()).forEach(at -> entry.append(parts.get(at)));
      try {
        for (Grant grant : GroupRoles.parse(List.of(entry.toString())).grantsOf(Set.of("a"))) {
          assertThat(grant.isForAllTenants())
              .as("%s", entry)
              .isEqualTo(entry.toString().matches(".*= *viewer *"));
        }
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageContaining("(expected: ");
      }
    }
  }
}
