package io.heliograph.bench.detection;

import static io.heliograph.bench.detection.FleetTimeline.DAY;
import static io.heliograph.bench.detection.FleetTimeline.END;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.BitSet;

/** One operation's counts in each step: its plan with noise. */
final class OperationSamples {

  /** Noise is autoregressive, with a memory of 45 steps and a variance of 1. */
  private static final double MEMORY = Math.exp(-1 / 45.0);

  private static final double INNOVATION = Math.sqrt(1 - MEMORY * MEMORY);

  /** An operation's own noise and its service's have equal weight. */
  private static final double NOISE_WEIGHT = Math.sqrt(0.5);

  private static final double TAIL_LOG_SHIFT = 2;
  private static final double TAIL_LOG_DEVIATION = 0.7;
  private static final double STALL_LOG_SHIFT = Math.log(30);
  private static final int STALL_STEPS = 180;

  /** Noise that all operations of a service share. */
  static final class ServiceNoise {
    private final float[] duration = new float[END];
    private final float[] rate = new float[END];

    ServiceNoise(Distributions random) {
      for (int step = 1; step < END; step++) {
        duration[step] = (float) nextNoise(duration[step - 1], random);
        rate[step] = (float) nextNoise(rate[step - 1], random);
      }
    }
  }

  /** A rare disturbance of two or three steps, whose size is uniform in a range. */
  private static final class Disturbance {
    private double size;
    private int stepsLeft;

    void advance(double minSize, double range, Distributions random) {
      if (stepsLeft-- <= 0) {
        size = 0;
        if (random.uniform() < 0.001) {
          size = minSize + range * random.uniform();
          stepsLeft = 1 + random.below(2);
        }
      }
    }
  }

  private final Operation operation;
  private final OperationPlan plan;
  private final float[] centers = new float[END];
  private int stallEnd;
  private final int[] spans = new int[END];
  private final int[] errors = new int[END];
  private final float[] meanLogMillis = new float[END];

  /**
   * @param isHarsh adds bursts, pauses, clustered errors and noise that changes from day to day
   */
  OperationSamples(
      OperationPlan plan,
      ServiceNoise shared,
      BitSet missingSteps,
      boolean isHarsh,
      Distributions random) {
    this.plan = plan;
    operation = new Operation(Fleet.serviceName(plan.service), "op" + plan.number, "");
    double rateDrift = 0.03 + 0.05 * random.uniform();
    double rateNoise = 0;
    double durationNoise = 0;
    double errorNoise = 0;
    double volatility = 1;
    Disturbance pause = new Disturbance();
    Disturbance errorCluster = new Disturbance();
    for (int step = 0; step < END; step++) {
      rateNoise = nextNoise(rateNoise, random);
      durationNoise = nextNoise(durationNoise, random);
      errorNoise = nextNoise(errorNoise, random);
      double burst = 1;
      if (isHarsh) {
        volatility = step % DAY == 0 ? Math.exp(0.5 * random.normal()) : volatility;
        pause.advance(0.5, 1, random);
        errorCluster.advance(0, 0.1, random);
        burst = Math.exp(0.3 * random.normal());
      }
      double expected =
          burst
              * plan.callsPerSecond
              * Step.SECONDS
              * plan.rateFactor[step]
              * Math.exp(rateDrift * NOISE_WEIGHT * (rateNoise + shared.rate[step]));
      spans[step] = missingSteps.get(step) ? 0 : random.poisson(expected);
      double errorRatio =
          plan.errorRatio * Math.exp(0.3 * errorNoise)
              + plan.addedErrorRatio[step]
              + errorCluster.size;
      errors[step] = random.binomial(spans[step], errorRatio);
      double center =
          plan.meanLogMillis
              + plan.addedLogDuration[step]
              + pause.size
              + volatility
                  * plan.durationDrift
                  * NOISE_WEIGHT
                  * (durationNoise + shared.duration[step]);
      centers[step] = (float) center;
      if (spans[step] > 0) {
        double tailShare = plan.tailShare + plan.addedTailShare[step];
        meanLogMillis[step] =
            (float) meanOf(spans[step], center, plan.logDeviation, tailShare, random);
      }
    }
  }

  Step.Counts counts(int step) {
    return new Step.Counts(
        operation, spans[step], errors[step], spans[step] * (double) meanLogMillis[step]);
  }

  /**
   * The counts with a histogram, which is drawn separately from the mean. About every half hour, a
   * harmless stall makes up to a tenth of the calls 30 times slower for one or two steps.
   */
  Step.Counts countsWithHistogram(int step, DurationSamples durations, Distributions random) {
    if (random.below(STALL_STEPS) == 0) {
      stallEnd = step + 1 + random.below(2);
    }
    int stalled = step < stallEnd ? random.binomial(spans[step], 0.1 * random.uniform()) : 0;
    int slow = random.binomial(spans[step] - stalled, plan.tailShare + plan.addedTailShare[step]);
    durations
        .add(spans[step] - stalled - slow, centers[step], plan.logDeviation)
        .add(slow, centers[step] + TAIL_LOG_SHIFT, TAIL_LOG_DEVIATION)
        .add(stalled, centers[step] + STALL_LOG_SHIFT, plan.logDeviation);
    return counts(step).plus(new Step.Counts(operation, 0, 0, 0, durations.take()));
  }

  private static double nextNoise(double last, Distributions random) {
    return MEMORY * last + INNOVATION * random.normal();
  }

  private static double meanOf(
      int calls, double center, double deviation, double tailShare, Distributions random) {
    if (calls < 40) {
      double sum = 0;
      for (int i = 0; i < calls; i++) {
        sum +=
            random.uniform() < tailShare
                ? center + TAIL_LOG_SHIFT + TAIL_LOG_DEVIATION * random.normal()
                : center + deviation * random.normal();
      }
      return sum / calls;
    }
    int slow = random.binomial(calls, tailShare);
    double sum =
        TAIL_LOG_SHIFT * slow
            + TAIL_LOG_DEVIATION * Math.sqrt(slow) * random.normal()
            + deviation * Math.sqrt(calls - slow) * random.normal();
    // Keeps the fleets of each seed as they were published.
    var _ = random.normal();
    return center + sum / calls;
  }
}
