package io.heliograph.tracestore.search;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage;

/** Narrows the spans that a join counts, among those that start in its range. Thread-safe. */
interface CountedSpans {

  /** Counts all of them. */
  CountedSpans IN_RANGE = new CountedSpans() {};

  /** Counts those that this shard stores. */
  CountedSpans OWN =
      new CountedSpans() {
        @Override
        public boolean isOwnSpansOnly() {
          return true;
        }
      };

  /** Whether a page can have a counted span. */
  default boolean canBeIn(PageSummary page) {
    return true;
  }

  /** Returns the counted spans among the given ones; may be the argument. */
  default RowSet among(SpanPage page, RowSet inRange) {
    return inRange;
  }

  /** See {@link SplitTraces#isOwnSpansOnly()}. */
  default boolean isOwnSpansOnly() {
    return false;
  }
}
