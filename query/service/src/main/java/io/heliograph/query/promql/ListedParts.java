package io.heliograph.query.promql;

import com.google.common.collect.Sets;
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
 * Converts OTLP series to the Prometheus series that a selector matches. Confined to one thread.
 */
final class ListedParts {

  /** A placeholder for bucket bounds or quantiles whose values do not matter. */
  private static final Set<Double> ANY_BOUNDARY = Set.of(Double.POSITIVE_INFINITY);

  /** The name cache is reset after this many series, to bound its memory. */
  private static final int NAME_CACHE_SERIES_MAX = 10_000;

  private static final int ORIGIN_BYTES = 100;

  /** The key shared by series whose parts differ by the same labels. */
  private record Shape(MetricMatch metric, Set<Double> boundaries) {}

  /**
   * The inputs to the labels of a metric's series, besides their attributes.
   *
   * @param boundaryLabel the label in which the parts of a series differ
   * @param isNamed whether the attribute names came from Prometheus
   * @param names the metric's names if some of its series have distinguishing labels; otherwise
   *     empty
   */
  private record Kind(String boundaryLabel, boolean isNamed, Map<String, String> names) {}

  /** The sources of a series' labels, other than the metric name. */
  @SuppressWarnings("ArrayRecordComponent") // equal parts share one array instance
  private record Origin(byte[] resource, byte[] scope, byte[] attributes, Kind kind) {}

  private final StoreSelector selector;
  private final DistinguishingLabels distinguishing;
  private final SearchBudget budget;
  private final Consumer<Listed> sink;
  private final IdentityHashMap<byte[], MetricMatch> metrics = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], Kind> kinds = new IdentityHashMap<>();
  private final Map<Shape, List<Labels>> labels = new HashMap<>();
  private final Set<Origin> known = new HashSet<>();
  private final Set<byte[]> excludedResources = Sets.newIdentityHashSet();
  private SeriesNames names = new SeriesNames();
  private int seriesCount;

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

  /** Emits the Prometheus series of an OTLP series. */
  void show(SelectedSeries series, NewestBoundaries boundaries) {
    MetricMatch metric = metric(series.parts());
    show(series.parts(), metric, boundaries.of(series.id(), metric.metric()));
  }

  /** Emits them with one placeholder instead of the real bounds or quantiles. */
  void show(SeriesParts series) {
    show(series, metric(series), ANY_BOUNDARY);
  }

  /** Emits them unless an earlier series differed only in the metric name. */
  void showUnlessKnown(SeriesParts series) {
    MetricMatch metric = metric(series);
    Kind kind = kinds.computeIfAbsent(series.metric(), part -> kind(metric));
    if (metric.isWanted()
        && known.add(new Origin(series.resource(), series.scope(), series.attributes(), kind))) {
      budget.reserve(ORIGIN_BYTES);
      show(series, metric, ANY_BOUNDARY);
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
    if (++seriesCount % NAME_CACHE_SERIES_MAX == 0) {
      budget.checkTime();
      names = new SeriesNames();
    }
    if (excludedResources.contains(series.resource())) {
      return;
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
    } else if (selector.excludes(naming.resource())) {
      excludedResources.add(series.resource());
    }
  }

  private static List<Labels> of(Shape shape) {
    return shape.metric.suffixes().stream()
        .flatMap(suffix -> shape.metric.labels(suffix, shape.boundaries).stream())
        .toList();
  }
}
