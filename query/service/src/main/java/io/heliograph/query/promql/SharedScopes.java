package io.heliograph.query.promql;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the metric names that several instrumentation scopes send. Only these can collide within a
 * resource, so a list of all label names need not visit the other metrics' series.
 */
final class SharedScopes {

  private SharedScopes() {}

  /** Restricts a selector to such metrics; empty if there are none. */
  static Optional<StoreSelector> restrict(
      StoreSelector selector, MetricMatcher matcher, SeriesScan scan) {
    SetMultimap<Map<String, String>, OtlpBytes> scopes = HashMultimap.create();
    IndexLabels.forEach(scan, (_, labels) -> addScopes(labels.index(), matcher.in(labels), scopes));
    return scopes.size() == scopes.keySet().size()
        ? Optional.empty()
        : Optional.of(
            selector.only(metric -> scopes.get(selector.match(metric).names()).size() > 1));
  }

  /**
   * The largest scope often has almost all series. So only the others are visited, and a metric
   * with further series is assumed to have the largest one too.
   */
  private static void addScopes(
      SeriesIndex index,
      MetricMatcher.InIndex metrics,
      SetMultimap<Map<String, String>, OtlpBytes> scopes) {
    List<Integer> bySize =
        IntStream.range(0, index.partCount(PartKind.SCOPE))
            .filter(scope -> index.seriesCount(PartKind.SCOPE, scope) > 0)
            .boxed()
            .sorted(Comparator.comparingInt(scope -> index.seriesCount(PartKind.SCOPE, scope)))
            .toList();
    int[] visited = new int[index.partCount(PartKind.METRIC)];
    for (int scope : bySize) {
      IntStream ofScope =
          scope == bySize.getLast()
              ? IntStream.range(0, visited.length)
                  .filter(metric -> visited[metric] < index.seriesCount(PartKind.METRIC, metric))
              : metricsOf(index, scope, visited);
      OtlpBytes part = new OtlpBytes(index.part(PartKind.SCOPE, scope));
      ofScope
          .mapToObj(metrics::get)
          .filter(MetricMatch::isWanted)
          .forEach(metric -> scopes.put(metric.names(), part));
    }
  }

  /**
   * @param visited counts the series of each metric
   */
  private static IntStream metricsOf(SeriesIndex index, int scope, int[] visited) {
    BitSet metrics = new BitSet();
    var _ =
        index.anySeries(
            PartKind.SCOPE,
            scope,
            series -> {
              int metric = index.ordinal(PartKind.METRIC, series);
              visited[metric]++;
              metrics.set(metric);
              return false;
            });
    return metrics.stream();
  }
}
