package io.heliograph.tracestore.tree;

import static com.google.common.base.Preconditions.checkPositionIndex;
import static java.util.Objects.checkIndex;

import java.util.function.IntPredicate;

/**
 * The spans of one trace as columns, unordered and without details. The table's creator adds rows
 * and writes their values into the columns. Span IDs need not be unique: different spans may share
 * one. Confined to the reading thread.
 */
public final class SpanTable {

  private final long[] spanIds;
  private final long[] parentSpanIds;
  private final long[] starts;
  private final long[] durations;
  private final int[] names;
  private final int[] services;
  private final short[] flags;
  private int size;

  /**
   * Creates an empty table.
   *
   * @param capacity maximum number of rows
   */
  public SpanTable(int capacity) {
    spanIds = new long[capacity];
    parentSpanIds = new long[capacity];
    starts = new long[capacity];
    durations = new long[capacity];
    names = new int[capacity];
    services = new int[capacity];
    flags = new short[capacity];
  }

  /** Bytes per row. */
  public static int rowBytes() {
    return 4 * Long.BYTES + 2 * Integer.BYTES + Short.BYTES;
  }

  /** Appends rows for the caller to fill in, and returns the first one. */
  public int add(int rows) {
    int first = size;
    size = checkPositionIndex(first + rows, spanIds.length);
    return first;
  }

  /** Removes the rows from {@code first} on for which {@code isKept} is false. */
  public void retain(int first, IntPredicate isKept) {
    int kept = first;
    for (int row = first; row < size; row++) {
      if (isKept.test(row)) {
        spanIds[kept] = spanIds[row];
        parentSpanIds[kept] = parentSpanIds[row];
        starts[kept] = starts[row];
        durations[kept] = durations[row];
        names[kept] = names[row];
        services[kept] = services[row];
        flags[kept] = flags[row];
        kept++;
      }
    }
    size = kept;
  }

  /** A column to be written. */
  public long[] spanIds() {
    return spanIds;
  }

  /** A column to be written: 0 where there is no parent. */
  public long[] parentSpanIds() {
    return parentSpanIds;
  }

  /** A column to be written: Unix nanoseconds. */
  public long[] starts() {
    return starts;
  }

  /** A column to be written: end minus start, negative if the client's clock stepped back. */
  public long[] durations() {
    return durations;
  }

  /** A column to be written: indexes into the operation names. */
  public int[] names() {
    return names;
  }

  /** A column to be written: indexes into the service names. */
  public int[] services() {
    return services;
  }

  /** A column to be written: the {@link SpanFlags} that depend on the span alone. */
  public short[] flags() {
    return flags;
  }

  public int size() {
    return size;
  }

  /** Creates an empty index over the span IDs. */
  SpanIndex emptyIndex() {
    return new SpanIndex(spanIds, size);
  }

  /** Returns each span's parent row, or {@link SpanIndex#ABSENT} for roots and missing parents. */
  int[] parents(SpanIndex index) {
    return index.rowsOf(parentSpanIds, size);
  }

  /**
   * Adapts the spans for {@link SpanParents}.
   *
   * @param byStart the span numbers, sorted by start time
   */
  SpanParents.Spans family(int[] byStart) {
    return new SpanParents.Spans() {
      @Override
      public int size() {
        return size;
      }

      @Override
      public long spanId(int span) {
        return spanIds[span];
      }

      @Override
      public long parentSpanId(int span) {
        return parentSpanIds[span];
      }

      @Override
      public int kind(int span) {
        return SpanFlags.kind(flags[span]);
      }

      @Override
      public int service(int span) {
        return services[span];
      }

      @Override
      public int byStart(int position) {
        return byStart[position];
      }
    };
  }

  long spanId(int span) {
    return spanIds[checkIndex(span, size)];
  }

  long parentSpanId(int span) {
    return parentSpanIds[checkIndex(span, size)];
  }

  long start(int span) {
    return starts[checkIndex(span, size)];
  }

  /** The duration, or 0 where it is negative. */
  long duration(int span) {
    return Math.max(0, durations[checkIndex(span, size)]);
  }

  /** Returns start plus duration, saturating on overflow. */
  long end(int span) {
    long end = start(span) + duration(span);
    return end < start(span) ? Long.MAX_VALUE : end;
  }

  int name(int span) {
    return names[checkIndex(span, size)];
  }

  int service(int span) {
    return services[checkIndex(span, size)];
  }

  int flags(int span) {
    return flags[checkIndex(span, size)];
  }
}
