package io.heliograph.query.cache;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.query.cache.CachedResults.Entry;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs the {@link Estimation} of a request that allows an estimate, and refines its result.
 * Thread-safe.
 *
 * <p>Each round of refinement continues the exact evaluation for 2 s, and reuses the estimate. A
 * round that finishes no step is repeated with twice the time. If it reaches a limit of the query
 * instead, the result is not refinable.
 */
public final class Estimator {

  /**
   * @param exactTime the time within which a first response is exact; zero always estimates
   * @param sampleRows the number of items that an estimate reads in each shard
   */
  public record Config(Duration exactTime, long sampleRows) {
    public static final long SAMPLE_ROWS = 2_000_000;
  }

  private static final Duration ROUND_MIN = Duration.ofMillis(10);

  /**
   * The state between the rounds of one request.
   *
   * @param estimate empty if it is too large to keep, or outdated
   * @param round the time that a round needs to finish a step
   */
  private record State<E>(Optional<Read<E>> estimate, long exactFromUnixNanos, Duration round) {}

  private final ResultCache cache;
  private final Config config;

  public Estimator(ResultCache cache, Config config) {
    this.cache = cache;
    this.config = config;
  }

  <R, E> Outcome<R, E> run(Call call, Accuracy accuracy, EstimableQuery<R, E> query) {
    Run<R, E> run = new Run<>(call, query);
    return switch (accuracy) {
      case ACCURACY_UNSPECIFIED -> Outcome.of(run.estimation, Optional.empty(), false);
      case ACCURACY_ESTIMATE -> run.first();
      case ACCURACY_REFINE -> run.refine();
      case UNRECOGNIZED -> throw ApiErrors.invalid("accuracy", "unknown value");
    };
  }

  /** The first response to a request, without any state. */
  <R, E> Outcome<R, E> first(Estimation<R, E> estimation, TimeRange range, Runnable beforeSample) {
    Duration rest = estimation.tryAtPace(config.exactTime, range);
    if (!estimation.isExact()) {
      beforeSample.run();
      // The trial cannot see that the older part of a range has little data, or few matches.
      estimation.estimate(plan(rest));
    }
    return Outcome.of(estimation, estimation.estimate(), false);
  }

  /** Any sample is usable, because a response marks the steps that it lacks as pending. */
  private Estimation.Plan plan(Duration retry) {
    return new Estimation.Plan(
        config.sampleRows, config.sampleRows, 0, Estimation.RARE_MATCHES, retry);
  }

  /** One call. Confined to its thread. */
  private final class Run<R, E> {
    private final Call call;
    private final EstimableQuery<R, E> query;
    private final Estimation<R, E> estimation;
    private DataVersions versions = DataVersions.NONE;
    private Duration round = config.exactTime.multipliedBy(2).plus(ROUND_MIN);

    Run(Call call, EstimableQuery<R, E> query) {
      this.call = call;
      this.query = query;
      this.estimation = new Estimation<>(call.budget(), query::exact, query::estimate);
    }

    Outcome<R, E> first() {
      Outcome<R, E> outcome = Estimator.this.first(estimation, query.range(), this::recall);
      return outcome.estimate().isEmpty() ? outcome : finish(outcome.estimate(), true);
    }

    Outcome<R, E> refine() {
      Optional<Recalled<E>> earlier = recall();
      long before = earlier.map(it -> it.state.exactFromUnixNanos).orElse(Long.MAX_VALUE);
      long reached = Math.min(before, query.range().endUnixNanos());
      round = earlier.map(it -> it.state.round).orElse(round);
      estimation.tryExact(new Attempt(round, false));
      while (exactFrom() >= reached && hasTimeLeft() && !cache.isBypassed(call)) {
        round = round.multipliedBy(2);
        estimation.tryExact(new Attempt(round, false));
      }
      // New items in the exact steps, as in a range that ends now, leave the estimate valid.
      Range<Long> estimated = Range.lessThan(Math.min(exactFrom(), query.range().endUnixNanos()));
      return finish(
          earlier
              .filter(it -> !it.changed.intersects(estimated))
              .flatMap(it -> it.state.estimate)
              .or(this::sample),
          exactFrom() < reached);
    }

    /** Whether the last attempt was stopped by its own time, and not by a limit of the query. */
    private boolean hasTimeLeft() {
      return call.budget().usedShare() < Estimation.EXACT_SHARE
          && round.compareTo(call.budget().timeLeft()) < 0
          && !call.budget().isAbandoned()
          && estimation.exact().stream()
              .flatMap(found -> found.warnings().stream())
              .filter(Truncation::isReason)
              .allMatch(WarningKind.ATTEMPT_ENDED::matches);
    }

    private Optional<Read<E>> sample() {
      if (!estimation.isExact()) {
        estimation.estimate(plan(Duration.ZERO));
      }
      return estimation.estimate();
    }

    private long exactFrom() {
      return Estimation.exactFromUnixNanos(estimation.exact());
    }

    private Outcome<R, E> finish(Optional<Read<E>> estimate, boolean isRefinable) {
      boolean isCached = !cache.isBypassed(call);
      Outcome<R, E> outcome = Outcome.of(estimation, estimate, isRefinable && isCached);
      if (isCached) {
        outcome.estimate().ifPresent(this::remember);
      }
      return outcome;
    }

    /** Also takes the versions of the data, which must precede the reading of a sample. */
    @CanIgnoreReturnValue
    private Optional<Recalled<E>> recall() {
      if (cache.isBypassed(call)) {
        return Optional.empty();
      }
      Optional<Entry> entry = cache.results().findState(call.scope(), query.key());
      DataVersions.Update update =
          entry
              .map(Entry::versions)
              .orElse(DataVersions.NONE)
              .update(cache.shards(), call, query.store());
      versions = update.versions();
      // A step can read items before its time, and a deleted item must not stay in an estimate.
      RangeSet<Long> changed =
          update.changes().hasRemovals() ? DataVersions.ALL_TIMES : update.changes().times();
      @SuppressWarnings("unchecked") // Each kind of query has its own class of keys.
      Optional<State<E>> state = entry.map(found -> (State<E>) found.result());
      return state.map(found -> new Recalled<>(found, changed));
    }

    private void remember(Read<E> estimate) {
      long sizeBytes = query.sizeBytes(estimate.value());
      boolean isKept = ResultCache.isCacheable(call) && cache.results().fits(sizeBytes);
      Optional<Read<E>> kept = isKept ? Optional.of(estimate) : Optional.empty();
      State<E> state = new State<>(kept, exactFrom(), round);
      cache.results().putState(call.scope(), query.key(), versions, state, isKept ? sizeBytes : 0);
    }
  }

  /** The state of an earlier call, and the times at which the data has changed since. */
  private record Recalled<E>(State<E> state, RangeSet<Long> changed) {}
}
