package io.heliograph.tracestore.search;

import io.heliograph.tracestore.tree.SpanParents;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Counts a trace's orphans: spans with a parent ID that {@link SpanParents} cannot resolve. Uses
 * little memory per span, because a trace may have millions. Confined to one thread.
 */
final class OrphanCounter {

  /** Maximum memory per span in bytes, covering array growth and the sorted copies. */
  static final long SPAN_BYTES = 2 * (2L * Long.BYTES + 1) + 2L * Long.BYTES;

  private static final int INITIAL = 16;

  private long[] spanIds = new long[INITIAL];
  private long[] parentSpanIds = new long[INITIAL];
  private byte[] kinds = new byte[INITIAL];
  private int size;

  /**
   * Adds a span.
   *
   * @param parentSpanId 0 if the span has no parent
   * @param kind the OTLP span kind number
   */
  void add(long spanId, long parentSpanId, int kind) {
    if (size == spanIds.length) {
      spanIds = Arrays.copyOf(spanIds, 2 * size);
      parentSpanIds = Arrays.copyOf(parentSpanIds, 2 * size);
      kinds = Arrays.copyOf(kinds, 2 * size);
    }
    spanIds[size] = spanId;
    parentSpanIds[size] = parentSpanId;
    kinds[size] = (byte) kind;
    size++;
  }

  /** Returns the number of orphans. Call after adding all spans. */
  int count() {
    long[] known = Arrays.copyOf(spanIds, size);
    Arrays.sort(known);
    int[] orphans =
        IntStream.range(0, size).filter(span -> hasMissingParent(span, known)).toArray();
    if (orphans.length == 0) {
      return 0;
    }
    long[] callers = sortedIds(span -> kinds[span] == SpanParents.CLIENT);
    return (int) Arrays.stream(orphans).filter(span -> !isSharedServerSpan(span, callers)).count();
  }

  private long[] sortedIds(IntPredicate condition) {
    return IntStream.range(0, size)
        .filter(condition)
        .mapToLong(span -> spanIds[span])
        .sorted()
        .toArray();
  }

  private boolean hasMissingParent(int span, long[] known) {
    return parentSpanIds[span] != 0 && Arrays.binarySearch(known, parentSpanIds[span]) < 0;
  }

  /** Whether this is a server span that shares its ID with the calling client span. */
  private boolean isSharedServerSpan(int span, long[] callers) {
    return kinds[span] == SpanParents.SERVER && Arrays.binarySearch(callers, spanIds[span]) >= 0;
  }
}
