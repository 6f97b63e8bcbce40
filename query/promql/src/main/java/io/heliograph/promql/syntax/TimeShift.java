package io.heliograph.promql.syntax;

import java.util.Optional;

/**
 * The time at which a selector or subquery looks, if it isn't the evaluation time.
 *
 * @param at instead of the evaluation's time
 * @param offset how long before that
 */
public record TimeShift(Optional<At> at, Optional<DurationExpr> offset) {

  /** A time that is the same whenever the expression is evaluated. */
  public sealed interface At {
    /** Unix time in milliseconds. */
    record Time(long unixMillis) implements At {}

    /** The first time of the query. */
    record Start() implements At {}

    /** The last time of the query. */
    record End() implements At {}
  }

  public static final TimeShift NONE = new TimeShift(Optional.empty(), Optional.empty());

  TimeShift at(At time) {
    return new TimeShift(Optional.of(time), offset);
  }

  TimeShift by(DurationExpr duration) {
    return new TimeShift(at, Optional.of(duration));
  }
}
