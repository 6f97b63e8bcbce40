package io.heliograph.detection.model;

import static io.heliograph.detection.DurationCounts.FIRST;
import static io.heliograph.detection.DurationCounts.LAST;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DurationCounts;
import java.util.Arrays;

/**
 * Detects a rise in tail latency. It learns an operation's p99, and scores slow calls, which take
 * at least about twice the p99, in the same way as errors. The bound is relative, so it works at
 * any speed.
 */
final class TailModel extends ErrorModel {

  /** The fraction of calls above the p99. If this fraction is slow, the p99 exceeds the bound. */
  private static final double TAIL = 0.01;

  /** The calls needed to estimate a p99. */
  private static final double CALLS_MIN = 300;

  /** The bound is reviewed once per hour. */
  private static final int REVIEW_STEPS = 360;

  /** The first bound is set after 14 minutes, from the calls after a warm-up of two minutes. */
  private static final int FIRST_REVIEW_STEPS = 84;

  private static final int WARM_UP_STEPS = 12;

  private static final double REVIEW_DECAY = StrictMath.pow(Decay.DAY, REVIEW_STEPS);

  /**
   * Distances above the p99, in doublings. A new bound is at least this far above it. An existing
   * bound is kept while its distance is between the next two constants.
   */
  private static final double NEW_DISTANCE = 0.75;

  private static final double DISTANCE_MIN = 0.5;
  private static final double DISTANCE_MAX = 2;

  /** The fraction of slow calls that a new version's startup can explain. */
  private static final double START_SHARE = 0.25;

  /** Lowers the cap on one step's score, so that two stalls in a row do not alert. */
  private static final double STEP_FACTOR = 0.75;

  private static final int UNKNOWN = Integer.MAX_VALUE;

  /** The calls of about the last day, by bucket. */
  private final double[] buckets = new double[LAST - FIRST + 1];

  /** The lowest bucket of slow calls. */
  private int slowBucket = UNKNOWN;

  /** The number of steps since the first histogram. */
  private long steps;

  TailModel(SpanWeight weight) {
    super(weight);
  }

  @Override
  public DetectionSignal signal() {
    return DetectionSignal.TAIL;
  }

  /** The number of steps that this model has been trained on. */
  long steps() {
    return steps;
  }

  /**
   * @param seasonShare the fraction of slow calls that is normal at this time of day
   */
  void step(DurationCounts durations, double seasonShare, double stepDeviations) {
    if (steps == 0 && durations.isEmpty()) {
      return;
    }
    if (slowBucket != UNKNOWN) {
      double calls = (double) durations.countFrom(FIRST);
      step(
          calls,
          (double) durations.countFrom(slowBucket),
          seasonShare,
          STEP_FACTOR * stepDeviations);
    }
    if (++steps > WARM_UP_STEPS && trains()) {
      for (int bucket = durations.first(); bucket < durations.end(); bucket++) {
        buckets[bucket - FIRST] += (double) durations.count(bucket);
      }
    }
    if (steps % REVIEW_STEPS == 0) {
      review();
      Arrays.setAll(buckets, i -> REVIEW_DECAY * buckets[i]);
    } else if (slowBucket == UNKNOWN
        && (steps == FIRST_REVIEW_STEPS || (steps > FIRST_REVIEW_STEPS && !durations.isEmpty()))) {
      review();
    }
  }

  @Override
  void discount(double factor) {
    super.discount(factor);
    Arrays.setAll(buckets, i -> factor * buckets[i]);
  }

  private void review() {
    double calls = callsFrom(FIRST);
    if (calls >= CALLS_MIN && deviations < OperationModel.FAULTY && !run().isSuspect()) {
      double p99 = log2P99(calls);
      if (slowBucket - p99 < DISTANCE_MIN || slowBucket - p99 > DISTANCE_MAX) {
        slowBucket = (int) Math.ceil(p99 + NEW_DISTANCE);
        assumeHistory(calls);
        restart(callsFrom(slowBucket) / calls);
      }
    }
  }

  private double callsFrom(int bucket) {
    double calls = 0;
    for (int i = bucket - FIRST; i < buckets.length; i++) {
      calls += buckets[i];
    }
    return calls;
  }

  /** The binary logarithm of the p99 in seconds, interpolated within its bucket. */
  private double log2P99(double calls) {
    double remainingCalls = TAIL * calls;
    int bucket = LAST;
    for (; bucket > FIRST && buckets[bucket - FIRST] < remainingCalls; bucket--) {
      remainingCalls -= buckets[bucket - FIRST];
    }
    return bucket + 1 - remainingCalls / buckets[bucket - FIRST];
  }

  /** Faults are not learned: the baseline is so low that one would hide the next ones for days. */
  @Override
  boolean learnsDrift() {
    return deviations < OperationModel.FAULTY;
  }

  @Override
  double smallestReported(double share) {
    return Math.max(TAIL, 3 * share);
  }

  @Override
  public boolean exceedsStartupEffects() {
    Observation anomaly = episode().observed();
    return anomaly.seen() > START_SHARE * anomaly.calls();
  }

  @Override
  Reading reading(Observation values, double thresholdDeviations) {
    Reading share = super.reading(values, thresholdDeviations);
    return new Reading(
        share.seen(),
        share.low(),
        share.high(),
        share.smallestFound(),
        Math.scalb(1.0, slowBucket));
  }

  @Override
  void transfer(State state) {
    steps = state.of(steps);
    if (steps > 0) {
      super.transfer(state);
      episode().transfer(state);
      state.fill(buckets);
      slowBucket = state.of(slowBucket);
    }
  }
}
