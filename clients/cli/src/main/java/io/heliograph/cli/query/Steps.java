package io.heliograph.cli.query;

import io.heliograph.api.v1.TimeRange;

/** How far apart the values of a series are asked for. */
public final class Steps {

  private static final long SECOND_NANOS = 1_000_000_000;

  private Steps() {}

  /** Whole seconds, so that a range has about {@code count} values and never more. */
  public static long nanos(TimeRange range, int count) {
    long seconds = (range.getEndUnixNano() - range.getStartUnixNano()) / SECOND_NANOS;
    return Math.max(1, Math.ceilDiv(seconds, Math.max(1, count - 1))) * SECOND_NANOS;
  }
}
