package io.heliograph.traceql.metrics;

/**
 * The number of a page's spans with one service and one outcome, as the index has it.
 *
 * @param service the first {@code service.name} of their resources, which is a string
 * @param isError whether their status is error
 */
public record SpanTotal(String service, boolean isError, long spans) {}
