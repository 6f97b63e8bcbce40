package io.heliograph.detection.detector;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertStateTest {

  @ParameterizedTest
  @CsvSource({
    "0 1 1, true",
    "0.7 0.9 1.2, true",
    "0.7 0.9 1.05, false",
    "0 0.7 1.2 0.9, false",
    "0.7 0.5 0.9 1.2, false"
  })
  void alert_needsTwoSteps_orOneStrongStepAfterABuildUp(String evidence, boolean opens) {
    AlertState alert = new AlertState();
    for (String step : Splitter.on(' ').split(evidence)) {
      var _ = alert.step(2 * Double.parseDouble(step), 2, 2);
    }

    assertThat(alert.isOpen()).isEqualTo(opens);
  }

  @Test
  void marginalEvidence_opensAnAlertOnlyAfterAMinute() {
    AlertState alert = new AlertState();
    for (int step = 1; step <= 6; step++) {
      alert.step(1.05, 1, AlertState.stepsNeeded(1.05, 1, 2));
      assertThat(alert.isOpen()).isEqualTo(step == 6);
    }
  }
}
