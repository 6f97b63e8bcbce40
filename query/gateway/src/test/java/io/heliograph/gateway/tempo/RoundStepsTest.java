package io.heliograph.gateway.tempo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps for ranges from seconds to years. */
class RoundStepsTest {

  @ParameterizedTest
  @CsvSource({"PT1S, PT1S", "PT5M, PT5S", "PT1H, PT15S", "P1D, PT10M", "P30D, PT3H", "P999D, P1D"})
  void step_givesAReadableNumberOfValues(Duration range, Duration step) {
    assertThat(RoundSteps.of(range.toNanos())).isEqualTo(step.toNanos());
  }
}
