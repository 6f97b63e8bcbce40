package io.heliograph.query.trace.analysis;

import io.heliograph.api.v1.CallTotals;

/** Sums over the spans of a call in some traces. Confined to one thread. */
final class CallSums {

  private int traceCount;
  private long spanCount;
  private long errorCount;
  private double durationNanos;
  private double selfTimeNanos;

  /** The trace that the last span was of, and where the call begins there. */
  private int trace;

  private long firstOffset;

  /** Sum of where it begins in the traces before. */
  private double offsetNanos;

  /**
   * Counts a span; a trace's spans come one after the other.
   *
   * @param trace number of its trace, at least 1
   * @param offset nanoseconds from the start of the trace
   */
  void include(int trace, boolean isError, long duration, long selfTime, long offset) {
    if (trace != this.trace) {
      this.trace = trace;
      traceCount++;
      offsetNanos += firstOffset;
      firstOffset = offset;
    }
    firstOffset = Math.min(firstOffset, offset);
    spanCount++;
    errorCount += isError ? 1 : 0;
    durationNanos += duration;
    selfTimeNanos += selfTime;
  }

  /** How many traces have the call. */
  int traceCount() {
    return traceCount;
  }

  /** Where the call begins, on the average of the traces that have it; 0 if none has. */
  double offsetNanos() {
    return traceCount == 0 ? 0 : (offsetNanos + firstOffset) / traceCount;
  }

  /**
   * The means over some traces.
   *
   * @param traces including traces without the call
   */
  CallTotals means(double traces) {
    return CallTotals.newBuilder()
        .setSpanCount(spanCount / traces)
        .setErrorCount(errorCount / traces)
        .setDurationNanos(durationNanos / traces)
        .setSelfTimeNanos(selfTimeNanos / traces)
        .setOffsetNanos(offsetNanos())
        .build();
  }
}
