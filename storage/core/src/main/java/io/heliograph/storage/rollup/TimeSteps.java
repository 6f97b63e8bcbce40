package io.heliograph.storage.rollup;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.search.TimeRange;
import java.util.function.LongToIntFunction;

/** A time range that is divided into adjacent steps. Immutable. */
public interface TimeSteps {

  /** The step of a time outside the range. */
  int NONE = -1;

  TimeRange range();

  /** Returns the zero-based step that contains a time, or {@link #NONE}. */
  int of(long unixNanos);

  /** A single step. */
  static TimeSteps whole(TimeRange range) {
    return create(range, _ -> 0);
  }

  /** Equal steps from the start of the range; the last may be shorter. */
  static TimeSteps every(TimeRange range, long stepNanos) {
    checkArgument(stepNanos > 0, "invalid step: %s ns (expected: > 0)", stepNanos);
    return create(range, time -> Math.toIntExact((time - range.startUnixNanos()) / stepNanos));
  }

  private static TimeSteps create(TimeRange range, LongToIntFunction stepOfTime) {
    return new TimeSteps() {
      @Override
      public TimeRange range() {
        return range;
      }

      @Override
      public int of(long unixNanos) {
        return range.contains(unixNanos) ? stepOfTime.applyAsInt(unixNanos) : NONE;
      }
    };
  }
}
