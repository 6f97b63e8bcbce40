package io.heliograph.analysis.slo;

import static io.heliograph.analysis.slo.EventQueries.NANOS_PER_MILLI;
import static io.heliograph.analysis.slo.objective.ThresholdBucket.BAD;
import static io.heliograph.analysis.slo.objective.ThresholdBucket.GOOD;
import static io.heliograph.analysis.slo.objective.ThresholdBucket.UNKNOWN;

import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.analysis.slo.objective.ThresholdBucket;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.budget.ThinnedRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts the requests of a latency SLO whose threshold divides a histogram bucket. Confined to one
 * thread.
 *
 * <p>The metrics have no outcome for the bucket's requests from before the SLO, until the backfill
 * has written it. A preview has no backfill at all. So this class reads those requests in the
 * stored spans. For example, a step has 100 requests in the bucket, and the metrics know 30 good
 * and 10 bad ones. The stored spans are 75 good and 25 bad, so 15 of the other 60 are bad.
 *
 * <p>Requests whose spans are gone get the share of bad ones that the bucket's later requests have.
 * They are marked as estimated.
 */
final class ThresholdCounter implements EventQueries.Counter {

  /** Fewer requests than this are the error of floating-point sums. */
  static final double REQUESTS_MIN = 1e-3;

  /** An estimate takes its share from this much recent time. */
  private static final Duration RECENT = Duration.ofDays(7);

  private static final long RECENT_STEP = Duration.ofHours(1).toMillis();

  private final SloSources sources;
  private final Objective objective;
  private final ThresholdBucket bucket;

  /** The requests whose outcome this object has found in spans. */
  private Events scanned = Events.NONE;

  private @Nullable Events recentlyCounted;

  ThresholdCounter(SloSources sources, Objective objective, ThresholdBucket bucket) {
    this.sources = sources;
    this.objective = objective;
    this.bucket = bucket;
  }

  @Override
  public List<Events> count(EventQueries queries, CountedSteps steps) {
    if (Arrays.stream(uncounted(queries, bucket, steps)).allMatch(one -> one < REQUESTS_MIN)) {
      return queries.count(objective.indicator(), steps);
    }
    return objective.slo().hasSlices() ? slices(queries, steps) : requests(queries, steps);
  }

  /** The requests of a bucket that the metrics count neither as good nor as bad. */
  static double[] uncounted(EventQueries queries, ThresholdBucket bucket, CountedSteps steps) {
    return queries.values(bucket.without(bucket.counted(GOOD), bucket.counted(BAD)), steps);
  }

  private List<Events> requests(EventQueries queries, CountedSteps steps) {
    List<Events> events = new ArrayList<>(queries.count(objective.events(), steps));
    double[] uncounted = uncounted(queries, bucket, steps);
    double[] good = queries.values(bucket.counted(GOOD), steps);
    double[] bad = queries.values(bucket.counted(BAD), steps);
    double[] gone = queries.values(bucket.backfilled(UNKNOWN), steps);
    double[] unread = new double[steps.count()];
    Arrays.setAll(unread, i -> uncounted[i] - gone[i]);
    List<Events> found = new ArrayList<>(Collections.nCopies(steps.count(), Events.NONE));
    for (CountedSteps run : runs(sources, steps, unread, events)) {
      int from = steps.indexOf(run);
      List<Events> stored = stored(sources, queries, bucket, run);
      for (int i = from; i < from + run.count(); i++) {
        found.set(i, outcome(unread[i], stored.get(i - from), good[i], bad[i]));
      }
    }
    scanned = found.stream().reduce(scanned, Events::plus);
    Events known = scanned.plus(recentlyCounted(queries, steps.call()));
    double share = known.isEmpty() ? bucket.threshold().shareAbove() : known.bad() / known.total();
    for (int i = 0; i < steps.count(); i++) {
      double rest = uncounted[i] - found.get(i).total();
      double estimated = rest < REQUESTS_MIN ? 0 : rest;
      events.set(
          i, events.get(i).plus(new Events(found.get(i).bad() + share * estimated, 0, estimated)));
    }
    return events;
  }

  /** The bucket's recent requests whose outcome the metrics have. */
  private Events recentlyCounted(EventQueries queries, Call call) {
    if (recentlyCounted == null) {
      long end = Math.ceilDiv(sources.clock().millis(), RECENT_STEP) * RECENT_STEP;
      int count = (int) RECENT.toHours();
      CountedSteps hours = new CountedSteps(call, end - RECENT.toMillis(), RECENT_STEP, count);
      double good = Arrays.stream(queries.values(bucket.counted(GOOD), hours)).sum();
      double bad = Arrays.stream(queries.values(bucket.counted(BAD), hours)).sum();
      recentlyCounted = new Events(bad, good + bad);
    }
    return recentlyCounted;
  }

