package io.heliograph.promql.histogram;

/** A hint about a histogram's relation to the previous sample of its series. */
public enum CounterResetHint {
  /** Unknown: the buckets must be compared to detect a reset. */
  UNKNOWN,
  /** The counter was reset between the two samples. */
  RESET,
  /** The counter was not reset. */
  NOT_RESET,
  /** The series is a gauge. */
  GAUGE;

  /** The hint of a histogram computed from two others. */
  CounterResetHint combinedWith(CounterResetHint other) {
    if (this == other) {
      return this;
    }
    return this == GAUGE || other == GAUGE ? GAUGE : UNKNOWN;
  }
}
