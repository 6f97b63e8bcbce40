package io.heliograph.tracestore.search;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.tracestore.tree.CriticalPath;
import io.heliograph.tracestore.tree.SelfTimes;
import io.heliograph.tracestore.tree.SpanFlags;
import io.heliograph.tracestore.tree.SpanParents;
import io.heliograph.tracestore.tree.SpanTable;
import io.heliograph.tracestore.tree.TraceTree;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The spans of a trace, with the fields needed to compute self times and the critical path.
 * Duplicate spans are kept. Confined to one thread.
 */
final class TimedSpans implements SpanParents.Spans {

  /** Maximum memory per span, in bytes. */
  static final long SPAN_BYTES = 6L * Long.BYTES + 8L * Integer.BYTES + 4L * (Long.BYTES + 4);

  /** Additional memory per span for the critical path, which may add a placeholder for each. */
  static final long PATH_BYTES =
      SpanTable.rowBytes() + 2L * (TraceTree.spanBytes() + CriticalPath.ROW_BYTES);

  private static final int INITIAL = 16;

  private long[] spanIds = new long[INITIAL];
  private long[] parentSpanIds = new long[INITIAL];
  private long[] starts = new long[INITIAL];
  private long[] ends = new long[INITIAL];
  private int[] kinds = new int[INITIAL];
  private int[] services = new int[INITIAL];
  private int size;
  private int[] order = new int[0];
  private int[] parents = new int[0];

  /**
   * Adds a span.
   *
   * @param end the end time; must not be before the start
   * @param service a number that identifies the service
   */
  void add(long spanId, long parentSpanId, long start, long end, int kind, int service) {
    if (size == spanIds.length) {
      grow(2 * size);
    }
    spanIds[size] = spanId;
    parentSpanIds[size] = parentSpanId;
    starts[size] = start;
    ends[size] = end;
    kinds[size] = kind;
    services[size] = service;
    size++;
  }

  private void grow(int capacity) {
    spanIds = Arrays.copyOf(spanIds, capacity);
    parentSpanIds = Arrays.copyOf(parentSpanIds, capacity);
    starts = Arrays.copyOf(starts, capacity);
    ends = Arrays.copyOf(ends, capacity);
    kinds = Arrays.copyOf(kinds, capacity);
    services = Arrays.copyOf(services, capacity);
  }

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
    return kinds[span];
  }

  @Override
  public int service(int span) {
    return services[span];
  }

  long start(int span) {
    return starts[span];
  }

  @Override
  public int byStart(int position) {
    return order()[position];
  }

  /** Sorts the spans independently of arrival order, so results do not depend on page layout. */
  private int[] order() {
    if (order.length < size) {
      order = IndirectSort.mergesort(0, size, this::compare);
    }
    return order;
  }

  private int compare(int left, int right) {
    int result = Long.compare(starts[left], starts[right]);
    result = result != 0 ? result : Long.compare(ends[right], ends[left]);
    result = result != 0 ? result : Long.compareUnsigned(spanIds[left], spanIds[right]);
    result = result != 0 ? result : Integer.compare(kinds[left], kinds[right]);
    return result != 0 ? result : Integer.compare(services[left], services[right]);
  }

  /** Returns each span's parent. Call after adding all spans. */
  private int[] parents() {
    if (parents.length < size) {
      parents = SpanParents.of(this);
    }
    return parents;
  }

  /**
   * Returns the self time of each span in nanoseconds. Children attach to the first of several
   * duplicate spans, whose self time is copied to the others.
   */
  long[] selfTimes() {
    int[] byStart = order();
    long[] selfTimes = SelfTimes.of(byStart, parents(), span -> starts[span], span -> ends[span]);
    for (int position = 1; position < size; position++) {
      if (compare(byStart[position - 1], byStart[position]) == 0) {
        selfTimes[byStart[position]] = selfTimes[byStart[position - 1]];
      }
    }
    return selfTimes;
  }

  /**
   * Returns each service's time on the critical path, in nanoseconds. Needs at least one span.
   *
   * @param names the names of the services, by number
   */
  long[] criticalPathByService(List<Bytes> names) {
    TraceTree tree = TraceTree.of(table(names));
    long[] nanos = new long[names.size()];
    CriticalPath.walk(
        tree,
        (row, from, to) -> {
          int node = tree.node(row);
          if (!tree.isPlaceholder(node)) {
            nanos[tree.service(node)] += to - from;
          }
        });
    return nanos;
  }

  /** The tree breaks ties by row, so the order of rows must not depend on arrival order. */
  private SpanTable table(List<Bytes> names) {
    Comparator<Integer> byContent =
        Comparator.<Integer>comparingLong(span -> -ends[span])
            .thenComparingInt(span -> kinds[span])
            .thenComparingLong(span -> parentSpanIds[span])
            .thenComparing(span -> names.get(services[span]));
    SpanTable table = new SpanTable(size);
    for (int span : IndirectSort.mergesort(0, size, byContent::compare)) {
      int row = table.add(1);
      table.spanIds()[row] = spanIds[span];
      table.parentSpanIds()[row] = parentSpanIds[span];
      table.starts()[row] = starts[span];
      table.durations()[row] = ends[span] - starts[span];
      table.services()[row] = services[span];
      table.flags()[row] = (short) SpanFlags.ofKind(kinds[span]);
    }
    return table;
  }
}
