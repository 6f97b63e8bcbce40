package io.heliograph.query.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.testkit.AllocatedBytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cost of sorting the 1,000 alerts of an outage. */
class IncidentOrderTest {

  private static Incident alert(int number) {
    String environment = number % 2 == 0 ? "staging" : "production";
    return Incident.newBuilder()
        .setId("alert-" + number)
        .setRule(
            FiredRule.newBuilder()
                .setExpression("up{deployment_environment=\"" + environment + "\"} == 0"))
        .build();
  }

  @Test
  void environment_isLookedUpOncePerIncident() {
    List<Incident> alerts = IntStream.range(0, 1_000).mapToObj(IncidentOrderTest::alert).toList();
    Comparator<Incident> order = IncidentOrder.byImpact();

    long sorting = AllocatedBytes.ofSecondRun(() -> new ArrayList<>(alerts).sort(order));
    long lookups = AllocatedBytes.ofSecondRun(() -> alerts.forEach(IncidentStates::environment));

    assertThat(sorting).isLessThan(lookups);
  }

  @Test
  void query_isParsedOnce() {
    FiredRule rule = alert(0).getRule();

    // Each parse would copy the value out of the query.
    assertThat(AlertServices.environment(rule).orElseThrow())
        .isEqualTo("staging")
        .isSameAs(AlertServices.environment(rule).orElseThrow());
  }

  @Test
  void silencedIncident_followsAnOngoingOne_evenFromStaging() {
    Incident silenced = alert(1).toBuilder().setSilence("deploy").build();

    assertThat(List.of(alert(0), silenced)).isSortedAccordingTo(IncidentOrder.byImpact());
  }
}
