package io.heliograph.base.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceScopeTest {
  private final SplittableRandom random = Seeds.random("ServiceScopeTest");

  private String text(String letters) {
    return random
        .ints(random.nextInt(1, 7), 0, letters.length())
        .mapToObj(i -> letters.substring(i, i + 1))
        .collect(Collectors.joining());
  }

  @Test
  void namespace_narrows_a_scope_and_reaches_other_shards() {
    ServiceScope team = ServiceScope.of(List.of("desk"), List.of("cart"));
    ServiceScope scope = ServiceScope.decode(team.inNamespace("a;b").encode());

    assertThat(scope).isNotEqualTo(team.inNamespace("c"));
    assertThat(scope.contains(new ServiceId("a;b", "cart"))).isTrue();
    assertThat(scope.contains(new ServiceId("a;b", "web"))).isFalse();
    assertThat(scope.contains(new ServiceId("c", "cart"))).isFalse();
    assertThat(scope.contains("cart")).isFalse();
  }

  @Test
  void patterns_match_like_regular_expressions() {
    for (int i = 0; i < 5_000; i++) {
      String pattern = text("ab*");
      String name = text("aabb*");
      assertThat(ServiceScope.of(List.of(), List.of(pattern)).contains(name))
          .as("%s on %s", pattern, name)
          .isEqualTo(name.matches(pattern.replace("*", ".*")));
    }
  }

  @Test
  void stored_name_is_in_a_scope_only_with_all_services_that_it_can_stand_for() {
    ServiceNames names =
        ServiceNames.of(
            List.of(
                new ServiceId("shop", "api"),
                new ServiceId("billing", "api"),
                new ServiceId("shop", "cart")));
    List<String> stored = List.of("api", "shop/api", "billing/api", "cart", "shop/forgotten");
    Function<List<String>, Stream<String>> visible =
        patterns ->
            stored.stream()
                .filter(ServiceScope.of(List.of(), patterns).knowing(() -> names)::contains);

    assertThat(visible.apply(ServiceScope.patterns(List.of("shop/*"), List.of("shop/*"))))
        .containsExactly("shop/api", "cart", "shop/forgotten");
    assertThat(visible.apply(List.of("api"))).containsExactly("api", "shop/api", "billing/api");
    assertThat(visible.apply(List.of("shop*", "shop/api"))).isEmpty();
    assertThat(visible.apply(List.of("*"))).containsExactlyElementsOf(stored);
  }

  @Test
  void encoding_keeps_any_name_and_distinguishes_no_services_from_all() {
    for (ServiceScope scope :
        List.of(
            ServiceScope.ALL,
            ServiceScope.of(List.of(), List.of()),
            ServiceScope.of(List.of("shop"), List.of()).with(TeamDetails.of("shop", 7)),
            ServiceScope.of(List.of(), List.of())
                .with(new TeamDetails(List.of("a;/*"), List.of("b,c"), Map.of())),
            ServiceScope.of(List.of("a;b"), List.of("x,y", "é %+*")))) {
      assertThat(ServiceScope.decode(scope.encode())).isEqualTo(scope);
      assertThat(scope.encode()).matches("[!-~]*");
      assertThat(scope.contains("x")).isEqualTo(scope.isAll());
    }
  }
}
