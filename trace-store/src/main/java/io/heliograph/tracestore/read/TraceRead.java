package io.heliograph.tracestore.read;

/**
 * The result of reading a trace.
 *
 * @param spanCount number of spans returned, excluding duplicates; 0 if the trace was not found
 */
public record TraceRead(long spanCount, ReadOutcome outcome) {}
