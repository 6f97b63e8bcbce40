package io.heliograph.metricstore.read;

import com.google.common.primitives.Ints;
import io.heliograph.metricstore.index.CountingSort;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Sorts series as {@link SeriesParts#ORDER} does. Comparing the bytes of a million series would
 * mostly wait for memory. Metrics, resources and scopes are few, so they are ranked once, and
 * attributes are compared only among the series that agree in those three.
 */
final class SeriesOrder {

  private static final int ATTRIBUTES = PartKind.ATTRIBUTES.index();

  private SeriesOrder() {}

  /**
   * Returns the position of each series in the order.
   *
   * @param parts by kind and number
   * @param columns the numbers of each series' parts, by kind
   */
  static int[] positions(byte[][][] parts, int[][] columns, int size, SearchBudget budget) {
    int[] order = identity(size);
    for (int kind = ATTRIBUTES - 1; kind >= 0; kind--) {
      if (parts[kind].length > 1) {
        int[] ranks = ranks(parts[kind]);
        int[] column = columns[kind];
        order = CountingSort.sort(order, series -> ranks[column[series]], ranks.length);
        budget.checkTime();
      }
    }
    IntFunction<byte[]> attributes = series -> parts[ATTRIBUTES][columns[ATTRIBUTES][series]];
    for (int from = 0, to = 1; to <= size; to++) {
      if (to == size || !haveSameOrigin(columns, order[from], order[to])) {
        sort(order, from, to, attributes);
        from = to;
      }
    }
    return inverse(order);
  }

  private static boolean haveSameOrigin(int[][] columns, int one, int other) {
    for (int kind = 0; kind < ATTRIBUTES; kind++) {
      if (columns[kind][one] != columns[kind][other]) {
        return false;
      }
    }
    return true;
  }

  private static int[] ranks(byte[][] parts) {
    int[] order = identity(parts.length);
    sort(order, 0, order.length, number -> parts[number]);
    return inverse(order);
  }

  private static void sort(int[] numbers, int from, int to, IntFunction<byte[]> bytes) {
    if (to - from > 1) {
      Ints.asList(numbers)
          .subList(from, to)
          .sort((a, b) -> Arrays.compareUnsigned(bytes.apply(a), bytes.apply(b)));
    }
  }

  private static int[] identity(int size) {
    return IntStream.range(0, size).toArray();
  }

  private static int[] inverse(int[] order) {
    int[] positions = new int[order.length];
    for (int position = 0; position < order.length; position++) {
      positions[order[position]] = position;
    }
    return positions;
  }
}
