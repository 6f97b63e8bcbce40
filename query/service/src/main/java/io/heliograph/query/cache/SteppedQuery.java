package io.heliograph.query.cache;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.change.DataChanges;
import java.util.List;
import java.util.Optional;

/**
 * The cache's view of one request. Confined to the thread of the call.
 *
 * @param <R> an immutable result
 */
interface SteppedQuery<R> {

  /**
   * A part of a result.
   *
   * @param steps the steps to use; the result may contain more
   */
  record Piece<R>(StepTimes steps, R result) {}

  /**
   * A limit stopped an evaluation, and nothing else is wrong with its result.
   *
   * @param firstStepUnixNanos the steps at or after this time are exact
   * @param warnings they name the limit
   */
  record Stop(long firstStepUnixNanos, List<Warning> warnings) {

    /** Empty if the result is not truncated, or if a warning reports another problem. */
    static Optional<Stop> of(Optional<Truncation> steps, List<Warning> warnings) {
      return warnings.stream()
              .allMatch(one -> Truncation.isReason(one) || one.kind() == WarningKind.DISTANT_SPANS)
          ? steps.map(covered -> new Stop(covered.coveredFromUnixNanos(), warnings))
          : Optional.empty();
    }
  }

  /** Equal for requests that differ only in their time range. Includes the query text. */
  Object key();

  /** The requested steps. */
  StepTimes grid();

  /**
   * The event times, in Unix nanoseconds, that the whole request reads. Each step reads the same
   * ranges relative to its own time, if the query {@link #isSplittable}.
   */
  List<Range<Long>> reads();

  /**
   * Whether the value at a step is the same in every range that has the step. Otherwise a result is
   * reused only for the same range.
   */
  boolean isSplittable();

  /** Whether a result with the request's steps also has its range, which can extend beyond them. */
  default boolean hasSameRange(R earlier) {
    return true;
  }

  /** Whether the first step of a range differs from the same step inside another range. */
  default boolean isFirstStepSpecial() {
    return false;
  }

  /**
   * The event times at which the query's input may differ from that of a cached result.
   *
   * @param cached the steps of the cached result
   */
  default RangeSet<Long> affectedTimes(DataChanges changes, StepTimes cached) {
    return changes.times();
  }

  /** Evaluates all steps. */
  R evaluate();

  /**
   * Called before {@link #evaluate(StepTimes)}; returns whether steps of an earlier result can be
   * joined with new ones.
   */
  default boolean prepareToExtend(R earlier, RangeSet<Long> changedTimes) {
    return true;
  }

  /** Evaluates some of the steps, at least two. */
  R evaluate(StepTimes steps);

  /**
   * Joins the exact steps of results.
   *
   * @param pieces the partial results in time order; together they contain each step of the request
   *     once, except for those that a limit left unread
   * @return empty if only an evaluation of all steps gives the right result
   */
  Optional<R> join(List<Piece<R>> pieces);

  /** Whether a result has no warnings that keep it from being cached. */
  boolean isComplete(R result);

  /** Whether only an attempt may use a result; see {@link Attempt#WITHOUT_DISTANT_SPANS}. */
  default boolean isOnlyForAttempts(R result) {
    return false;
  }

  /** The exact steps of an incomplete result; empty if none of it may be cached. */
  default Optional<Stop> stop(R result) {
    return Optional.empty();
  }

  /**
   * Marks a joined result as truncated. Called only for a query that has returned a {@link #stop}.
   */
  default R truncated(R joined, Stop stop) {
    return joined;
  }

  /** The approximate heap size that a result retains. */
  long sizeBytes(R result);
}
