package io.heliograph.alertingruntime.rules;

import static io.heliograph.alertingruntime.rules.RuleFixture.above;
import static io.heliograph.alertingruntime.rules.RuleFixture.below;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AlertRule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LogQL and TraceQL rules, live and in the preview. */
class WindowedRulesTest {

  private static final String SPANS = "{ } | count_over_time()";
  private static final String SPANS_BY_SERVICE =
      "{ } | count_over_time() by (resource.service.name)";
  private static final String LINES = "count_over_time({service_name=~\".+\"}[10s])";

  private RuleFixture server;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    server = new RuleFixture(directory);
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** The second query needs whole traces. */
  @ParameterizedTest
  @ValueSource(strings = {SPANS, "{ traceDuration >= 0s } | count_over_time()"})
  @Tag("slow")
  void everySpan_firesInOneEvaluation_howeverLongItLastsAndHoweverLateItIs(String query) {
    SplittableRandom random = new SplittableRandom(1);
    RuleFixture.Live rule = server.start(above("traceql", query, 0, 100));
    assertThat(rule.evaluate()).isEmpty();
    long now = 0;

    for (long duration : new long[] {0, 1, 59, 60, 61, 90, 700, 3_600, 3_601, 90_000, 500_000}) {
      for (long lateness : new long[] {0, 10 + 10L * random.nextInt(50)}) {
        List<String> alerts = new ArrayList<>();
        for (int step = 0; step < 10; step++) {
          now += 100;
          server.at(now);
          if (step == 7) {
            server.span("shop", now - lateness - duration, now - lateness);
          }
          alerts.addAll(rule.evaluate());
          assertThat(rule.error()).isEmpty();
        }
        assertThat(alerts)
            .as("%d s long, %d s late", duration, lateness)
            .containsExactly("firing 1.0");
      }
      if (random.nextBoolean()) {
        server.checkpoint();
      }
    }
  }

  @Test
  void longSpan_firesForAMinute_asInThePreview() {
    AlertRule.Builder slow =
        above("traceql", "{ duration > 60s } | rate() by (resource.service.name)", 0, 10);
    RuleFixture.Live rule = server.start(slow);
    List<Long> firing = new ArrayList<>();
    for (long now = 0; now <= 200; now += 10) {
      server.at(now);
      if (now == 30) {
        server.span("export", -65, 25);
      }
      List<String> alerts = rule.evaluate();
      if (!alerts.isEmpty()) {
        assertThat(alerts).containsExactly("firing service=export " + 1 / 60.0);
        firing.add(now);
      }
    }
    assertThat(firing).containsExactly(40L, 50L, 60L, 70L, 80L, 90L);
    assertThat(server.preview(slow, 0)).containsExactly("{service=export} 40-100");
    assertThat(server.preview(slow.clearThreshold(), 0)).containsExactly("{service=export} 40-100");
    assertThat(server.preview(slow, -Duration.ofDays(30).toSeconds())).hasSize(1);
  }

  /** The estimate of 100 s is above 101 s. */
  @Test
  void exactPercentile_firesOnlyAboveItsThreshold_andCountsALateSpanOnce() {
    String query = "{ } | quantile_over_time(duration, .99)";
    RuleFixture.Live estimated = server.start(above("traceql", query, 101, 60));
    RuleFixture.Live exact = server.start(above("traceql", query + " with (exact=true)", 101, 60));
    server.span("shop", -120, -20);
    assertThat(estimated.evaluate()).hasSize(1);
    assertThat(exact.evaluate()).isEmpty();

    server.at(60);
    server.span("shop", -302, -200);

    assertThat(exact.evaluate()).singleElement().asString().endsWith(" 102.0");
    assertThat(exact.error()).isEmpty();
    server.at(120);
    assertThat(exact.evaluate()).noneMatch(alert -> alert.startsWith("firing"));
  }

  @Test
  void backfilledSpan_raisesNoAlert() {
    RuleFixture.Live rule = server.start(above("traceql", SPANS, 0, 10));
    assertThat(rule.evaluate()).isEmpty();
    server.span("shop", -3_601, -3_600);
    server.at(10);
    assertThat(rule.evaluate()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"traceql", "logql"})
  void evaluationAfterMissedOnes_checksEachWindowInBetween(String language) {
    String query = language.equals("traceql") ? SPANS : "sum(" + LINES + ")";
    RuleFixture.Live any = server.start(above(language, query, 0, 10));
    RuleFixture.Live many = server.start(above(language, query, 1, 10));
    assertThat(any.evaluate()).isEmpty();
    assertThat(many.evaluate()).isEmpty();
    for (long now : new long[] {20, 200}) {
      server.at(now);
      server.span("shop", now, now);
      server.line("shop", now);
    }
    server.at(400);
    assertThat(any.evaluate()).containsExactly("firing 1.0");
    assertThat(many.evaluate()).isEmpty();
    // It fires for as long as a punctual alert, which is one window.
    for (long now = 410; now <= 460; now += 10) {
      server.at(now);
      assertThat(any.evaluate()).hasSize(language.equals("traceql") && now < 460 ? 1 : 0);
    }
  }

