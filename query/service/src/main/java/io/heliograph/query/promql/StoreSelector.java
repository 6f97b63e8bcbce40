package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A PromQL selector, translated for the metric store. Immutable. */
final class StoreSelector {

  static final Set<String> PART_LABELS = Set.of("le", "quantile");

  private final List<LabelMatcher> matchers;
  private final SeriesMatcher names;
  private final SeriesMatcher onSeries;
  private final SeriesMatcher onParts;
  private final Predicate<Metric> isEligible;

  StoreSelector(List<LabelMatcher> matchers) {
    this(matchers, _ -> true);
  }

  private StoreSelector(List<LabelMatcher> matchers, Predicate<Metric> isEligible) {
    this.isEligible = isEligible;
    this.matchers = List.copyOf(matchers);
    Predicate<LabelMatcher> isOnName = matcher -> matcher.name().equals(Labels.METRIC_NAME);
    Predicate<LabelMatcher> isOnPart = matcher -> PART_LABELS.contains(matcher.name());
    names = matcher(matchers, isOnName);
    onParts = matcher(matchers, isOnPart);
    onSeries = matcher(matchers, isOnName.or(isOnPart).negate());
  }

  /** The same selector for some of the stored metrics. */
  StoreSelector only(Predicate<Metric> metrics) {
    return new StoreSelector(matchers, isEligible.and(metrics));
  }

  private static SeriesMatcher matcher(
      List<LabelMatcher> matchers, Predicate<LabelMatcher> wanted) {
    return new SeriesMatcher(matchers.stream().filter(wanted).toList());
  }

  /**
   * Selects exactly the OTLP series whose samples match. The matchers {@link #onParts} remain to be
   * applied to histograms and summaries.
   */
  IndexSelection series() {
    return new IndexSelection(matchers, this::hasSamples);
  }

  private boolean hasSamples(Metric metric) {
    return isEligible.test(metric) && PrometheusOrigin.of(metric).hasSamples();
  }

  /** As {@link #series()}, and also the series that only carry exemplars. */
  SeriesSelector seriesWithExemplars() {
    return new IndexSelection(matchers, isEligible);
  }

  /** Matchers on labels that have one value per OTLP series. */
  SeriesMatcher onSeries() {
    return onSeries;
  }

  /** Matchers on le and quantile, which distinguish the parts of a histogram or summary. */
  SeriesMatcher onParts() {
    return onParts;
  }

  /** The requested parts of a metric's samples. */
  MetricMatch match(Metric metric) {
    return hasSamples(metric)
        ? MetricMatch.of(metric, this::matchesName)
        : new MetricMatch(metric, Map.of());
  }

  /** Adds warnings to a scan if series limits have affected the selected metrics. */
  void warnOfLimits(SeriesScan scan) {
    scan.warnOfLimits(metric -> match(metric).isWanted());
  }

  /** The requested parts of the series that a metric's exemplars belong to. */
  MetricMatch matchExemplars(Metric metric) {
    return MetricMatch.of(metric, this::matchesName);
  }

  boolean wantsTargetInfo() {
    return matchesName(TargetInfo.NAME);
  }

  boolean matchesName(String name) {
    return names.matches(Labels.of(Labels.METRIC_NAME, name));
  }

  /** False only if the selector lists its metric names, and none can be a span metric. */
  boolean mayMatchSpanMetrics() {
    return nameMatchers().stream()
        .flatMap(matcher -> matcher.texts().stream())
        .allMatch(
            texts -> texts.stream().anyMatch(name -> name.startsWith(SpanShares.NAME_PREFIX)));
  }

  /** The OTLP names of the metrics that match by name, and that the scan's indexes have. */
  List<String> metricNames(SeriesScan scan) {
    Set<String> found = new TreeSet<>();
    MetricMatcher matcher = series().metrics();
    IndexLabels.forEach(
        scan,
        (_, labels) -> {
          MetricMatcher.InIndex metrics = matcher.in(labels);
          metrics.forEach(ordinal -> {
            String name = metrics.get(ordinal).metric().name();
            if (!found.contains(name) && labels.index().hasPart(PartKind.METRIC, ordinal)) {
              found.add(name);
            }
          });
        });
    return List.copyOf(found);
  }

  List<LabelMatcher> matchers() {
    return matchers;
  }

  List<LabelMatcher> nameMatchers() {
    return matchers.stream().filter(matcher -> matcher.name().equals(Labels.METRIC_NAME)).toList();
  }

  /** Whether the selector names its metrics, rather than selecting by other labels alone. */
  boolean namesMetrics() {
    return !names.matches(Labels.EMPTY);
  }
}
