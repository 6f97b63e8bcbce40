package io.heliograph.traceql.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MetricStepsTest {

  @Test
  void steps_areAligned_andCoverTheRange() {
    assertThat(MetricSteps.aligned(25, 41, 10)).isEqualTo(new MetricSteps(20, 10, 3));
  }

  /** Each value has the timestamp of its step's end. */
  @Test
  void time_isInTheStepBeforeItsValue() {
    MetricSteps steps = new MetricSteps(20, 10, 3);

    assertThat(LongStream.of(19, 20, 21, 30, 31, 50, 51).mapToInt(steps::of))
        .containsExactly(-1, 0, 0, 0, 1, 2, -1);
    assertThat(steps.unixNanos(0)).isEqualTo(30);
    assertThat(steps.endUnixNanos()).isEqualTo(50);
  }

  @Test
  void tooManySteps_areRejected() {
    assertThatThrownBy(() -> MetricSteps.aligned(0, 1_000_000, 1))
        .hasMessageContaining("steps: 1000000");
  }
}
