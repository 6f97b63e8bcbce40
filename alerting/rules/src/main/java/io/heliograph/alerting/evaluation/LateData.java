package io.heliograph.alerting.evaluation;

import static java.util.Objects.requireNonNull;

import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a rule repeats which of its past evaluations, because their data has changed.
 *
 * <p>Example: points of 12:00 to 12:07 arrive at 12:08. Most rules repeat the evaluations from
 * 12:00 to 12:08 at once. But more points of 12:00 can arrive until 12:10, and {@code rate(x[1m]) <
 * 10} would fire without them. Such a rule repeats each evaluation ten minutes after its time.
 *
 * <p>Times are the Unix milliseconds of queries. Confined to the group's thread.
 */
final class LateData {

  /** The chart's Collector retries for this long. Older data is a backfill. */
  private static final long LATENESS_MAX = Duration.ofMinutes(10).toMillis();

  /** The time between repetitions. It limits the cost if some data is always late. */
  private static final long PAUSE = Duration.ofSeconds(30).toMillis();

  private static final long NEVER = Long.MAX_VALUE;

  /** Repeats the evaluations between two times, or throws. */
  @FunctionalInterface
  interface Repetition {
    void run(long from, long until);
  }

  private final long interval;
  private final SeriesAccess series;

  /** Null before the first evaluation, and if late data cannot change the rule's results. */
  private @Nullable PastQuery query;

  private boolean needsAllData;
  private long startedAt = NEVER;
  private long previous;
  private long now = NEVER;

  /** The earliest time of the late data that is not evaluated yet. */
  private long changedFrom = NEVER;

  /** The first evaluation that has seen all of the late data. */
  private long arrivedAt;

  /** The most steps of a repetition. Each query limit halves it, until the rule has caught up. */
  private long stepsMax = Integer.MAX_VALUE;

  private long repeatedAt;
  private Optional<String> problem = Optional.empty();

  LateData(Duration interval, SeriesAccess series) {
    this.interval = interval.toMillis();
    this.series = series;
  }

  /**
   * Call before the rule's own query, so that the next call finds all data that this one misses.
   *
   * @return the data that is late since the previous call
   */
  Optional<PastQuery.Change> begin(long queryMillis, Supplier<Optional<PastQuery>> open) {
    if (startedAt == NEVER) {
      query = open.get().orElse(null);
      startedAt = queryMillis;
    }
    previous = Math.min(now, queryMillis);
    now = queryMillis;
    if (query == null) {
      return Optional.empty();
    }

    needsAllData = query.needsAllData();
    // A stalled server skips evaluations. If it goes from 12:00:00 to 12:01:00, a record of
    // 11:59:55 that arrives between them is in neither window. So the data of skipped ones is late
    // too.
    long lastDue = Math.max(previous, now - interval);
    long from = Math.min(previous, lastDue - LATENESS_MAX);
    Optional<PastQuery.Change> change = query.change(from - delay(), lastDue - delay());
    if (change.isPresent()) {
      changedFrom = Math.min(changedFrom, change.get().first());
      arrivedAt = now;
    }
    return change;
  }

  /**
   * Runs the repetition that is due, if any. One that fails is due again after the pause.
   *
   * @return the rule's error, for as long as a failure keeps late data from being evaluated
   */
  Optional<String> repeat(Repetition repetition) {
    if (changedFrom != NEVER && Math.min(arrivedAt, now) < oldest()) {
      skip();
    }
    long from = Math.max(changedFrom, oldest());
    if (from > newest() || Math.abs(now - repeatedAt) < PAUSE) {
      return problem;
    }

    long steps = (newest() - from) / interval;
    long until = newest() - Math.max(0, steps - stepsMax) * interval;
    changedFrom = from;
    repeatedAt = now;
    try {
      repetition.run(from, until);
      problem = Optional.empty();
      changedFrom = until;
      if (until >= Math.min(arrivedAt, now)) {
        skip();
      }
      // Each rule looks back in its first evaluation, which says nothing about late data.
      repeatedAt = now == startedAt ? 0 : now;
    } catch (RuntimeException e) {
      if (series.isLimit(e)) {
        stepsMax = Math.max(1, Math.min(steps, stepsMax) / 2);
      }
      problem = Optional.of("cannot evaluate the data that arrived late: " + e.getMessage());
    }
    return problem;
  }

  /** Forgets the late data so far. */
  void skip() {
    changedFrom = NEVER;
    stepsMax = Integer.MAX_VALUE;
    problem = Optional.empty();
  }

  /** Includes the step before {@code from}, which shows whether a result continues another. */
  EvaluationSteps steps(long from, long until) {
    return EvaluationSteps.between(
        until - ((until - from) / interval + 1) * interval, until, interval);
  }

  /**
   * Evaluates the rule at some steps.
   *
   * @param isPartUseful whether a result on incomplete data is better than none
   */
  List<SeriesValues> evaluate(EvaluationSteps steps, boolean isPartUseful) {
    PastQuery.Result result = requireNonNull(query).evaluate(steps);
    if (!isPartUseful) {
      requireComplete(result.warnings());
    }
    return result.series();
  }

  static void requireComplete(Set<String> warnings) {
    if (!warnings.isEmpty()) {
      throw new UnusableResultException(
          "incomplete data: " + String.join("; ", new TreeSet<>(warnings)));
    }
  }

  /** As {@link PastQuery#needsAllData}. */
  boolean needsAllData() {
    return needsAllData;
  }

  /** Whether late data can change the rule's results. */
  boolean matters() {
    return query != null;
  }

  long delay() {
    return query == null ? 0 : query.delayMillis();
  }

  /** The first evaluation. */
  long startedAt() {
    return startedAt;
  }

  /** The current evaluation. */
  long now() {
    return now;
  }

  /** The previous evaluation, or the time of earlier data that waits for a repetition. */
  long unseenFrom() {
    return Math.min(previous, changedFrom);
  }

  /** The latest evaluation to repeat. A recording rule needs a pause to pass late data on. */
  private long newest() {
    long wait = needsAllData() ? LATENESS_MAX + delay() + PAUSE : 0;
    return now - Math.ceilDiv(wait, interval) * interval;
  }

  /** The earliest time to repeat. */
  long oldest() {
    return newest() - interval - delay() - LATENESS_MAX - PAUSE;
  }
}
