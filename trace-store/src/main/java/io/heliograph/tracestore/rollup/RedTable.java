package io.heliograph.tracestore.rollup;

import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.ServicePage;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;

/** The two aggregations of spans. */
public enum RedTable {
  /** Spans, grouped by {@link RedKey.Spans}. */
  SPANS,
  /** Calls, grouped by {@link RedKey.Calls}. */
  CALLS;

  /** The position of the table in a slice. */
  int index() {
    return this == SPANS ? 0 : 1;
  }

  static RedTable of(RedKey key) {
    return key instanceof RedKey.Spans ? SPANS : CALLS;
  }

  /** Counts some spans of a page, or the calls that they measure. */
  void add(ServicePage page, RowSet rows, RedSink sink) {
    (this == SPANS ? page.operations(rows) : page.calls()).addTo(sink, rows);
  }
}
