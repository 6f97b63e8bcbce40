package io.heliograph.alerting.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alerts that are held for 30 minutes go on after a restart. Times are minutes. */
class AlertRestorationTest {

  private static final String RULES =
      """
      groups:
      - name: g
        rules:
        - {alert: Down, expr: up == 0, for: 30m, labels: {severity: page}}
      """;

  private final MemoryPorts memory = new MemoryPorts();

  AlertRestorationTest() {
    memory.put("up{job=\"a\"} 0x200");
  }

  private GroupEvaluation group(boolean isRestored) {
    return new GroupEvaluation(
        MemoryPorts.groups(RULES).getFirst(), memory.ports(), MemoryPorts.SETTINGS, isRestored);
  }

  private static String state(GroupEvaluation group) {
    return group.status().rules().getFirst().state();
  }

  /** The minute in which the alert fires after a restart. */
  private int firesAt(int downAt, int upAt) {
    GroupEvaluation before = group(true);
    for (int minute = 0; minute <= downAt; minute++) {
      before.evaluate(minute * 60_000L);
    }
    memory.apply();
    GroupEvaluation after = group(false);
    int minute = upAt;
    while (minute < 200) {
      after.evaluate(minute * 60_000L);
      if (state(after).equals("firing")) {
        return minute;
      }
      minute++;
    }
    return minute;
  }

  @ParameterizedTest
  @CsvSource({
    // It had fired: it fires again once it is restored, with the third evaluation.
    "40, 50, 52",
    // 15 of 30 minutes were left; they count from the second evaluation on.
    "15, 45, 61",
    // 5 minutes were left, which is less than the grace period of 10.
    "25, 45, 56",
    // After more than an hour it begins anew.
    "25, 90, 120"
  })
  void alert_firesWhenTheRestOfItsTimeIsOver(int downAt, int upAt, int firesAt) {
    assertThat(firesAt(downAt, upAt)).isEqualTo(firesAt);
  }

  @Test
  void seriesOfAlerts_waitForTheRestoration() {
    GroupEvaluation group = group(false);
    String since = "ALERTS_FOR_STATE{alertname=\"Down\",job=\"a\",severity=\"page\"}";

    group.evaluate(0);
    group.evaluate(60_000);
    assertThat(memory.at(since, 1)).isEqualTo("-");

    group.evaluate(120_000);
    assertThat(memory.at(since, 2)).isEqualTo("0.0");
  }

  @Test
  void alertThatWasResolved_isNotRestored() {
    GroupEvaluation before = group(true);
    before.evaluate(0);
    memory.put("up{job=\"a\"} 0 1 0x200");
    before.evaluate(60_000);
    memory.apply();

    GroupEvaluation after = group(false);
    after.evaluate(120_000);
    after.evaluate(180_000);
    assertThat(after.status().rules().getFirst().alerts().getFirst().activeAt()).isEqualTo(120_000);
  }
}
