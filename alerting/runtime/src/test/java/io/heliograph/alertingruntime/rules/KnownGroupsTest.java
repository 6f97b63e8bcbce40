package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.ValueSeries;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnownGroupsTest {
  private final KnownGroups groups = new KnownGroups(true);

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
    assertThat(groups.warning()).isEmpty();
    remember(100_001, 2);
    assertThat(groups.warning()).isPresent();
    remember(1, 2 + KnownGroups.RETENTION.toMillis());
    assertThat(groups.warning()).isEmpty();
  }
}
