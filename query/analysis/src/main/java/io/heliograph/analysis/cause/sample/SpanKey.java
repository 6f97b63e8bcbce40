package io.heliograph.analysis.cause.sample;

import io.heliograph.tracestore.span.TraceId;

/**
 * Identifies a span.
 *
 * @param kind distinguishes the client and the server span of a Zipkin call, which share their ID
 */
public record SpanKey(TraceId trace, long spanId, int kind) {}
