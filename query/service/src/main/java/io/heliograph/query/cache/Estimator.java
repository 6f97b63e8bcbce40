package io.heliograph.query.cache;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.query.cache.CachedResults.Entry;
import io.heliograph.query.cache.EstimableQuery.Exact;
import io.heliograph.query.cache.EstimableQuery.Sampled;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.SampleTries;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a request that allows an estimate gets one, and refines it. Thread-safe.
 *
 * <p>The cost of an exact result is hard to predict: it depends on the index, the result cache, the
 * function and the other queries. So the exact evaluation starts, and its progress is the
 * prediction. With a time of 1 s, a trial runs for 200 ms. If it has finished a fifth of the range,
 * it continues. Otherwise the sample is read. The trial is not wasted, because its steps are
 * cached.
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

  private static final int TRIAL_DIVISOR = 5;
  private static final Duration ROUND_MIN = Duration.ofMillis(10);

  /** The share of a query's limits that exact attempts may use. The rest is for the estimate. */
  private static final double EXACT_SHARE = 0.8;

  /** With fewer matches in the sample, an estimate says little, and the index is likely to help. */
  private static final int RARE_UNITS = 10;

  /**
   * The state between the rounds of one request.
   *
   * @param estimate empty if it is too large to keep, or outdated
   * @param round the time that a round needs to finish a step
   */
  private record State<E>(Optional<Sampled<E>> estimate, long exactFromUnixNanos, Duration round) {}

  private final ResultCache cache;
  private final Config config;

  public Estimator(ResultCache cache, Config config) {
    this.cache = cache;
    this.config = config;
  }

  <R, E> Outcome<R, E> run(Call call, Accuracy accuracy, EstimableQuery<R, E> query) {
    Run<R, E> run = new Run<>(call, query);
    return switch (accuracy) {
      case ACCURACY_UNSPECIFIED -> run.withoutEstimate();
      case ACCURACY_ESTIMATE -> run.first();
      case ACCURACY_REFINE -> run.refine();
      case UNRECOGNIZED -> throw ApiErrors.invalid("accuracy", "unknown value");
    };
  }

  /** One call. Confined to its thread. */
  private final class Run<R, E> {
    private final Call call;
    private final EstimableQuery<R, E> query;
    private Optional<Exact<R>> exact = Optional.empty();
    private Optional<Sampled<E>> estimate = Optional.empty();
    private boolean isSampleUnavailable;
    private DataVersions versions = DataVersions.NONE;
    private Duration round = config.exactTime.multipliedBy(2).plus(ROUND_MIN);

    Run(Call call, EstimableQuery<R, E> query) {
      this.call = call;
      this.query = query;
    }

    Outcome<R, E> first() {
      TimeRange range = query.range();
      Duration trial = config.exactTime.dividedBy(TRIAL_DIVISOR);
      Duration rest = config.exactTime.minus(trial);
      tryExact(trial, true);
      long lengthOnPace =
          range.endUnixNanos() / TRIAL_DIVISOR - range.startUnixNanos() / TRIAL_DIVISOR;
      boolean isOnPace = exactFrom() <= range.endUnixNanos() - lengthOnPace;
      if (!isDone() && isOnPace) {
        tryExact(rest, true);
      }
      if (!isDone()) {
        var _ = recall();
        estimate = sample();
        if (!isOnPace && estimate.filter(this::looksCheap).isPresent()) {
          tryExact(rest, true);
        }
      }
      return finish(!cache.isBypassed(call));
    }

    /** The trial cannot see that the older part of a range has little data, or few matches. */
    private boolean looksCheap(Sampled<E> sample) {
      return sample.matchedUnits() < RARE_UNITS
          || sample.representedItems() <= 2 * config.sampleRows;
    }

    Outcome<R, E> refine() {
      Optional<Recalled<E>> earlier = recall();
      long before = earlier.map(it -> it.state.exactFromUnixNanos).orElse(Long.MAX_VALUE);
      long reached = Math.min(before, query.range().endUnixNanos());
      round = earlier.map(it -> it.state.round).orElse(round);
      tryExact(round, false);
      while (exactFrom() >= reached && hasTimeLeft() && !cache.isBypassed(call)) {
        round = round.multipliedBy(2);
        tryExact(round, false);
      }
      if (!isDone()) {
        // New items in the exact steps, as in a range that ends now, leave the estimate valid.
        Range<Long> estimated = Range.lessThan(Math.min(exactFrom(), query.range().endUnixNanos()));
        estimate =
            earlier
                .filter(it -> !it.changed.intersects(estimated))
                .flatMap(it -> it.state.estimate)
                .or(this::sample);
      }
      return finish(exactFrom() < reached && !cache.isBypassed(call));
    }

    /** Whether the last attempt was stopped by its own time, and not by a limit of the query. */
    private boolean hasTimeLeft() {
      return call.budget().usedShare() < EXACT_SHARE
          && round.compareTo(call.budget().timeLeft()) < 0
          && !call.budget().isAbandoned()
          && exact.stream()
              .flatMap(found -> found.warnings().stream())
              .filter(Truncation::isReason)
              .allMatch(Attempt::isReason);
    }

    private void tryExact(Duration time, boolean isLocal) {
      if (time.isPositive()) {
        call.budget().allow(EXACT_SHARE);
        exact = new Attempt(time, isLocal).run(call.budget(), query::exact);
        call.budget().allow(1);
      }
    }

    /** Empty if there is no sample, or if even the smallest one cannot be read in time. */
    private Optional<Sampled<E>> sample() {
      List<String> warnings = new ArrayList<>();
      Optional<Optional<Sampled<E>>> read =
          SampleTries.read(
              call.budget(),
              config.sampleRows,
              query::estimate,
              found ->
                  found.stream().allMatch(sample -> Truncation.of(sample.warnings()).isEmpty()),
              warnings::add);
      isSampleUnavailable = read.isEmpty();
      return read.flatMap(found -> found)
          .filter(sample -> sample.sampledItems() < sample.representedItems())
          .map(sample -> sample.with(warnings));
    }

    private long exactFrom() {
      return new Outcome<>(exact, estimate, false).exactFromUnixNanos();
    }

    private boolean isDone() {
      return exact.filter(found -> found.truncation().isEmpty()).isPresent();
    }

    private Outcome<R, E> finish(boolean isRefinable) {
      if (isDone()) {
        return new Outcome<>(exact, Optional.empty(), false);
      }
      if (isSampleUnavailable) {
        exact = SampleTries.FALLBACK.run(call.budget(), query::exact);
      }
      if (estimate.isEmpty()) {
        return isSampleUnavailable && exact.isPresent()
            ? new Outcome<>(exact, estimate, false)
            : withoutEstimate();
      }
      if (!cache.isBypassed(call)) {
        remember();
      }
      return new Outcome<>(exact, estimate, isRefinable);
    }

    Outcome<R, E> withoutEstimate() {
      return new Outcome<>(Optional.of(query.exact()), Optional.empty(), false);
    }

    /** Also takes the versions of the data, which must precede the reading of a sample. */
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

    private void remember() {
      Optional<Sampled<E>> kept =
          estimate.filter(
              sample -> ResultCache.isCacheable(call) && cache.results().fits(sample.sizeBytes()));
      cache
          .results()
          .putState(
              call.scope(),
              query.key(),
              versions,
              new State<>(kept, exactFrom(), round),
              kept.map(Sampled::sizeBytes).orElse(0L));
    }
  }

  /** The state of an earlier call, and the times at which the data has changed since. */
  private record Recalled<E>(State<E> state, RangeSet<Long> changed) {}
}
