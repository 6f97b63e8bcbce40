package io.heliograph.analysis.slo;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.slo.objective.BurnRules;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloRatio;
import io.heliograph.api.v1.SloRequests;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.query.alert.AlertDocuments;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScopedSlosTest {
  private static final Slo CART = Slo.newBuilder().setService("cart").build();

  @Test
  void slo_without_a_team_is_hidden_if_it_may_read_other_services() {
    ServiceScope shop = ServiceScope.of(List.of("shop"), List.of("cart"));
    Slo ratio = CART.toBuilder().setRatio(SloRatio.getDefaultInstance()).build();
    assertThat(ScopedSlos.isVisible(ratio, shop)).isFalse();
    assertThat(ScopedSlos.isVisible(ratio.toBuilder().setTeam("shop").build(), shop)).isTrue();
  }

  @Test
  void slo_on_a_service_with_a_slash_in_its_name_belongs_to_the_team_of_that_name() {
    ServiceScope shop = ServiceScope.of(List.of("shop"), List.of("shop*"));
    Slo.Builder slo = Slo.newBuilder().setRequests(SloRequests.getDefaultInstance());
    assertThat(ScopedSlos.problem(slo.setService("shop/api").build(), shop)).isEmpty();
    assertThat(ScopedSlos.problem(slo.setService("risk/api").build(), shop)).isPresent();
  }

  @Test
  void alert_of_a_team_belongs_only_to_its_slos() {
    FiredRule alert = FiredRule.newBuilder().putLabels("heliograph_team", "risk").build();
    assertThat(
            Stream.of("", "shop", "risk")
                .filter(
                    team -> ScopedSlos.haveSameTeam(CART.toBuilder().setTeam(team).build(), alert)))
        .containsExactly("risk");
  }

  @Test
  void slo_with_a_namespace_keeps_its_viewers_and_routes_when_a_namesake_appears() {
    Slo slo =
        AlertDocuments.slo(
            "{title: 'a', service: 'shop/api', labels: {service_namespace: 'shop'}, requests: {}, targetPercent: 99}");
    ServiceNames names =
        ServiceNames.of(List.of(new ServiceId("shop", "api"), new ServiceId("billing", "api")));

    assertThat(Stream.of(List.of("shop/*"), List.of("billing/*")))
        .map(own ->
            ServiceScope.of(List.of("t"), ServiceScope.patterns(own, own)).knowing(() -> names))
        .map(scope -> ScopedSlos.isVisible(slo, scope))
        .containsExactly(true, false);
    assertThat(BurnRules.of(Objective.of(slo), "a", "t").values())
        .hasSize(2)
        .allSatisfy(rule -> {
          assertThat(rule.getLabelsMap()).containsEntry("service", "api");
          assertThat(rule.getExpression()).contains("service=\"shop/api\"");
        });
  }
}
