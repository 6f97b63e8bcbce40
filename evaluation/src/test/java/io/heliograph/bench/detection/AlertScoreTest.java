package io.heliograph.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.bench.detection.AlertScore.OpenedAlert;
import io.heliograph.bench.detection.HarmlessEvents.Spike;
import io.heliograph.bench.detection.InjectedFault.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertScoreTest {

  private static final int START = FleetTimeline.SCORED_FROM + 1_000;
  private static final int END = START + 100;

  /**
   * Service 0 calls 1, which calls 2. The fault is in 1; 2 has a healthy spike at the same time.
   */
  private static AlertScore score(Kind kind, OpenedAlert... alerts) {
    GroundTruth truth =
        new GroundTruth(
            new FleetCallTree(List.of(-1, 0, 1)),
            List.of(1.0, 1.0, 1.0),
            List.of(new InjectedFault(kind, 1, 0, START, END, 0.1)),
            List.of(new Spike(2, START, END)));
    AlertScore score = new AlertScore();
    score.add(truth, List.of(alerts), _ -> true);
    return score;
  }

  @Test
  void delay_endsWithTheStepOfTheFirstAlert() {
    AlertScore score =
        score(Kind.ERRORS, new OpenedAlert(1, START + 50), new OpenedAlert(1, START + 5));

    assertThat(AlertScore.delays(score.outcomes())).containsExactly(60);
    assertThat(score.falseAlerts()).isZero();
  }

  @Test
  void alertOfAnAffectedCaller_isNeitherFalseNorADetection() {
    AlertScore score = score(Kind.ERRORS, new OpenedAlert(0, START));

    assertThat(score.falseAlerts()).isZero();
    assertThat(AlertScore.delays(score.outcomes())).isEmpty();
  }

  @Test
  void alertOfACallee_isFalse_unlessItsTrafficWasLost() {
    AlertScore errors = score(Kind.ERRORS, new OpenedAlert(2, START));
    AlertScore loss = score(Kind.TRAFFIC_LOSS, new OpenedAlert(2, START));

    assertThat(errors.falseAlertsPerServiceWeek()).isEqualTo(1 / 6.0);
    assertThat(errors.alertedSpikes()).isOne();
    assertThat(loss.falseAlerts()).isZero();
    assertThat(loss.alertedSpikes()).isZero();
  }

  @Test
  void alertOutsideTheFault_detectsNothing_andIsFalseExceptInTheGracePeriod() {
    AlertScore score =
        score(
            Kind.ERRORS,
            new OpenedAlert(1, START - 1),
            new OpenedAlert(1, END + 30),
            new OpenedAlert(1, END + 31));

    assertThat(AlertScore.delays(score.outcomes())).isEmpty();
    assertThat(score.falseAlerts()).isEqualTo(2);
  }
}
