package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;

/**
 * A walk over the spans that start in a range.
 *
 * @param filter what need not be shown: spans, or with {@link Extent#TRACES} traces, of which
 *     nothing matches. More may be shown
 */
public record SpanScan(TimeRange range, Filter filter, Extent extent) {

  /** How much of a trace is shown with a span. */
  public enum Extent {
    /** Each by itself, as it lies in its page. A request that was sent twice counts twice. */
    SPANS,
    /** With all other spans of their traces. */
    TRACES,

    /**
     * As {@link #TRACES}, for a caller that counts only root spans that match the filter. A trace
     * whose spans form one tree may be shown as its root alone, and left out if that does not
     * match.
     */
    ROOTS
  }
}
