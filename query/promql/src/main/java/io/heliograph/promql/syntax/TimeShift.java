package io.heliograph.promql.syntax;

import java.util.Optional;

/**
 * The {@code @} and {@code offset} modifiers of a selector or subquery.
 *
 * @param at replaces the evaluation time
 * @param offset subtracted from that time
 */
public record TimeShift(Optional<At> at, Optional<DurationExpr> offset) {

  /** A fixed time that is independent of the evaluation time. */
  public sealed interface At {
    /** Unix time in milliseconds. */
    record Time(long unixMillis) implements At {}

    /** The query's start time. */
    record Start() implements At {}

    /** The query's end time. */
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
