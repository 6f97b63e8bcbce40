package io.heliograph.alertingruntime.rules;

import static io.heliograph.alertingruntime.rules.RuleFixture.above;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.AlertUnusual;
import io.heliograph.promql.series.Staleness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules that count events over a minute, and are evaluated every 20 s. */
class LateDataRulesTest {
  private static final long INTERVAL = 20;
  private static final String LINES = "sum(count_over_time({service_name=\"shop\"}[1m]))";
  private static final String POINTS = "sum(count_over_time(queue[1m]))";

  private RuleFixture server;
  private long now = 1_000;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    server = new RuleFixture(directory);
    server.at(now);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static AlertRule.Builder rule(String language, double threshold) {
    String query =
        switch (language) {
          case "traceql" -> "{ } | count_over_time()";
          case "logql" -> LINES;
          default -> POINTS;
        };
    return above(language, query, threshold, INTERVAL);
  }

  private RuleFixture.Live start(AlertRule.Builder rule) {
    RuleFixture.Live live = server.start(rule);
    assertThat(live.evaluate()).isEmpty();
    return live;
  }

  /** Sends a span, a line and a point for each time. */
  private void send(long... times) {
    for (long time : times) {
      server.span("shop", time - 1, time);
      server.line("shop", time);
      server.queueAt(time, 1);
    }
  }

  /** Evaluates the rule up to a time, and returns when it fired. */
  private List<Long> firingUntil(long end, RuleFixture.Live rule) {
    List<Long> firing = new ArrayList<>();
    while (now < end) {
      now += INTERVAL;
      server.at(now);
      if (rule.evaluate().stream().anyMatch(alert -> alert.startsWith("firing"))) {
        firing.add(now);
      }
      assertThat(rule.error()).isEmpty();
      var _ = server.storeWritten();
    }
    return firing;
  }

