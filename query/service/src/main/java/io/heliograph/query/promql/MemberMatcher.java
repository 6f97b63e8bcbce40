package io.heliograph.query.promql;

import io.heliograph.metricstore.series.SeriesParts;
import java.util.IdentityHashMap;

/** Tests series against a selector, and names those that match. Confined to one thread. */
final class MemberMatcher {

  private final StoreSelector selector;
  private final IdentityHashMap<byte[], MetricMatch> metrics = new IdentityHashMap<>();
  private final SeriesNames names = new SeriesNames();

  MemberMatcher(StoreSelector selector) {
    this.selector = selector;
  }

  MetricMatch metric(SeriesParts series) {
    return metrics.computeIfAbsent(series.metric(), _ -> selector.match(series.metricMessage()));
  }

  /** Whether a series' labels match, ignoring the metric name. */
  boolean matchesLabels(SeriesParts series) {
    return matches(metric(series), names.of(series));
  }

  private boolean matches(MetricMatch metric, SeriesNaming naming) {
    return selector.onSeries().matches(naming::value)
        && (!metric.isOfNumbers() || selector.onParts().matches(naming::value));
  }
}
