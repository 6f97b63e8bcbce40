/**
 * TraceQL over the trace store.
 *
 * <p>Starting points: {@link io.heliograph.query.traceql.SpansetSearch} is the language's part in a
 * search for traces, {@link io.heliograph.query.traceql.TraceMetrics} answers queries for series.
 * {@code StoredSpans} is the store's pages as the language sees them.
 */
@NullMarked
package io.heliograph.query.traceql;

import org.jspecify.annotations.NullMarked;
