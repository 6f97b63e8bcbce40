package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.TableView;
import java.util.List;
import java.util.stream.Stream;

/** Collects the spans of tables for the series of one function. Confined to one thread. */
interface Collector {

  /** A factory for the collectors of a query. Immutable. */
  interface Factory {

    Collector make(MemoryTracker memory);

    /** Whether its collectors support {@link Collector#addTotals}. */
    default boolean takesTotals() {
      return false;
    }
  }

  /**
   * Aggregates the spans of a table.
   *
   * @param inRange the spans that may be aggregated; other spans may still affect which of them
   *     match
   * @return the spans whose sampling weights would affect the series
   */
  RowSet add(TableView table, RowSet inRange);

  /**
   * Whether a table whose spans all start in one step has to be read despite its totals.
   *
   * @param earliestUnixNanos no span of the table starts before it
   */
  default boolean needsSpans(int step, long earliestUnixNanos, List<SpanTotal> totals) {
    return true;
  }

  /** Adds the spans of a table, which all start in one step, from their totals. */
  default void addTotals(int step, List<SpanTotal> totals) {
    throw new UnsupportedOperationException(
        "this function needs individual spans and cannot use pre-aggregated totals");
  }

  /** Merges another collector from the same factory. The other one must not be used afterwards. */
  void merge(Collector other);

  /** For a sample: the matching traces, once for each series and step that they are in. */
  default long matchedUnits() {
    return Long.MAX_VALUE;
  }

  /** Writes the partial result. */
  void encode(ByteOutput out);

  /** Merges the output of {@link #encode} of a collector for the same function and steps. */
  void merge(ByteInput in);

  /** Returns the series so far, unordered. They are built lazily and reserve no memory. */
  Stream<SpanMetricSeries> series();
}
