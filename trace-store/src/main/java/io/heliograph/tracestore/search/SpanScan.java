package io.heliograph.tracestore.search;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanParts;

/**
 * A scan of the spans that start in a range.
 *
 * @param filter allows the scan to skip spans that do not match or, with {@link Extent#TRACES},
 *     traces without a match. The scan may still return them
 * @param parts the parts that the returned spans must have
 */
public record SpanScan(TimeRange range, Filter filter, Extent extent, SpanParts parts) {
  public SpanScan(TimeRange range, Filter filter, Extent extent) {
    this(range, filter, extent, SpanParts.ALL);
  }

  /** How much of a span's trace the scan returns. */
  public enum Extent {
    /**
     * Individual spans, as stored in their pages. Duplicates from retried requests are included.
     */
    SPANS,
    /** Spans together with all other spans of their traces. */
    TRACES
  }
}
