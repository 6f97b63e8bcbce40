package io.heliograph.alerting.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alerts with a {@code for} of 30 minutes resume after a restart. Times are in minutes. */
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
    // It had fired: it is firing from the first evaluation on.
    "40, 50, 50",
    // 15 of 30 minutes were left; they count from the second evaluation on.
    "15, 45, 61",
    // 5 minutes were left, which is less than the grace period of 10.
    "25, 45, 56",
    // After more than an hour it starts again.
    "25, 90, 120"
  })
  void alert_firesAfterItsRemainingPendingTime(int downAt, int upAt, int firesAt) {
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

  /** Starts a server with these rules, and evaluates them at some minutes. */
  private GroupEvaluation run(String rules, RuleSettings settings, double... minutes) {
    GroupEvaluation group =
        new GroupEvaluation(
            MemoryPorts.groups("groups: [{name: g, rules: [" + rules + "]}]").getFirst(),
            memory.ports(),
            settings,
            false);
    for (double minute : minutes) {
      group.evaluate(Math.round(minute * 60_000));
      memory.apply();
    }
    return group;
  }

  private static List<Alert> alerts(GroupEvaluation group, int rule) {
    return group.status().rules().get(rule).alerts();
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void keepFiringFor_survivesRestarts_withItsTimesAndAnnotations(boolean isShared) {
    RuleSettings settings = isShared ? MemoryPorts.SETTINGS.shared() : MemoryPorts.SETTINGS;
    String rule =
        "{alert: Flaps, expr: failures > 0, keep_firing_for: 3h,"
            + " annotations: {summary: '{{ $labels.job }}: {{ $value }}'}}";
    memory.put("failures{job=\"a\"} 0 3 0x200");
    List<Alert> before = alerts(run(rule, settings, 1.0021, 2), 0);
    assertThat(before.getFirst().phase())
        .isEqualTo(new Alert.Phase.Firing(60_126, OptionalLong.of(120_000)));

    assertThat(alerts(run(rule, settings, 5), 0)).isEqualTo(before);
    assertThat(alerts(run(rule, settings, 181), 0)).isEqualTo(before);
    assertThat(alerts(run(rule, settings, 182), 0).getFirst().phase())
        .isEqualTo(new Alert.Phase.Resolved(60_126, 182 * 60_000));
    assertThat(alerts(run(rule, settings, 183), 0)).isEmpty();
  }

  @Test
  void firingAlert_keepsItsStart_andSurvivesOneEvaluationWithoutData() {
    String rule = "{alert: Hot, expr: heat > 0, for: 2m}";
    memory.put("heat 1 1 1 1 _x16 _ 1");
    List<Alert> before = alerts(run(rule, MemoryPorts.SETTINGS, 0, 1, 2, 3), 0);
    assertThat(before.getFirst().isFiring()).isTrue();

    assertThat(alerts(run(rule, MemoryPorts.SETTINGS, 20, 21), 0)).isEqualTo(before);
    assertThat(alerts(run(rule, MemoryPorts.SETTINGS, 40, 41), 0).getFirst().phase())
        .isEqualTo(new Alert.Phase.Resolved(120_000, 41 * 60_000));
  }

  @Test
  void ruleWithTheSameName_doesNotRestoreAnotherRulesAlert() {
    String rules = "{alert: A, expr: up == 7}, {alert: A, expr: up == 0}";
    run(rules, MemoryPorts.SETTINGS, 1);

    GroupEvaluation after = run(rules, MemoryPorts.SETTINGS, 2);
    assertThat(alerts(after, 0)).isEmpty();
    assertThat(alerts(after, 1).getFirst().phase().since()).isEqualTo(60_000);
  }

  @Test
  void replicaThatSkippedEvaluations_adoptsTheLeadersAlert() {
    String rule = "{alert: Flaps, expr: failures > 0, keep_firing_for: 30m}";
    memory.put("failures 0 0 3 0x20");
    GroupEvaluation replica = run(rule, MemoryPorts.SETTINGS.shared(), 0, 1);
    GroupEvaluation holder = run(rule, MemoryPorts.SETTINGS.shared(), 2, 3);

    replica.evaluate(4 * 60_000);
    assertThat(alerts(replica, 0)).hasSize(1).isEqualTo(alerts(holder, 0));
  }

  private int lateStepsMax = Integer.MAX_VALUE;
  private boolean isReplaying;

  /** The rule's past has a result in the minutes 2 and 3, although its own queries had none. */
  private GroupEvaluation withLateData(boolean isRestored) {
    SeriesAccess series =
        new SeriesAccess() {
          @Override
          public Reading begin() {
            return memory.ports().series().begin();
          }

          @Override
          public Optional<PastQuery> openPast(PromqlExpression expression) {
            return Optional.of(new LatePast());
          }

          @Override
          public boolean isLimit(RuntimeException failure) {
            return failure instanceof IllegalStateException;
          }
        };
    RulePorts ports = memory.ports();
    return new GroupEvaluation(
        MemoryPorts.groups("groups: [{name: g, rules: [{alert: Late, expr: x > 0}]}]").getFirst(),
        new RulePorts(series, memory, () -> _ -> !isReplaying, ports.alerts(), ports.clock()),
        MemoryPorts.SETTINGS,
        isRestored);
  }

  private final class LatePast implements PastQuery {
    private boolean hasChanged = true;

    @Override
    public long delayMillis() {
      return 0;
    }

    @Override
    public boolean needsAllData() {
      return false;
    }

    @Override
    public Optional<Change> change(long from, long to) {
      Optional<Change> change = Optional.of(new Change(from, to, true)).filter(_ -> hasChanged);
      hasChanged = false;
      return change;
    }

    @Override
    public Result evaluate(EvaluationSteps steps) {
      if (steps.count() > lateStepsMax) {
        throw new IllegalStateException("too many rows");
      }
      double[] values = steps.seconds();
      Arrays.setAll(values, i -> values[i] == 120 || values[i] == 180 ? 1 : StepValues.NOTHING);
      return new Result(
          List.of(new SeriesValues(Labels.EMPTY, false, StepValues.of(values))), Set.of());
    }
  }

  @Test
  void lookBackAtALimit_isTheRulesError_andIsRepeatedInParts() {
    lateStepsMax = 8;
    GroupEvaluation restarted = withLateData(false);

    restarted.evaluate(10 * 60_000);
    assertThat(restarted.status().rules().getFirst().error()).contains("late: too many rows");
    assertThat(state(restarted)).isEqualTo("inactive");

    restarted.evaluate(11 * 60_000);
    assertThat(restarted.status().rules().getFirst().error()).isEmpty();
    assertThat(state(restarted)).isEqualTo("firing");
  }

  @Test
  void restartedRule_waitsForItsEarlierAlerts_beforeItFiresForThePast() {
    isReplaying = true;
    GroupEvaluation restarted = withLateData(false);

    restarted.evaluate(6 * 60_000);
    assertThat(restarted.status().rules().getFirst().error()).contains("not queryable");
    assertThat(state(restarted)).isEqualTo("inactive");

    isReplaying = false;
    restarted.evaluate(7 * 60_000);
    assertThat(state(restarted)).isEqualTo("firing");
  }

  @Test
  void lateAlert_firesOnAfterARestart() {
    withLateData(false).evaluate(6 * 60_000);
    memory.apply();

    GroupEvaluation restarted = withLateData(false);
    restarted.evaluate(7 * 60_000);
    restarted.evaluate(8 * 60_000);
    assertThat(state(restarted)).isEqualTo("firing");

    restarted.evaluate(9 * 60_000);
    assertThat(state(restarted)).isEqualTo("inactive");
  }

  @Test
  void dataThatArrivedDuringARestart_firesOnce_butNotForANewRule() {
    GroupEvaluation created = withLateData(true);
    created.evaluate(5 * 60_000);
    assertThat(state(created)).isEqualTo("inactive");

    GroupEvaluation restarted = withLateData(false);
    List<String> states = new ArrayList<>();
    for (int minute = 6; minute <= 8; minute++) {
      restarted.evaluate(minute * 60_000L);
      states.add(state(restarted));
    }
    assertThat(states).containsExactly("firing", "firing", "inactive");

    memory.apply();
    GroupEvaluation again = withLateData(false);
    again.evaluate(9 * 60_000);
    assertThat(state(again)).isEqualTo("inactive");
  }
}
