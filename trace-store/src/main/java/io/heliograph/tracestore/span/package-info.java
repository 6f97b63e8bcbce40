/**
 * Trace and span IDs, and the span fields that filters can use.
 *
 * <p>Entry points: {@link io.heliograph.tracestore.span.TraceId}, {@link
 * io.heliograph.tracestore.span.SpanField}. All types are immutable.
 */
@NullMarked
package io.heliograph.tracestore.span;

import org.jspecify.annotations.NullMarked;
