package io.heliograph.bench.detection;

import static io.heliograph.bench.detection.FleetTimeline.DAY;
import static io.heliograph.bench.detection.FleetTimeline.END;
import static io.heliograph.bench.detection.FleetTimeline.HOUR;

/**
 * One operation's expected behaviour in each step, before noise. Durations are log-normal with a
 * slow tail. Events and faults edit the arrays.
 */
final class OperationPlan {

  private static final int NIGHTLY_JOB_STEPS = 60;

  final int service;
  final int number;
  final double callsPerSecond;
  final double meanLogMillis;
  final double logDeviation;
  final double tailShare;
  final double errorRatio;

  /** Standard deviation of the slow noise in the mean log duration. */
  final double durationDrift;

  final double[] rateFactor = new double[END];
  final double[] addedLogDuration = new double[END];
  final double[] addedErrorRatio = new double[END];
  final double[] addedTailShare = new double[END];

  /**
   * @param weekendFactor the traffic multiplier on weekends
   * @param amplitude the amplitude of the traffic's daily cycle
   */
  OperationPlan(
      int service,
      int number,
      double callsPerSecond,
      double weekendFactor,
      double amplitude,
      Distributions random) {
    this.service = service;
    this.number = number;
    this.callsPerSecond = callsPerSecond;
    meanLogMillis = Math.log(5 + 200 * random.uniform());
    logDeviation = 0.4 + 0.6 * random.uniform();
    tailShare = 0.01 + 0.03 * random.uniform();
    errorRatio = Math.exp(Math.log(0.0005) + random.uniform() * Math.log(40));
    durationDrift = 0.02 + 0.04 * random.uniform();

    boolean hasNightlyJob = random.below(4) == 0;
    int jobStart = random.below(DAY - 100);
    double dayFactor = 1;
    for (int step = 0; step < END; step++) {
      int ofDay = step % DAY;
      if (ofDay == 0) {
        dayFactor = Math.exp(0.07 * random.normal());
      }
      rateFactor[step] =
          Math.max(0.05, 1 + amplitude * dailyCycle((double) ofDay / HOUR))
              * (FleetTimeline.isWeekend(step) ? weekendFactor : 1)
              * dayFactor;
      if (hasNightlyJob && ofDay >= jobStart && ofDay < jobStart + NIGHTLY_JOB_STEPS) {
        rateFactor[step] *= 2.5;
        addedLogDuration[step] += 0.4;
      }
    }
  }

  private static double dailyCycle(double hour) {
    return Math.sin((hour - 9) / 24 * 2 * Math.PI) + 0.3 * Math.sin((hour - 4) / 12 * 2 * Math.PI);
  }
}
