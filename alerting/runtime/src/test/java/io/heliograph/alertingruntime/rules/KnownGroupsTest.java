package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.ValueSeries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownGroupsTest {
  private final KnownGroups groups =
      new KnownGroups(true, KnownGroups.GROUPS_MAX, RuleMemory.UNLIMITED);

  private void remember(int pods, long unixMillis) {
    groups.remember(
        IntStream.range(0, pods)
            .mapToObj(pod ->
                new ValueSeries(
                    Labels.of("pod", "pod-" + pod), new long[] {unixMillis}, new double[] {1}))
            .toList(),
        EvaluationSteps.at(unixMillis));
  }

  @Test
  void limit_isAboveADayOfDeploys_andIsReportedUntilGroupsExpire() {
    remember(20_000, 1);
    assertThat(groups.notices()).isEmpty();
    remember(100_001, 2);
    assertThat(groups.notices()).isNotEmpty();
    remember(1, 2 + KnownGroups.RETENTION.toMillis());
    assertThat(groups.notices()).isEmpty();
  }

  @Test
  void ruleAtTheLimit_reportsIt_andItsAlertsStillFireAndResolve(@TempDir Path directory)
      throws IOException {
    try (RuleFixture server = new RuleFixture(directory)) {
      server.limitGroups(2);
      String query = "sum by (service_name) (count_over_time({service_name=~\".+\"} [1m]))";
      RuleFixture.Live rule = server.start(RuleFixture.below("logql", query, 2, 60));
      server.line("cart", 30);
      server.at(60);
      assertThat(rule.evaluate()).containsExactly("firing service_name=cart 1.0");

      Stream.of("cart", "cart", "shop").forEach(service -> server.line(service, 90));
      server.at(120);

      assertThat(rule.evaluate()).containsExactly("firing service_name=shop 1.0");
      assertThat(rule.error()).startsWith("the rule has had 2 groups");
    }
  }
}
