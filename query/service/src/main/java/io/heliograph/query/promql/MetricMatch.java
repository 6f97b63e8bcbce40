package io.heliograph.query.promql;

import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.promql.sample.SeriesPart;
import io.heliograph.syntax.GoNumbers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The parts of a metric that a selector matches.
 *
 * @param names the matched name of each part, by suffix; unmatched parts are absent
 */
record MetricMatch(Metric metric, Map<String, String> names) {

  MetricMatch {
    names = Map.copyOf(names);
  }

  /**
   * A part matches by its Prometheus name, or by the OTLP name plus the suffix. A metric that came
   * from Prometheus has a single part, with its original name.
   */
  static MetricMatch of(Metric metric, Predicate<String> names) {
    if (PrometheusOrigin.of(metric).isNamed()) {
      return new MetricMatch(
          metric, names.test(metric.name()) ? Map.of("", metric.name()) : Map.of());
    }
    String translated = translated(metric);
    Map<String, String> found = new TreeMap<>();
    for (String suffix : SeriesPart.suffixes(metric.type())) {
      if (names.test(translated + suffix)) {
        found.put(suffix, translated + suffix);
      } else if (names.test(metric.name() + suffix)) {
        found.put(suffix, metric.name() + suffix);
      }
    }
    return new MetricMatch(metric, found);
  }

  /** The names under which a selector can match parts of a metric. */
  static List<String> allNames(Metric metric) {
    return PrometheusOrigin.of(metric).isNamed()
        ? List.of(metric.name())
        : SeriesPart.suffixes(metric.type()).stream()
            .flatMap(suffix -> Stream.of(translated(metric) + suffix, metric.name() + suffix))
            .toList();
  }

  private static String translated(Metric metric) {
    return MetricNames.of(
        metric.name(), metric.unit(), metric.monotonic(), metric.type() == MetricType.GAUGE);
  }

  boolean isWanted() {
    return !names.isEmpty();
  }

  Set<String> suffixes() {
    return names.keySet();
  }

  /** Whether each point is one number. */
  boolean isOfNumbers() {
    return hasNumbers(metric);
  }

  static boolean hasNumbers(Metric metric) {
    return metric.type() == MetricType.GAUGE || metric.type() == MetricType.SUM;
  }

  /** The name under which a part matched. */
  String name(String suffix) {
    return names.getOrDefault(suffix, "");
  }

  /** The label by which the parts of a suffix differ: le, quantile, or none. */
  String boundaryLabel() {
    for (String suffix : suffixes()) {
      String label = SeriesPart.label(metric.type(), suffix);
      if (!label.isEmpty()) {
        return label;
      }
    }
    return "";
  }

  /**
   * The labels that the parts with a suffix add to the OTLP series' labels.
   *
   * @param boundaries bucket bounds or quantiles; ignored for parts that have neither
   */
  List<Labels> labels(String suffix, Collection<Double> boundaries) {
    Labels named = Labels.EMPTY.with(Labels.METRIC_NAME, name(suffix));
    String label = SeriesPart.label(metric.type(), suffix);
    return label.isEmpty()
        ? List.of(named)
        : boundaries.stream().map(one -> named.with(label, GoNumbers.plain(one))).toList();
  }
}
