package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.VectorSample;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.Staleness;

/**
 * A sample that a rule produces.
 *
 * @param labels the labels, including the metric name
 */
public record RuleSample(Labels labels, long unixMillis, VectorSample.Value value) {

  static RuleSample of(Labels labels, long unixMillis, double number) {
    return new RuleSample(labels, unixMillis, new VectorSample.Value.FloatValue(number));
  }

  /** Creates a staleness marker. */
  public static RuleSample end(Labels labels, long unixMillis) {
    return of(labels, unixMillis, Staleness.MARKER);
  }

  /** Whether this sample only persists alert state, and has no counterpart in Prometheus. */
  public boolean isInternal() {
    return !labels.get(FiringSeries.RULE_LABEL).isEmpty();
  }
}
