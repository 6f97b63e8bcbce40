package io.heliograph.query.promql;

import com.google.common.collect.Sets;
import io.heliograph.promql.series.KeptLabels;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.wire.metric.PrometheusReplica;
import java.util.Set;

/**
 * The labels that a query wants on a selector's series.
 *
 * @param requested labels to add from the resource, the scope or OTLP keys if a series lacks them
 */
record LabelRequest(Set<String> requested, KeptLabels kept) {

  /** Labels that series have whether or not a query requests them. */
  private static final Set<String> ALWAYS_SHOWN =
      Set.of(Labels.METRIC_NAME, "job", "instance", "le", "quantile");

  static LabelRequest of(SampleRange range) {
    return new LabelRequest(
        Set.copyOf(Sets.difference(range.labels(), ALWAYS_SHOWN)),
        range.kept().orElse(KeptLabels.ALL));
  }

  /** A request for finding colliding series, which need no labels on the others. */
  static LabelRequest ofCollisions(SampleRange range) {
    return of(range.keeping(new KeptLabels(Set.of(), false, true)));
  }

  /** Adds the requested labels to those that a series shows. */
  Labels addTo(Labels shown, SeriesNaming naming) {
    Labels labels = shown;
    for (String name : requested) {
      if (labels.get(name).isEmpty() || PrometheusReplica.NAMES.contains(name)) {
        labels = labels.with(name, naming.value(name));
      }
    }
    return labels;
  }
}
