/**
 * Searches for traces with a matching span, and scans spans as columns.
 *
 * <p>Entry points: {@link io.heliograph.tracestore.search.TraceSearcher} and {@link
 * io.heliograph.tracestore.search.SpanScanner}. Results cover all fragments of a trace, both live
 * and in pages.
 *
 * <p>A search is confined to the calling thread; other threads evaluate its upcoming pages.
 */
@NullMarked
package io.heliograph.tracestore.search;

import org.jspecify.annotations.NullMarked;
