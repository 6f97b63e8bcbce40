package io.heliograph.metricstore.index;

import io.heliograph.storage.page.RowSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the series of an index that a condition's required parts do not exclude. A sorted
 * index is binary-searched to skip other metrics and, usually, other resources. Confined to one
 * thread.
 */
final class CandidateSeries {

  /** The cost of a binary search, in series scanned. */
  private static final int SEARCH_COST = 32;

  private final SeriesIndex index;
  private final @Nullable RowSet metrics;
  private final @Nullable RowSet resources;
  private final @Nullable RowSet scopes;
  private final @Nullable RowSet attributes;
  private final int resourceCount;

  CandidateSeries(SeriesIndex index, SeriesCondition condition) {
    this.index = index;
    this.metrics = condition.necessary(PartKind.METRIC);
    this.resources = condition.necessary(PartKind.RESOURCE);
    this.scopes = condition.necessary(PartKind.SCOPE);
    this.attributes = condition.necessary(PartKind.ATTRIBUTES);
    this.resourceCount = resources == null ? 0 : resources.count();
  }

  /** Visits the series in ascending order of number. */
  void forEach(IntConsumer visitor) {
    boolean isNarrow = metrics != null || resources != null;
    if (!isNarrow || !index.isSorted()) {
      scan(0, index.seriesCount(), visitor);
      return;
    }
    int metricCount = index.partCount(PartKind.METRIC);
    int from = 0;
    for (int metric = nextMetric(0); metric >= 0; metric = nextMetric(metric + 1)) {
      from = firstFrom(PartKind.METRIC, metric, from, index.seriesCount());
      int to =
          metric + 1 == metricCount
              ? index.seriesCount()
              : firstFrom(PartKind.METRIC, metric + 1, from, index.seriesCount());
      scanMetric(from, to, visitor);
      from = to;
    }
  }

  private int nextMetric(int from) {
    RowSet wanted = metrics;
    return wanted != null ? wanted.next(from) : from < index.partCount(PartKind.METRIC) ? from : -1;
  }

  /** Visits the series {@code [from, to)} of one metric, which are sorted by resource. */
  private void scanMetric(int from, int to, IntConsumer visitor) {
    RowSet wanted = resources;
    if (wanted == null || (long) resourceCount * SEARCH_COST >= to - from) {
      scan(from, to, visitor);
      return;
    }
    int at = from;
    for (int resource = wanted.next(0); resource >= 0; resource = wanted.next(resource + 1)) {
      int begin = firstFrom(PartKind.RESOURCE, resource, at, to);
      at = begin;
      while (at < to && index.ordinal(PartKind.RESOURCE, at) == resource) {
        at++;
      }
      scan(begin, at, visitor);
    }
  }

  private void scan(int from, int to, IntConsumer visitor) {
    for (int series = from; series < to; series++) {
      if (index.isDefined(series)
          && has(metrics, PartKind.METRIC, series)
          && has(attributes, PartKind.ATTRIBUTES, series)
          && has(resources, PartKind.RESOURCE, series)
          && has(scopes, PartKind.SCOPE, series)) {
        visitor.accept(series);
      }
    }
  }

  private boolean has(@Nullable RowSet wanted, PartKind kind, int series) {
    return wanted == null || wanted.contains(index.ordinal(kind, series));
  }

  /** The first series in {@code [from, to)} with at least this part ordinal, or {@code to}. */
  private int firstFrom(PartKind kind, int ordinal, int from, int to) {
    int low = from;
    int high = to;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (index.ordinal(kind, middle) < ordinal) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
