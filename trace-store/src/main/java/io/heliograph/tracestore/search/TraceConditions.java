package io.heliograph.tracestore.search;

/**
 * Conditions on a whole trace, across all its fragments.
 *
 * @param selfTimeNanos self time of the matching span: its duration, excluding time with a running
 *     child
 * @param spanCount stored spans
 * @param errorCount spans with status error
 * @param serviceCount services with a span in the trace
 * @param durationNanos the allowed duration, from the first start to the last end
 */
public record TraceConditions(
    NumberRange selfTimeNanos,
    NumberRange spanCount,
    NumberRange errorCount,
    NumberRange serviceCount,
    NumberRange durationNanos) {

  public static final TraceConditions NONE =
      new TraceConditions(
          NumberRange.ALL, NumberRange.ALL, NumberRange.ALL, NumberRange.ALL, NumberRange.ALL);

  /** Whether a trace meets the conditions. Its match count must already reflect the self time. */
  boolean accept(TraceSummary trace) {
    return trace.matchedCount() > 0
        && spanCount.contains(trace.spanCount())
        && errorCount.contains(trace.errorCount())
        && serviceCount.contains(trace.services().size())
        && durationNanos.contains(trace.endUnixNanos() - trace.startUnixNanos());
  }
}
