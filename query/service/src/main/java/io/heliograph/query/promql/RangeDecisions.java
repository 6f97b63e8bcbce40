package io.heliograph.query.promql;

import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Holds the choices that depend on an evaluation's time range: distinguishing labels and counter
 * splits. An evaluation of a part of a range takes the labels from the whole range. Thread-safe.
 */
public final class RangeDecisions {

  private final Map<List<LabelMatcher>, DistinguishingLabels> labels;
  private volatile boolean hasMixedCounters;

  RangeDecisions(Map<List<LabelMatcher>, DistinguishingLabels> labels) {
    this.labels = labels;
  }

  /** Lets each selector choose its distinguishing labels from the range that it reads. */
  public static RangeDecisions ofReadRange() {
    return new RangeDecisions(Map.of());
  }

  /** The labels that a selector must use; empty if it decides itself. */
  Optional<DistinguishingLabels> labels(List<LabelMatcher> matchers) {
    return Optional.ofNullable(labels.get(matchers));
  }

  /** The labels of all selectors that do not decide themselves. */
  Map<List<LabelMatcher>, DistinguishingLabels> labels() {
    return labels;
  }

  /** Must be called with each series that is read. */
  void observe(StoredSeries series) {
    if (!series.counters().isEmpty()) {
      noteMixedCounters();
    }
  }

  void noteMixedCounters() {
    hasMixedCounters = true;
  }

  /** Whether a series was split into several counters, which needs all samples of the range. */
  public boolean hasMixedCounters() {
    return hasMixedCounters;
  }
}
