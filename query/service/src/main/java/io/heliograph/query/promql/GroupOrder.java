package io.heliograph.query.promql;

import com.google.common.primitives.Ints;
import io.heliograph.metricstore.index.CountingSort;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.LongMap;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * Divides series into groups with equal label hashes, in the order of each group's first series.
 * Sums are rounded in this order. Immutable.
 */
final class GroupOrder {

  /** The memory of a series in the result. */
  private static final int SERIES_BYTES = 8;

  private static final int WORKING_SERIES_BYTES = 48;

  private final LabeledSeries series;

  /** The positions of the series, group by group. */
  private final int[] positions;

  /** The start of each group in {@link #positions}, and the end of the last one. */
  private final int[] starts;

  private int size;

  /**
   * @param order the positions of all series
   */
  GroupOrder(LabeledSeries series, int[] order, SearchBudget memory) {
    memory.reserve((long) (SERIES_BYTES + WORKING_SERIES_BYTES) * order.length);
    this.series = series;
    int[] groups = groupNumbers(order);
    positions = CountingSort.sort(order, position -> groups[position], order.length);
    starts = new int[order.length + 1];
    for (int from = 0, to = 1; to <= order.length; to++) {
      if (to == order.length || groups[positions[to]] != groups[positions[from]]) {
        add(from, to);
        from = to;
      }
    }
    memory.release((long) WORKING_SERIES_BYTES * order.length);
  }

  /** Numbers each series with the index of the first one in {@code order} that has its hash. */
  private int[] groupNumbers(int[] order) {
    long[] nameHashes = nameHashes();
    LongMap firstOfHash = new LongMap(order.length);
    int[] groups = new int[order.length];
    for (int i = 0; i < order.length; i++) {
      int metric = series.selection().partNumber(PartKind.METRIC, order[i]);
      int first = firstOfHash.putIfAbsent(series.hashes()[order[i]] + nameHashes[metric], i);
      groups[order[i]] = first == LongMap.ABSENT ? i : first;
    }
    return groups;
  }

  /**
   * Groups interleave metrics, but blocks store them one after another. If the order has no effect,
   * a hash of the name keeps each gauge or sum apart, unless a histogram has a part of that name.
   */
  private long[] nameHashes() {
    Set<String> partNames = new HashSet<>();
    series.metrics().stream()
        .filter(metric -> !metric.isOfNumbers())
        .forEach(metric -> partNames.addAll(metric.names().values()));
    boolean isUnordered = series.request().kept().isUnordered();
    return series.metrics().stream()
        .mapToLong(metric ->
            isUnordered && metric.isOfNumbers() && !partNames.contains(metric.name(""))
                ? LabelHash.ofName(metric.name(""))
                : 0)
        .toArray();
  }

  /** Gauges and sums with different names are never merged, so each gets its own group. */
  private void add(int from, int to) {
    if (to - from > 1 && areNumbersWithDifferentNames(from, to)) {
      Ints.asList(positions)
          .subList(from, to)
          .sort(Comparator.comparing(position -> series.metric(position).name("")));
      for (int end = from + 1; end < to; end++) {
        starts[++size] = end;
      }
    }
    starts[++size] = to;
  }

  private boolean areNumbersWithDifferentNames(int from, int to) {
    Set<String> names = new HashSet<>();
    for (int i = from; i < to; i++) {
      MetricMatch metric = series.metric(positions[i]);
      if (!metric.isOfNumbers() || !names.add(metric.name(""))) {
        return false;
      }
    }
    return true;
  }

  /** The number of groups. */
  int size() {
    return size;
  }

  int memberCount(int group) {
    return starts[group + 1] - starts[group];
  }

  /** The position of a group's first series. */
  int first(int group) {
    return positions[starts[group]];
  }

  /** The positions of a group's series. */
  int[] members(int group) {
    return Arrays.copyOfRange(positions, starts[group], starts[group + 1]);
  }

  /** The positions of all series, group by group. The array must not be modified. */
  int[] all() {
    return positions;
  }
}
