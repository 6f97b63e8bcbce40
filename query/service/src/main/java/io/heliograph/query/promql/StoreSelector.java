package io.heliograph.query.promql;

import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** A PromQL selector, translated for the metric store. Immutable. */
final class StoreSelector {

  static final Set<String> PART_LABELS = Set.of("le", "quantile");

  private final List<LabelMatcher> matchers;
  private final SeriesMatcher names;
  private final SeriesMatcher onSeries;
  private final SeriesMatcher onParts;
  private final SeriesMatcher onJob;
  private final List<Filter> ofTarget;

  StoreSelector(List<LabelMatcher> matchers) {
    this.matchers = List.copyOf(matchers);
    Predicate<LabelMatcher> isOnName = matcher -> matcher.name().equals(Labels.METRIC_NAME);
    Predicate<LabelMatcher> isOnPart = matcher -> PART_LABELS.contains(matcher.name());
    names = matcher(matchers, isOnName);
    onParts = matcher(matchers, isOnPart);
    onSeries = matcher(matchers, isOnName.or(isOnPart).negate());
    onJob = matcher(matchers, matcher -> matcher.name().equals("job"));
    ofTarget =
        matchers.stream()
            .filter(matcher -> matcher.kind() == LabelMatcher.Kind.EQUAL)
            .filter(matcher -> !matcher.value().isEmpty())
            .flatMap(matcher -> ofTarget(matcher).stream())
            .toList();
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
    return new IndexSelection(matchers, metric -> PrometheusOrigin.of(metric).hasSamples());
  }

  /** As {@link #series()}, and also the series that only carry exemplars. */
  SeriesSelector seriesWithExemplars() {
    return new IndexSelection(matchers, _ -> true);
  }

  /** Matchers on labels that have one value per OTLP series. */
  SeriesMatcher onSeries() {
    return onSeries;
  }

  /** Whether a resource's job rules out its series. If it has none, their attributes decide. */
  boolean excludes(ResourceNaming resource) {
    return !resource.target().get("job").isEmpty() && !onJob.matches(resource.target());
  }

  /** Matchers on le and quantile, which distinguish the parts of a histogram or summary. */
  SeriesMatcher onParts() {
    return onParts;
  }

  /** The requested parts of a metric's samples. */
  MetricMatch match(Metric metric) {
    return PrometheusOrigin.of(metric).hasSamples()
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
    return matchers.stream()
        .filter(matcher -> matcher.name().equals(Labels.METRIC_NAME))
        .flatMap(matcher -> matcher.texts().stream())
        .allMatch(
            texts -> texts.stream().anyMatch(name -> name.startsWith(SpanShares.NAME_PREFIX)));
  }

  /** An index filter that matches all series of the selected targets, and possibly others. */
  Filter ofTargets() {
    return ofTarget.isEmpty() ? Filter.ALL : new Filter.And(ofTarget);
  }

  /** An index filter that matches all selected series, and possibly a few others. */
  Filter filter(List<Metric> metrics) {
    return ofNames(wanted(metrics));
  }

  List<LabelMatcher> matchers() {
    return matchers;
  }

  /** Whether the selector names its metrics, rather than selecting by other labels alone. */
  boolean namesMetrics() {
    return !names.matches(Labels.EMPTY);
  }

  /** The OTLP names of the metrics that match by name. */
  List<String> wanted(List<Metric> metrics) {
    return metrics.stream()
        .filter(metric -> match(metric).isWanted())
        .map(Metric::name)
        .distinct()
        .toList();
  }

  /** As {@link #filter}, given the names of the metrics that match. */
  Filter ofNames(List<String> metricNames) {
    List<Value> wanted = metricNames.stream().map(Value::of).toList();
    if (wanted.isEmpty()) {
      return Filter.NONE;
    }
    List<Filter> parts = new ArrayList<>(ofTarget);
    parts.addFirst(new Filter.In(Field.intrinsic("name"), wanted));
    return new Filter.And(parts);
  }

  /** Filters for the resources that may have the requested job or instance. */
  private static List<Filter> ofTarget(LabelMatcher matcher) {
    return switch (matcher.name()) {
      case "job" -> {
        List<Value> services = new ArrayList<>();
        services.add(Value.of(matcher.value()));
        for (int slash = matcher.value().indexOf('/');
            slash >= 0;
            slash = matcher.value().indexOf('/', slash + 1)) {
          services.add(Value.of(matcher.value().substring(slash + 1)));
        }
        yield List.of(matchesOrHasLabelAttribute("service.name", services, "job"));
      }
      case "instance" ->
          List.of(
              matchesOrHasLabelAttribute(
                  "service.instance.id", List.of(Value.of(matcher.value())), "instance"));
      default -> List.of();
    };
  }

  /** Matches the identifying attribute, or an attribute that has the label's own name. */
  private static Filter matchesOrHasLabelAttribute(
      String identifying, List<Value> values, String labelName) {
    return Filter.or(
        new Filter.In(Field.attribute(Level.RESOURCE, identifying), values),
        Filter.exists(Field.anyAttribute(labelName)));
  }
}
