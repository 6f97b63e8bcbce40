package io.heliograph.tracestore.tree;

import com.carrotsearch.hppc.sorting.IndirectSort;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/** Sorts nodes stably by time, breaking ties by an unsigned number such as their ID. */
final class NodeOrder {

  private final int count;
  private final IntToLongFunction times;
  private final IntToLongFunction ties;

  private NodeOrder(int count, IntToLongFunction times, IntToLongFunction ties) {
    this.count = count;
    this.times = times;
    this.ties = ties;
  }

  /** Returns the node numbers from 0 to {@code count}, exclusive, in sorted order. */
  static int[] of(int count, IntToLongFunction times, IntToLongFunction ties) {
    return new NodeOrder(count, times, ties).sorted();
  }

  /**
   * Packs each relative time and node number into a long and sorts the longs, which is much faster
   * than a comparator. Falls back to a comparator in the rare case that the times do not fit.
   */
  private int[] sorted() {
    long minTime = Long.MAX_VALUE;
    long maxTime = Long.MIN_VALUE;
    for (int node = 0; node < count; node++) {
      long time = times.applyAsLong(node);
      minTime = Math.min(minTime, time);
      maxTime = Math.max(maxTime, time);
    }
    int nodeBits = Integer.SIZE - Integer.numberOfLeadingZeros(count);
    if (count > 0 && (maxTime - minTime) >>> (Long.SIZE - 1 - nodeBits) != 0) {
      return IndirectSort.mergesort(0, count, this::compare);
    }
    long[] keys = new long[count];
    for (int node = 0; node < count; node++) {
      keys[node] = (times.applyAsLong(node) - minTime) << nodeBits | node;
    }
    Arrays.sort(keys);
    int[] order = new int[count];
    int equal = 0;
    for (int i = 0; i < count; i++) {
      order[i] = (int) keys[i] & (1 << nodeBits) - 1;
      if (keys[i] >>> nodeBits != keys[equal] >>> nodeBits) {
        sortEqual(order, equal, i);
        equal = i;
      }
    }
    sortEqual(order, equal, count);
    return order;
  }

  private int compare(int left, int right) {
    int byTime = Long.compare(times.applyAsLong(left), times.applyAsLong(right));
    return byTime != 0 ? byTime : compareTies(left, right);
  }

  private int compareTies(int left, int right) {
    return Long.compareUnsigned(ties.applyAsLong(left), ties.applyAsLong(right));
  }

  /** Sorts nodes of the same time. */
  private void sortEqual(int[] order, int from, int to) {
    if (to - from > 1) {
      int[] nodes = Arrays.copyOfRange(order, from, to);
      int[] positions =
          IndirectSort.mergesort(
              0, nodes.length, (left, right) -> compareTies(nodes[left], nodes[right]));
      for (int i = 0; i < nodes.length; i++) {
        order[from + i] = nodes[positions[i]];
      }
    }
  }
}