  /** The line arrives 8 s late. */
  @ParameterizedTest
  @CsvSource({"10, 99, 110", "100, 20, 100", "100, 99, 200"})
  void logLine_firesInOneEvaluation_asInThePreview(long interval, long time, long firesAt) {
    AlertRule.Builder errors = above("logql", "sum(" + LINES + ")", 0, interval);
    RuleFixture.Live rule = server.start(errors);
    List<Long> firing = new ArrayList<>();
    for (long now = 0; now <= 300; now++) {
      server.at(now);
      if (now == time + 8) {
        server.line("shop", time);
      }
      if (now % interval == 0 && !rule.evaluate().isEmpty()) {
        firing.add(now);
      }
    }
    assertThat(firing).containsExactly(firesAt);
    assertThat(server.preview(errors, 0))
        .containsExactly("{} %d-%d".formatted(firesAt, firesAt + interval));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "logql; sum(" + LINES + "); ''; 120",
        "logql; 60 * sum(rate({service_name=\"b\"}[10s])); ''; 120",
        "logql; sum without (detected_level) (" + LINES + "); service_name=b; 120",
        "logql; sum by (service_name) (" + LINES + "); service_name=b; 120",
        "traceql; " + SPANS + "; ''; 170",
        "traceql; " + SPANS_BY_SERVICE + "; service=b; 170"
      })
  @Tag("slow")
  void fewerThan_firesWhenTheDataStops_andResolvesWhenItReturns(
      String language, String query, String labels, long firesAt) {
    AlertRule.Builder silence = below(language, query, 1, 10);
    RuleFixture.Live rule = server.start(silence);
    String alert = labels.isEmpty() ? "firing 0.0" : "firing " + labels + " 0.0";
    for (long now = 0; now <= 350; now += 10) {
      server.at(now);
      for (String service : List.of("a", "b")) {
        if (now <= 100 || now >= 300 || (service.equals("a") && !labels.isEmpty())) {
          server.span(service, now, now);
          server.line(service, now);
        }
      }
      List<String> expected = now >= firesAt && now < 300 ? List.of(alert) : List.of();
      assertThat(rule.evaluate()).as("at %d", now).isEqualTo(expected);
      if (now == 250) {
        assertThat(server.start(silence).evaluate()).as("after a restart").containsExactly(alert);
        assertThat(server.preview(silence, 200)).containsExactly("{" + labels + "} 200-260");
      }
    }
    assertThat(server.preview(silence, 0)).containsExactly("{" + labels + "} " + firesAt + "-300");
  }

  @Test
  void fewerThan_forgetsAGroupAfterADay_andDoesNotTreatAMissingAverageAsZero() {
    server.span("b", 0, 0);
    RuleFixture.Live count = server.start(below("traceql", SPANS_BY_SERVICE, 1, 10));
    RuleFixture.Live average =
        server.start(below("traceql", "{ } | avg_over_time(duration)", 1, 10));
    server.at(80_000);
    assertThat(count.evaluate()).containsExactly("firing service=b 0.0");
    assertThat(average.evaluate()).isEmpty();
    server.at(90_000);
    assertThat(count.evaluate()).isEmpty();
  }

  @Test
  void fewerThan_waitsTenMinutesOfIncompleteData_thenFires() {
    server.line("b", 0);
    RuleFixture.Live rule = server.start(below("logql", "sum(" + LINES + ")", 1, 10));
    assertThat(rule.evaluate()).isEmpty();
    server.lose(1, 5_000);
    server.at(590);
    assertThat(rule.evaluate()).isEmpty();
    server.at(600);
    assertThat(rule.evaluate()).containsExactly("firing 0.0");
    assertThat(rule.error()).startsWith("incomplete data: ");
  }

  @Test
  void gap_stopsNoSpanRule_andMattersOnlyNearTheWindow() {
    RuleFixture.Live rule = server.start(above("traceql", SPANS, 0, 60));
    server.lose(1, 30);
    server.at(40);
    server.span("shop", 39, 40);
    server.at(60);
    assertThat(rule.evaluate()).containsExactly("firing 1.0");
    assertThat(rule.error()).startsWith("incomplete data: ");
    for (long now = 120; now <= 1_200; now += 60) {
      server.at(now);
      assertThat(rule.evaluate()).isEmpty();
    }
    assertThat(rule.error()).isEmpty();
  }
}