  /**
   * The runs of steps whose spans to read, newest first, within the limit of a scan.
   *
   * @param unread the requests of each step whose outcome is wanted
   * @param requests all requests of each step, which a scan reads too
   */
  static List<CountedSteps> runs(
      SloSources sources, CountedSteps steps, double[] unread, List<Events> requests) {
    List<CountedSteps> runs = new ArrayList<>();
    if (Arrays.stream(unread).allMatch(one -> one < REQUESTS_MIN)) {
      return runs;
    }
    long oldest = sources.oldestSpan(steps.call());
    double left = (double) sources.scannedRequestsMax();
    int runEnd = 0;
    for (int i = steps.count() - 1; i >= 0 && left > 0 && steps.end(i) >= oldest; i--) {
      if (unread[i] >= REQUESTS_MIN) {
        if (runEnd == 0) {
          runEnd = i + 1;
        } else {
          runs.removeLast();
        }
        runs.add(steps.part(i, runEnd));
        left -= requests.get(i).total();
      } else if (!requests.get(i).isEmpty()) {
        runEnd = 0;
      }
    }
    return runs;
  }

  /** The bucket's stored spans in each step. Thinning keeps no fair sample, so it leaves none. */
  static List<Events> stored(
      SloSources sources, EventQueries queries, ThresholdBucket bucket, CountedSteps steps) {
    // A join costs more than the scan, and span metrics show which services need one.
    boolean isJoined =
        queries.occursBetween(bucket.requests().hasRoles(), steps.start(), steps.end());
    List<ThresholdScan.Result> shards =
        ThresholdScan.run(sources.shards(), bucket, steps, isJoined);
    for (ThresholdScan.Result shard : shards) {
      if (shard.outcome().truncation().isPresent()) {
        throw new SearchBudgetExceededException(
            String.join("; ", Warning.texts(shard.outcome().warnings())));
      }
      queries.warnings().addAll(shard.outcome().warnings());
    }
    List<ThinnedRange> thinned = EventQueries.thinnedSpans(steps.call());
    List<Events> stored = new ArrayList<>();
    for (int i = 0; i < steps.count(); i++) {
      long start = steps.start(i) * NANOS_PER_MILLI;
      long end = steps.end(i) * NANOS_PER_MILLI;
      Events sum = Events.NONE;
      for (ThresholdScan.Result shard : shards) {
        sum = sum.plus(new Events(shard.bad()[i], shard.good()[i] + shard.bad()[i]));
      }
      boolean isThinned = thinned.stream().anyMatch(range -> range.within(start, end).isPresent());
      stored.add(isThinned ? Events.NONE : sum);
    }
    return stored;
  }

  /**
   * Divides some requests of a step as the stored spans are divided, after the counted ones are
   * taken from those. Returns none if no spans are left.
   */
  static Events outcome(double requests, Events stored, double countedGood, double countedBad) {
    double bad = Math.max(0, stored.bad() - countedBad);
    double all = bad + Math.max(0, stored.total() - stored.bad() - countedGood);
    return requests < REQUESTS_MIN || all < REQUESTS_MIN
        ? Events.NONE
        : new Events(requests * bad / all, requests);
  }

  /** Does what the PromQL of time slices does, with the counts of this class. */
  private List<Events> slices(EventQueries queries, CountedSteps steps) {
    long slice = objective.slice().toMillis();
    double target = objective.sliceTarget();
    List<Events> events = new ArrayList<>(Collections.nCopies(steps.count(), Events.NONE));
    long start = Math.floorDiv(steps.start(), slice) * slice;
    long end = Math.floorDiv(steps.end(), slice) * slice;
    for (CountedSteps run : EventQueries.runs(steps.call(), start, end, slice).reversed()) {
      List<Events> slices = requests(queries, run);
      for (int i = 0; i < run.count(); i++) {
        Events one = slices.get(i);
        if (!one.isEmpty()) {
          double good = (one.total() - one.bad()) / one.total();
          double bad = target == 0 ? 1 - good : good >= target ? 0 : 1;
          int step = (int) Math.ceilDiv(run.end(i) - steps.start(), steps.step()) - 1;
          events.set(step, events.get(step).plus(new Events(bad, 1, Math.signum(one.estimated()))));
        }
      }
    }
    return events;
  }
}
