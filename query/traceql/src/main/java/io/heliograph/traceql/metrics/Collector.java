package io.heliograph.traceql.metrics;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.TableView;
import java.util.List;

/** Collects the spans of tables for the series of one function. Confined to one thread. */
interface Collector {

  /** Makes collectors for a query. Immutable. */
  interface Maker {
    Collector make(Memory memory);
  }

  /**
   * Adds what the function makes of a table.
   *
   * @param inRange the spans that may count; others may still say which of them do
   */
  void add(TableView table, RowSet inRange);

  /** Adds what another collector of the same maker has, which is not to be used any more. */
  void merge(Collector other);

  /** The series so far, in the order of their labels. */
  List<Series> series();
}
