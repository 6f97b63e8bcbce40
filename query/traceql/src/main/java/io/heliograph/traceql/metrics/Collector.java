package io.heliograph.traceql.metrics;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.TableView;
import java.util.List;
import java.util.stream.Stream;

/** Collects the spans of tables for the series of one function. Confined to one thread. */
interface Collector {

  /** Makes collectors for a query. Immutable. */
  interface Maker {

    Collector make(Memory memory);

    /** Whether its collectors support {@link Collector#addTotals}. */
    default boolean takesTotals() {
      return false;
    }
  }

  /**
   * Adds what the function makes of a table.
   *
   * @param inRange the spans that may count; others may still say which of them do
   */
  void add(TableView table, RowSet inRange);

  /** Adds the spans of a table, which all start in one step, from their totals. */
  default void addTotals(int step, List<SpanTotal> totals) {
    throw new UnsupportedOperationException("this function needs the spans");
  }

  /** Adds what another collector of the same maker has, which is not to be used any more. */
  void merge(Collector other);

  /** The series so far, in no order. They are made one by one, and their memory is not reserved. */
  Stream<Series> series();
}
