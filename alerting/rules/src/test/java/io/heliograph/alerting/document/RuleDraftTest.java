package io.heliograph.alerting.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.alerting.query.AlertCondition;
import io.heliograph.alerting.query.AnomalyCondition;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.Threshold;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RuleDraftTest {

  private static final Optional<AlertCondition> ABOVE_5 =
      Optional.of(new Threshold(Threshold.Side.ABOVE, 5));

  private static RuleDraft draft(
      Language language, String text, Optional<AlertCondition> threshold) {
    return new RuleDraft(
        "Many",
        new StoreExpression(language, text, threshold),
        Duration.ofMinutes(1),
        new TreeMap<>(),
        new TreeMap<>());
  }

  private static String read(Language language, String text, Optional<AlertCondition> threshold) {
    return draft(language, text, threshold).rule().expression().toString();
  }

  @Test
  void threshold_isPartOfThePromqlExpression() {
    assertThat(read(Language.PROMQL, "a or b # all", ABOVE_5)).isEqualTo("(a or b) > 5");
    assertThat(read(Language.PROMQL, "1 + 2", ABOVE_5)).isEqualTo("vector(1 + 2) > 5");
    assertThat(read(Language.PROMQL, "a > 1", Optional.empty())).isEqualTo("a > 1");
  }

  @Test
  void otherLanguages_areLeftToTheirStores() {
    assertThat(read(Language.TRACEQL, "{ } | rate()", ABOVE_5)).isEqualTo("{ } | rate() > 5");
  }

  @Test
  void baselineCondition_isLeftToTheStore_andNotedInAComment() {
    Optional<AlertCondition> outside =
        Optional.of(new AnomalyCondition(AnomalyCondition.Side.OUTSIDE));
    assertThat(read(Language.PROMQL, "jobs", outside)).isEqualTo("jobs # outside the baseline");
    assertThatThrownBy(draft(Language.LOGQL, "x", outside)::rule)
        .hasMessage("unusual: not supported in logql (expected: promql)");
    assertThatThrownBy(draft(Language.PROMQL, "jobs[5m]", outside)::rule)
        .hasMessageStartingWith("expression: ");
  }

  @Test
  void allErrors_areReportedTogether() {
    RuleDraft nonsense =
        new RuleDraft(
            " ",
            new StoreExpression(Language.PROMQL, "sum(", Optional.empty()),
            Duration.ofDays(4_000),
            new TreeMap<>(Map.of("__name__", "x")),
            new TreeMap<>(Map.of("summary", "{{ .Nothing")));
    assertThatThrownBy(nonsense::rule)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            "title: ", "for_nanos: ", "labels: '__name__'", "annotations.summary: ");
  }

  @Test
  void expressionsWithoutOneValuePerSeries_areRejected() {
    for (String text : new String[] {"", "sum(", "up[5m]", "\"text\""}) {
      assertThatThrownBy(draft(Language.PROMQL, text, Optional.empty())::rule)
          .as(text)
          .hasMessageStartingWith("expression: ");
    }
    Optional<AlertCondition> infinite =
        Optional.of(new Threshold(Threshold.Side.BELOW, Double.NaN));
    assertThatThrownBy(draft(Language.PROMQL, "up", infinite)::rule)
        .hasMessageStartingWith("threshold: ");
  }
}
