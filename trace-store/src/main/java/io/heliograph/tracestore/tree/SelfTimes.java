package io.heliograph.tracestore.tree;

import java.util.function.IntToLongFunction;

/** Computes the self time of spans: their duration, excluding time with a running child. */
public final class SelfTimes {

  private SelfTimes() {}

  /**
   * Subtracts the time covered by children from each span's duration.
   *
   * @param order all spans, with siblings sorted by start
   * @param parents each span's parent, negative if none; a span that is its own parent counts as a
   *     root
   * @param ends each span's end, not before its start
   * @return each span's self time in nanoseconds
   */
  public static long[] of(
      int[] order, int[] parents, IntToLongFunction starts, IntToLongFunction ends) {
    long[] selfTimes = new long[parents.length];
    long[] coveredTo = new long[parents.length];
    for (int span = 0; span < parents.length; span++) {
      coveredTo[span] = starts.applyAsLong(span);
      selfTimes[span] = ends.applyAsLong(span) - coveredTo[span];
    }
    for (int child : order) {
      int parent = parents[child];
      if (parent >= 0 && parent != child) {
        long from = Math.max(starts.applyAsLong(child), coveredTo[parent]);
        long to = Math.min(ends.applyAsLong(child), ends.applyAsLong(parent));
        if (to > from) {
          selfTimes[parent] -= to - from;
          coveredTo[parent] = to;
        }
      }
    }
    return selfTimes;
  }
}
