package io.heliograph.tracestore.page;

import io.heliograph.tracestore.red.Red;

/**
 * A call in a page, as the service graph counts it.
 *
 * @param row the span that measures the call: the caller's, or the consumer's
 * @param weight the number of calls that it represents
 */
public record PageCall(int row, double weight, boolean isError, long startUnixNanos, long nanos) {

  /** Adds the call to sums, or {@linkplain Red#retract retracts} it. */
  public void applyTo(Red sums, boolean isRetracted) {
    if (isRetracted) {
      sums.retract(weight, isError, nanos);
    } else {
      sums.count(weight, isError, nanos);
    }
  }
}
