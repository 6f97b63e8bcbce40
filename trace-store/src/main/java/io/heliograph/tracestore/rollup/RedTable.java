package io.heliograph.tracestore.rollup;

import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.PageSums;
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

  void add(PageSums page, RowSet rows, RedSink sink) {
    switch (this) {
      case SPANS -> page.addSpans(rows, sink);
      case CALLS -> page.addCalls(rows, sink);
    }
  }
}
