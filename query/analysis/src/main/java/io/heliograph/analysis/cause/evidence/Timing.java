package io.heliograph.analysis.cause.evidence;

/**
 * A time that was measured at a span.
 *
 * @param nanos at least 0
 */
record Timing(SpanNode node, long nanos) {}
