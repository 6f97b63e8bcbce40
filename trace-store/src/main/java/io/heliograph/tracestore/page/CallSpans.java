package io.heliograph.tracestore.page;

import io.heliograph.tracestore.red.CallSite;
import java.util.List;

/**
 * The columns of a page from which calls across pages are found. Immutable.
 *
 * @param parentSpanIds 0 for a span without a parent
 * @param siteOfRow indexes into {@code sites}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record CallSpans(
    SpanMeasures measures,
    long[] spanIds,
    long[] parentSpanIds,
    long[] logOffsets,
    int[] siteOfRow,
    List<CallSite> sites) {}
