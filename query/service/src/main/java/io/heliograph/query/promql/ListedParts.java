package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.promql.SeriesLister.Listed;
import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Converts OTLP series to their Prometheus series, as far as a selector asks for them. Confined to
 * one thread.
 */
final class ListedParts {

  /** Stands for the boundaries that there are, where their values don't matter. */
  private static final Set<Double> ANY = Set.of(Double.POSITIVE_INFINITY);

  /** Series after which what is known of their parts is forgotten, which bounds its memory. */
  private static final int NAMED_TOGETHER = 10_000;

  private static final int ORIGIN_BYTES = 100;

  /** The key shared by series whose parts differ by the same labels. */
  private record Shape(MetricMatch metric, Set<Double> boundaries) {}

  /**
   * The inputs to the labels of a metric's series, besides their attributes.
   *
   * @param boundaryLabel by which the parts of a series differ
   * @param isNamed whether Prometheus gave the attributes their names
   * @param names of the metric, if some of its series have distinguishing labels
   */
  private record Kind(String boundaryLabel, boolean isNamed, Map<String, String> names) {}

  /** Where the labels of a series are from, the metric's name aside. */
  @SuppressWarnings("ArrayRecordComponent") // equal parts are the same arrays, in one place
  private record Origin(byte[] resource, byte[] scope, byte[] attributes, Kind kind) {}

  private final StoreSelector selector;
  private final DistinguishingLabels distinguishing;
  private final SearchBudget budget;
  private final Consumer<Listed> sink;
  private final IdentityHashMap<byte[], MetricMatch> metrics = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], Kind> kinds = new IdentityHashMap<>();
  private final Map<Shape, List<Labels>> labels = new HashMap<>();
  private final Set<Origin> known = new HashSet<>();
  private SeriesNames names = new SeriesNames();
  private int named;

  ListedParts(
      StoreSelector selector,
      DistinguishingLabels distinguishing,
      SearchBudget budget,
      Consumer<Listed> sink) {
    this.selector = selector;
    this.distinguishing = distinguishing;
    this.budget = budget;
    this.sink = sink;
  }

  /** Shows the parts of a series. */
  void show(SelectedSeries series, NewestBoundaries boundaries) {
    MetricMatch metric = metric(series.parts());
    show(series.parts(), metric, boundaries.of(series.id(), metric.metric()));
  }

  /** Shows them with some bound or quantile in place of all. */
  void show(SeriesParts series) {
    show(series, metric(series), ANY);
  }

  /** The same, unless a series was shown whose labels differ by the metric's name alone. */
  void showUnlessKnown(SeriesParts series) {
    MetricMatch metric = metric(series);
    Kind kind = kinds.computeIfAbsent(series.metric(), part -> kind(metric));
    if (metric.isWanted()
        && known.add(new Origin(series.resource(), series.scope(), series.attributes(), kind))) {
      budget.reserve(ORIGIN_BYTES);
      show(series, metric, ANY);
    }
  }

  private Kind kind(MetricMatch metric) {
    return new Kind(
        metric.boundaryLabel(),
        PrometheusOrigin.of(metric.metric()).isNamed(),
        distinguishing.areOf(metric) ? metric.names() : Map.of());
  }

  private MetricMatch metric(SeriesParts series) {
    return metrics.computeIfAbsent(series.metric(), part -> selector.match(series.metricMessage()));
  }

  private void show(SeriesParts series, MetricMatch metric, Set<Double> boundaries) {
    if (++named % NAMED_TOGETHER == 0) {
      budget.checkTime();
      names = new SeriesNames();
    }
    SeriesNaming naming = names.of(series);
    if (selector.onSeries().matches(naming::value)) {
      Labels shown = distinguishing.shown(metric, naming);
      for (Labels part : labels.computeIfAbsent(new Shape(metric, boundaries), ListedParts::of)) {
        Listed listed = new Listed(part, shown, naming::value);
        if (selector.onParts().matches(listed::value)) {
          sink.accept(listed);
        }
      }
    }
  }

  private static List<Labels> of(Shape shape) {
    return shape.metric.suffixes().stream()
        .flatMap(suffix -> shape.metric.labels(suffix, shape.boundaries).stream())
        .toList();
  }
}
