package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Matches and lists series as release 064b7a6 did: it decodes all labels of each series, and uses
 * no terms. All histograms must have {@link TrickySeries#BOUNDS}.
 */
final class ReleasedMatcher {

  /** A decoded series. */
  record Stored(SeriesId id, Metric metric, SeriesNaming naming) {

    static Stored of(SelectedSeries selected) {
      return new Stored(
          selected.id(), selected.parts().metricMessage(), SeriesNaming.of(selected.toSeries()));
    }
  }

  private final StoreSelector selector;
  private final List<Stored> all;

  ReleasedMatcher(StoreSelector selector, List<Stored> all) {
    this.selector = selector;
    this.all = all;
  }

  List<SeriesId> select(Function<Metric, MetricMatch> names) {
    Map<Metric, MetricMatch> metrics = new HashMap<>();
    return all.stream()
        .filter(series -> {
          MetricMatch metric = metrics.computeIfAbsent(series.metric, names);
          return metric.isWanted()
              && selector.onSeries().matches(series.naming::value)
              && (!metric.isOfNumbers() || selector.onParts().matches(series.naming::value));
        })
        .map(Stored::id)
        .toList();
  }

  /** The Prometheus series, with duplicates. */
  List<SeriesLister.Listed> list(DistinguishingLabels distinguishing) {
    List<SeriesLister.Listed> listed = new ArrayList<>();
    Map<Metric, MetricMatch> metrics = new HashMap<>();
    for (Stored series : all) {
      MetricMatch metric = metrics.computeIfAbsent(series.metric, selector::match);
      if (selector.onSeries().matches(series.naming::value)) {
        Labels shown = distinguishing.shown(metric, series.naming);
        metric.suffixes().stream()
            .flatMap(suffix -> metric.labels(suffix, TrickySeries.BOUNDS).stream())
            .forEach(
                part -> listed.add(new SeriesLister.Listed(part, shown, series.naming::value)));
      }
    }
    if (selector.wantsTargetInfo()) {
      Labels name = Labels.of(Labels.METRIC_NAME, TargetInfo.NAME);
      all.stream()
          .map(series -> series.naming.resource())
          .distinct()
          .map(ResourceNaming::info)
          .filter(info -> !info.equals(Labels.EMPTY) && selector.onSeries().matches(info))
          .forEach(info -> listed.add(new SeriesLister.Listed(name, info, info::get)));
    }
    return listed.stream().filter(one -> selector.onParts().matches(one::value)).toList();
  }
}