  @ParameterizedTest
  @ValueSource(strings = {"promql", "logql", "traceql"})
  void lateEvent_firesOnce_forAsLongAsItWouldHave(String language) {
    RuleFixture.Live rule = start(rule(language, 0));

    send(525);
    assertThat(firingUntil(1_080, rule)).containsExactly(1_020L, 1_040L, 1_060L);

    send(535);
    assertThat(firingUntil(1_120, rule)).as("the same episode").isEmpty();

    send(805);
    assertThat(firingUntil(1_220, rule)).as("another one").hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"promql", "logql", "traceql"})
  void backlog_isNoBurst_butAddsToTheEventsOfItsWindow(String language) {
    RuleFixture.Live rule = start(rule(language, 2));

    send(505, 565, 625, 685, 745, 805);
    assertThat(firingUntil(1_040, rule)).isEmpty();

    send(1_035, 1_036);
    assertThat(firingUntil(1_140, rule)).isEmpty();
    send(1_037);
    assertThat(firingUntil(1_160, rule)).containsExactly(1_160L);
  }

  @Test
  void eventThatHasFired_orIsOlderThanTheRule_doesNotFireWhenOtherDataIsLate() {
    send(805);
    RuleFixture.Live rule = start(rule("logql", 0));
    send(1_000);
    assertThat(firingUntil(1_100, rule)).hasSize(2);

    server.line("other", 700);

    assertThat(firingUntil(1_160, rule)).isEmpty();
  }

  @Test
  void lateEvents_countTowardsTheHoldDuration() {
    RuleFixture.Live rule = start(rule("logql", 0).setForNanos(Duration.ofMinutes(2).toNanos()));

    send(505);
    assertThat(firingUntil(1_060, rule)).as("too short").isEmpty();

    send(545, 585);
    assertThat(firingUntil(1_140, rule)).as("long enough with the first").containsExactly(1_080L);
  }

  @Test
  void pendingAlert_beginsWithItsLateData() {
    RuleFixture.Live rule = start(rule("logql", 0).setForNanos(Duration.ofMinutes(2).toNanos()));
    send(1_015);
    assertThat(firingUntil(1_020, rule)).isEmpty();

    send(925, 965);

    assertThat(firingUntil(1_100, rule)).containsExactly(1_060L);
  }

  @ParameterizedTest
  @CsvSource({"logql, 995", "promql, 995", "promql, 1010"})
  void eventThatOnlySkippedEvaluationsCover_fires(String language, long time) {
    RuleFixture.Live rule = start(rule(language, 0));
    now = 1_100;
    server.at(now);
    send(time);

    assertThat(firingUntil(1_220, rule)).containsExactly(1_120L, 1_140L, 1_160L);
  }

  private static RuleGroup group(String language, String rules) {
    String file =
        "# language: %s\ngroups: [{name: g, query_offset: 0s, rules: [%s]}]"
            .formatted(language, rules);
    return UserRule.ofFile("f", file, Duration.ofSeconds(INTERVAL)).getFirst().group();
  }

  private RuleFixture.Live start(String language, String rule) {
    RuleFixture.Live live = server.start(group(language, rule), _ -> {});
    assertThat(live.evaluate()).isEmpty();
    return live;
  }

  @Test
  void ruleOfAFile_firesToo() {
    RuleFixture.Live rule = start("logql", "{alert: Many, expr: '%s > 0'}".formatted(LINES));

    send(525);

    assertThat(firingUntil(1_020, rule)).containsExactly(1_020L);
  }

  @ParameterizedTest
  @CsvSource({"logql, 640", "promql, 660"})
  void ruleOnTooFewEvents_firesOnce_whenNoMoreCanArrive(String language, long wait) {
    String query = language.equals("logql") ? LINES : POINTS;
    RuleFixture.Live rule = start(language, "{alert: Few, expr: '%s < 2'}".formatted(query));
    assertThat(firingUntil(1_400, rule)).isEmpty();

    send(1_105, 1_245);
    assertThat(firingUntil(1_500, rule)).isEmpty();
    send(1_106);

    // Only the event of 1,245 is alone in its windows, which end at 1,260 to 1,300.
    assertThat(firingUntil(2_200, rule))
        .hasSizeBetween(1, 3)
        .allMatch(time -> time >= 1_255 + wait && time <= 1_340 + wait);
  }

  @ParameterizedTest
  @CsvSource({"sum(rate(x[1m])), 0", "2 * requests, 0", "max(depth), 2"})
  void ruleOnARecordedMetric_waitsForAllData_onlyIfThatIsACount(String recorded, int evaluations) {
    RuleFixture.Live rule = start("promql", "{alert: Few, expr: 'queue < 2'}");
    var _ = start("promql", "{record: queue, expr: '%s'}".formatted(recorded));
    var _ = start("promql", "{record: requests, expr: 'rate(x[1m])'}");
    server.queueAt(805, 1);
    server.queueAt(845, 2);

    assertThat(firingUntil(1_100, rule)).hasSize(evaluations);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "logql; sum by (service_name) (count_over_time({service_name=~\".+\"}[1m])); service_name",
        "traceql; { } | count_over_time() by (resource.service.name); service"
      })
  void fewerThan_expectsAGroupOfLateData_butNotBeforeItsFirstValue(
      String language, String query, String label) {
    RuleFixture.Live rule = start(RuleFixture.below(language, query, 1, INTERVAL));
    Set<String> alerts = new TreeSet<>();
    for (now = 1_020; now <= 1_900; now += INTERVAL) {
      server.at(now);
      if (now == 1_300) {
        server.line("late", 1_105);
        server.span("late", 1_104, 1_105);
      }
      if (now >= 1_200) {
        send(now - 1);
      }
      alerts.addAll(rule.evaluate());
    }

    assertThat(alerts).containsExactly("firing %s=late 0.0".formatted(label));
    assertThat(rule.evaluate()).hasSize(1);
  }

  @Test
  void fewerThan_addsNoTotalToTheAlertOfAStream_whenOtherDataIsLate() {
    server.line("shop", 300);
    RuleFixture.Live rule =
        server.start(
            RuleFixture.below("logql", "count_over_time({service_name=\"shop\"}[1m])", 1, 60));
    for (now = 1_000; now <= 1_900; now += 60) {
      server.at(now);
      server.line("other", now - 100);
      assertThat(rule.evaluate()).singleElement().asString().contains("service_name=shop");
    }
  }

  @Test
  void restartedRule_takesItsDowntimeForNoShortage() {
    send(995);
    RuleFixture.Live rule = server.restart(group("promql", "{alert: None, expr: absent(queue)}"));
    assertThat(rule.evaluate()).isEmpty();

    for (int time = 1_100; time < 1_800; time += 100) {
      send(700, time - 95);
      assertThat(firingUntil(time, rule)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"promql", "logql", "traceql"})
  void restartedRule_firesForItsDowntime_butNotAgainForAResolvedAlert(String language) {
    AlertRule.Builder grouped =
        language.equals("traceql")
            ? rule(language, 0).setExpression("{ } | count_over_time() by (resource.service.name)")
            : rule(language, 0);
    RuleGroup group = AlertMessages.rule("alert-rule/test", grouped.build()).group();
    RuleFixture.Live rule = start(grouped);
    send(1_000);
    assertThat(firingUntil(1_120, rule)).isNotEmpty();

    assertThat(firingUntil(1_180, server.restart(group))).isEmpty();

    now = 1_400;
    server.at(now);
    send(1_245);
    assertThat(firingUntil(1_520, server.restart(group))).containsExactly(1_420L, 1_440L, 1_460L);
    assertThat(firingUntil(1_580, server.restart(group))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"promql, 705, 0", "traceql, 705, 0", "promql, 795, 3", "logql, 905, 3"})
  void upgradedRule_firesOnlyForItsDowntime(String language, long eventTime, int evaluations) {
    RuleGroup group = AlertMessages.rule("alert-rule/test", rule(language, 0).build()).group();
    send(eventTime);
    server.upgradedAt(800);
    RuleFixture.Live rule = server.restart(group);

    assertThat(firingUntil(1_100, rule)).hasSize(evaluations);

    send(545);
    assertThat(firingUntil(1_160, rule)).as("after other late data").isEmpty();
  }

  @Test
  void anomalyRule_firesForALateValue() {
    for (now = 1_000; now < 6_000; now += 100) {
      server.at(now);
      server.queueAt(now, 10);
    }
    server.at(now);
    RuleFixture.Live rule =
        start(
            above("promql", "queue", 0, INTERVAL)
                .clearThreshold()
                .setUnusual(AlertUnusual.getDefaultInstance()));

    server.queueAt(5_750, 500);

    assertThat(firingUntil(6_140, rule)).containsExactly(6_020L, 6_040L);
  }

  /** Evaluates a recording rule up to a time, and returns the samples for earlier times. */
  private List<String> correctionsUntil(long end, RuleFixture.Live rule) {
    List<String> corrections = new ArrayList<>();
    while (now < end) {
      now += INTERVAL;
      server.at(now);
      var _ = rule.evaluate();
      assertThat(rule.error()).isEmpty();
      for (RuleSample sample : server.storeWritten()) {
        long time = sample.unixMillis() / 1_000 - RuleFixture.START.getEpochSecond();
        if (time < now && sample.value() instanceof VectorSample.Value.FloatValue(double value)) {
          corrections.add(time + (Staleness.isMarker(value) ? " stale" : " " + value));
        }
      }
    }
    return corrections;
  }

  @ParameterizedTest
  @ValueSource(strings = {"promql", "logql"})
  void recordingRule_correctsItsSamplesOnce_andAlertsOnThemFire(String language) {
    String query = language.equals("logql") ? LINES : POINTS;
    RuleFixture.Live rule = start(language, "{record: events, expr: '%s'}".formatted(query));
    send(1_005);
    assertThat(correctionsUntil(1_200, rule)).isEmpty();
    RuleFixture.Live alert = start(above("promql", "events", 1, INTERVAL));

    send(905, 1_025);

    assertThat(correctionsUntil(1_300, rule))
        .containsExactly("1040 2.0", "1060 2.0", "1080 1.0", "1100 stale");
    assertThat(firingUntil(1_380, alert)).containsExactly(1_320L, 1_340L);
  }

  @Test
  void recordingRule_endsASeriesThatLateDataRemoves() {
    RuleFixture.Live rule = start("promql", "{record: idle, expr: 'queue > 0'}");
    send(1_005);
    assertThat(correctionsUntil(1_060, rule)).isEmpty();
    server.queueAt(1_055, 0);
    server.queueAt(1_065, 0);
    assertThat(correctionsUntil(1_200, rule)).isEmpty();

    server.queueAt(1_010, 0);

    assertThat(correctionsUntil(1_300, rule))
        .containsExactly("1020 stale", "1040 stale", "1060 stale");
  }

  @Test
  void restartedRecordingRule_fillsItsDowntime_butKeepsEarlierSamples() {
    RuleFixture.Live rule = start("promql", "{record: events, expr: 'vector(7)'}");
    var _ = server.storeWritten();
    assertThat(correctionsUntil(1_040, rule)).isEmpty();

    now = 1_100;
    send(1_025);
    rule = server.restart(group("promql", "{record: events, expr: '%s'}".formatted(POINTS)));

    assertThat(correctionsUntil(1_200, rule)).containsExactly("1060 1.0", "1080 1.0", "1100 stale");
  }
}
