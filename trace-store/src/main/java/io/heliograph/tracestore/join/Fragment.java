package io.heliograph.tracestore.join;

import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.TraceId;

/**
 * The spans that one page has of a trace.
 *
 * @param trace the trace's number in the page
 * @param isComplete whether the search has found all spans on which the calls of these depend
 */
record Fragment(TraceId traceId, ScannedPage page, int trace, RowRange rows, boolean isComplete) {}
