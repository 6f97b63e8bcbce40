/**
 * Metrics of the spans that were stored before the metric store made any: read from the trace store
 * and put into the log, once.
 *
 * <p>Starting point: {@link io.heliograph.server.spanmetrics.SpanHistory}.
 */
@NullMarked
package io.heliograph.server.spanmetrics;

import org.jspecify.annotations.NullMarked;
