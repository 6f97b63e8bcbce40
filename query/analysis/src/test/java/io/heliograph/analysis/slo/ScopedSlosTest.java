package io.heliograph.analysis.slo;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloRatio;
import io.heliograph.api.v1.SloRequests;
import io.heliograph.base.tenant.ServiceScope;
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
}
