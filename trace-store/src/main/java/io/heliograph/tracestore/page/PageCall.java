package io.heliograph.tracestore.page;

import io.heliograph.tracestore.red.RedSink;

/**
 * A call in a page, as the service graph counts it.
 *
 * @param row the span that measures the call: the caller's, or the consumer's
 * @param weight the number of calls that it represents
 */
public record PageCall(int row, double weight, boolean isError, long startUnixNanos, long nanos) {

  /** Returns the call with its weight multiplied. */
  public PageCall times(double factor) {
    return new PageCall(row, weight * factor, isError, startUnixNanos, nanos);
  }

  /** Adds the call to sums, or retracts it. */
  public void applyTo(RedSink.Series sums, boolean isRetracted) {
    sums.count(startUnixNanos, isRetracted ? -weight : weight, isError, nanos);
  }
}
