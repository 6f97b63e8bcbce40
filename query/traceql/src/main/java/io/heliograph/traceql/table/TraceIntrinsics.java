package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.SpanStatus;
import java.util.Arrays;

/** Computes the fields of whole traces: duration, failure and root. */
record TraceIntrinsics(SpanColumnTable spans) {

  static final Field PARENT_ID = Field.intrinsic("parent_span_id");
  static final Field STATUS = Field.intrinsic("status");

  /** The number of each row's trace. */
  int[] traces() {
    int[] traces = new int[spans.rowCount()];
    for (int trace = 0; trace < spans.traceCount(); trace++) {
      Arrays.fill(traces, spans.firstRow(trace), spans.firstRow(trace + 1), trace);
    }
    return traces;
  }

  /**
   * From the first start to the last end of each trace, in nanoseconds. As in the trace store, no
   * span ends before its start.
   */
  long[] durations() {
    long[] durations = new long[spans.traceCount()];
    RowSet visible = spans.visible();
    LongColumn starts = spans.starts();
    LongColumn lengths = spans.durations();
    for (int trace = 0; trace < durations.length; trace++) {
      long start = Long.MAX_VALUE;
      long end = Long.MIN_VALUE;
      for (int row = visible.next(spans.firstRow(trace));
          row >= 0 && row < spans.firstRow(trace + 1);
          row = visible.next(row + 1)) {
        long spanStart = starts.at(row);
        start = Math.min(start, spanStart);
        end = Math.max(end, Math.max(spanStart, spanStart + lengths.at(row)));
      }
      durations[trace] = end - start;
    }
    return durations;
  }

  /** The traces that have a span with the status error. */
  RowSet failed() {
    RowSet failed = RowSet.none(spans.traceCount());
    int error = SpanStatus.ERROR.number();
    for (Values values : spans.resolve(STATUS)) {
      RowSet rows = values.rows().of(((Values.Longs) values).column().between(error, error));
      rows.and(spans.visible());
      Arrays.stream(rows.toArray()).map(spans::traceOf).forEach(failed::add);
    }
    return failed;
  }

  /**
   * Returns, for each row, the span that represents its trace: the earliest span without a parent
   * ID, or else the earliest span.
   */
  int[] roots() {
    int[] roots = new int[spans.rowCount()];
    RowSet visible = spans.visible();
    RowSet children = FieldSource.rows(spans.resolveForPresence(PARENT_ID), spans.rowCount());
    SpanOrder order = new SpanOrder(spans);
    for (int trace = 0; trace < spans.traceCount(); trace++) {
      int root = -1;
      for (int row = visible.next(spans.firstRow(trace));
          row >= 0 && row < spans.firstRow(trace + 1);
          row = visible.next(row + 1)) {
        root = root < 0 || isBefore(row, root, children, order) ? row : root;
      }
      Arrays.fill(roots, spans.firstRow(trace), spans.firstRow(trace + 1), root);
    }
    return roots;
  }

  private static boolean isBefore(int row, int other, RowSet children, SpanOrder order) {
    return children.contains(row) == children.contains(other)
        ? order.compare(row, other) < 0
        : children.contains(other);
  }
}
