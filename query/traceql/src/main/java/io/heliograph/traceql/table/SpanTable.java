package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.ColumnResolver;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * Spans of many traces as columns, one row each; the spans of a trace are neighbours. Confined to
 * the thread that evaluates.
 *
 * <p>{@link #resolve} knows attributes at all levels and these intrinsic fields: {@code name},
 * {@code kind} and {@code status} (OTLP's numbers), {@code status_message}, {@code duration}
 * (nanoseconds), {@code service}, {@code trace_id}, {@code span_id}, {@code parent_span_id}
 * (bytes), {@code event_name}, {@code event_time} (nanoseconds since the span's start), {@code
 * link_trace_id}, {@code link_span_id} (bytes), {@code scope_name}, {@code scope_version}. A text
 * that was not sent is no value, except for names of spans.
 */
public interface SpanTable extends ColumnResolver {

  /**
   * The spans that count. Others are there because their page has them: a client's retry of the
   * same span, or what arrived after the query had begun.
   */
  RowSet visible();

  int traceCount();

  /**
   * The first row of a trace.
   *
   * @param trace 0 to {@link #traceCount()}, which gives the number of rows
   */
  int firstRow(int trace);

  /** The trace that has a row. */
  default int traceOf(int row) {
    int low = 0;
    int high = traceCount() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (firstRow(middle) <= row) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** 16 bytes. */
  Bytes traceId(int trace);

  /** 8 bytes, the first one highest. */
  long spanId(int row);

  /**
   * The row of each span's parent; negative where the span has none, and where it hasn't arrived.
   * The parent of a visible span is visible. Only known where {@link #isWhole}. To be read only.
   */
  int[] parents();

  /** Whether every span of these traces that has arrived is here. */
  boolean isWhole();

  /** The keys of all attributes at a level, in any order. */
  List<Bytes> attributeKeys(Level level);

  /** Unix nanoseconds. */
  LongColumn starts();

  /** A range in which all spans start: often enough to know their step without {@link #starts}. */
  TimeRange startRange();

  /** Nanoseconds; negative where the sender's clock stepped back. */
  LongColumn durations();
}
