package io.heliograph.traceql.metrics;

/**
 * The number of a page's spans with one service and error status, as stored in the index.
 *
 * @param service the first {@code service.name} of their resources, which is a string
 * @param isError whether their status is error
 */
public record SpanTotal(String service, boolean isError, long spans) {}
