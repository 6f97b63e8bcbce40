package io.heliograph.alerting.evaluation;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.heliograph.alerting.query.InstantQueries;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.alerting.template.AlertTemplate;
import io.heliograph.alerting.template.TemplateContext;
import io.heliograph.alerting.template.Truncation;
import io.heliograph.promql.series.Labels;
import io.heliograph.templates.TemplateException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns an expression's result series into alerts, expanding their labels and annotations. */
final class AlertResults {

  /**
   * The characters of a series' labels, or of one expanded template. An attribute can have
   * megabytes, but the series and the incident of an alert are limited to 1 MiB.
   */
  private static final int LENGTH_MAX = 16_384;

  private static final String TRUNCATED_LABEL = "heliograph_truncated";

  private final Rule.Alerting rule;
  private final TemplateContext context;
  private final long unixMillis;

  /**
   * @param queries evaluates the queries in the rule's templates
   */
  AlertResults(Rule.Alerting rule, RuleSettings settings, InstantQueries queries, long unixMillis) {
    this.rule = rule;
    this.unixMillis = unixMillis;
    this.context = context(settings, queries, unixMillis);
  }

  static TemplateContext context(RuleSettings settings, InstantQueries queries, long unixMillis) {
    return new TemplateContext(
        unixMillis,
        settings.externalLabels(),
        settings.externalUrl(),
        text -> queries.evaluate(RuleExpression.parse(text), unixMillis));
  }

  /** A restored alert, with annotations expanded from its labels and its last value. */
  Alert annotated(Alert restored) {
    VectorSample sample =
        VectorSample.of(restored.labels().with(Alert.NAME_LABEL, ""), restored.value());
    return new Alert(
        restored.labels(),
        expanded(rule.annotations(), sample),
        restored.value(),
        restored.activeAt(),
        restored.phase());
  }

  /** The labels of a series' alert. */
  Labels labels(VectorSample sample) {
    Map<String, String> ofRule = expanded(rule.labels(), sample);
    Map<String, String> labels =
        truncated(TeamLabel.inherited(sample.labels(), ofRule.getOrDefault(TeamLabel.NAME, "")));
    labels.remove(Labels.METRIC_NAME);
    labels.putAll(ofRule);
    labels.put(Alert.NAME_LABEL, rule.name());
    return Labels.of(labels);
  }

  /** Keeps the shortest labels that fit, and a hash of all, so that series stay distinct. */
  private static Map<String, String> truncated(Map<String, String> labels) {
    if (labels.entrySet().stream().mapToLong(AlertResults::length).sum() <= LENGTH_MAX) {
      return labels;
    }
    List<Map.Entry<String, String>> all = new ArrayList<>(new TreeMap<>(labels).entrySet());
    all.sort(Comparator.comparingInt(AlertResults::length));
    Map<String, String> kept = new TreeMap<>();
    Hasher hash = Hashing.murmur3_128().newHasher();
    int room = LENGTH_MAX;
    for (Map.Entry<String, String> label : all) {
      hash.putUnencodedChars(label.getKey()).putInt(0).putUnencodedChars(label.getValue());
      if (room > label.getKey().length()) {
        kept.put(label.getKey(), Truncation.of(label.getValue(), room - label.getKey().length()));
        room -= length(label);
      }
    }
    kept.put(TRUNCATED_LABEL, hash.hash().toString());
    return kept;
  }

  private static int length(Map.Entry<String, String> label) {
    return label.getKey().length() + label.getValue().length();
  }

  /** A new alert for a series. */
  Alert alert(VectorSample sample, Labels labels) {
    double value =
        sample.value() instanceof VectorSample.Value.FloatValue(double number) ? number : 0;
    return Alert.begin(labels, expanded(rule.annotations(), sample), value, unixMillis);
  }

  private SortedMap<String, String> expanded(
      SortedMap<String, AlertTemplate> templates, VectorSample sample) {
    SortedMap<String, String> texts = new TreeMap<>();
    templates.forEach((name, template) -> texts.put(name, expanded(template, sample)));
    return texts;
  }

  /** Returns the error as the value if expansion fails, so that the alert is not lost. */
  private String expanded(AlertTemplate template, VectorSample sample) {
    try {
      return Truncation.of(template.expand(sample, context), LENGTH_MAX);
    } catch (TemplateException e) {
      return "<error expanding template: " + e.getMessage() + ">";
    }
  }
}
