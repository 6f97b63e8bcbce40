package io.heliograph.alerting.evaluation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The series that persist the state of one rule's firing alerts, so that a restarted server or
 * another replica continues them. {@code ALERTS_FOR_STATE} is not enough: it has neither the start
 * of firing nor that of {@code keep_firing_for}, and does not identify the rule. Immutable.
 */
final class FiringSeries {

  /** Distinguishes rules that have the same name and labels. */
  static final String RULE_LABEL = "heliograph_rule";

  private static final String FIRED_AT = "heliograph_alert_fired_at";
  private static final String KEPT_SINCE = "heliograph_alert_kept_since";

  /** The last result, from which annotations are expanded again. */
  private static final String VALUE = "heliograph_alert_value";

  private final Rule rule;
  private final String ruleId;

  FiringSeries(RuleGroup group, Rule rule) {
    this.rule = rule;
    this.ruleId = Hashing.sha256().hashString(group.keyOf(rule), UTF_8).toString().substring(0, 16);
  }

  /** The samples of those alerts that are firing. Times are Unix seconds with a fraction. */
  List<RuleSample> samples(List<Alert> alerts, long unixMillis) {
    List<RuleSample> samples = new ArrayList<>();
    for (Alert alert : alerts) {
      if (alert.phase() instanceof Alert.Phase.Firing(long firedAt, OptionalLong keptSince)) {
        samples.add(sample(FIRED_AT, alert, unixMillis, firedAt / 1e3));
        samples.add(sample(VALUE, alert, unixMillis, alert.value()));
        keptSince.ifPresent(time -> samples.add(sample(KEPT_SINCE, alert, unixMillis, time / 1e3)));
      }
    }
    return samples;
  }

  private RuleSample sample(String name, Alert alert, long unixMillis, double value) {
    return RuleSample.of(
        alert.labels().with(RULE_LABEL, ruleId).with(Labels.METRIC_NAME, name), unixMillis, value);
  }

  /**
   * The alerts that were firing at their last sample in a range. They have no annotations, and are
   * active since they fired.
   */
  List<Alert> read(SeriesAccess access, long from, long to) {
    try (SeriesAccess.Reading reading = access.begin()) {
      Map<Labels, Double> fired = lastValues(reading, FIRED_AT, from, to);
      if (fired.isEmpty()) {
        return List.of();
      }
      Map<Labels, Double> kept = lastValues(reading, KEPT_SINCE, from, to);
      Map<Labels, Double> values = lastValues(reading, VALUE, from, to);
      List<Alert> alerts = new ArrayList<>();
      fired.forEach((labels, seconds) -> {
        Double keptSince = kept.get(labels);
        Alert.Phase phase =
            new Alert.Phase.Firing(
                millis(seconds),
                keptSince == null ? OptionalLong.empty() : OptionalLong.of(millis(keptSince)));
        alerts.add(
            new Alert(
                labels, new TreeMap<>(), values.getOrDefault(labels, 0.0), phase.since(), phase));
      });
      return Collections.unmodifiableList(alerts);
    }
  }

  private static long millis(double seconds) {
    return Math.round(seconds * 1e3);
  }

  private Map<Labels, Double> lastValues(
      SeriesAccess.Reading reading, String name, long from, long to) {
    List<LabelMatcher> matchers =
        List.of(
            new LabelMatcher(Labels.METRIC_NAME, LabelMatcher.Kind.EQUAL, name),
            new LabelMatcher(Alert.NAME_LABEL, LabelMatcher.Kind.EQUAL, rule.name()),
            new LabelMatcher(RULE_LABEL, LabelMatcher.Kind.EQUAL, ruleId));
    Map<Labels, Double> values = new HashMap<>();
    reading
        .series()
        .select(
            matchers,
            from,
            to,
            series -> {
              FloatSamples samples = series.floats();
              int last = samples.size() - 1;
              if (last >= 0 && !Staleness.isMarker(samples.value(last))) {
                values.put(
                    series.labels().with(Labels.METRIC_NAME, "").with(RULE_LABEL, ""),
                    samples.value(last));
              }
            });
    return values;
  }
}
