package io.heliograph.demo.trading;

import java.time.Duration;

/**
 * The rate of new traces outside bursts, which peaks in the early afternoon and is lowest at night.
 *
 * <p>Immutable.
 *
 * @param tracesPerSecond the rate at {@code unixNanos}
 * @param share the sampled fraction of traces; only sampled traces are simulated
 */
public record Demand(double tracesPerSecond, long unixNanos, double share) {
  private static final double SWING = 0.3;
  private static final double DAY_NANOS = Duration.ofDays(1).toNanos();
  private static final double PEAK_NANOS = Duration.ofHours(14).toNanos();

  /** Creates an unsampled demand with the given current rate. */
  public static Demand all(double tracesPerSecond, long unixNanos) {
    return new Demand(tracesPerSecond, unixNanos, 1);
  }

  /**
   * Creates a demand that is sampled to stay within the given rate. The sampling ratio is a power
   * of two, so each simulated trace represents a whole number of traces.
   */
  public static Demand sample(
      double tracesPerSecond, long unixNanos, double simulatedPerSecondMax) {
    double share = 1;
    while (tracesPerSecond * share > simulatedPerSecondMax) {
      share /= 2;
    }
    return new Demand(tracesPerSecond, unixNanos, share);
  }

  /** Returns the simulated traces per second at the given time. */
  double at(long timeUnixNanos) {
    return tracesPerSecond * share * timeOfDayFactor(timeUnixNanos) / timeOfDayFactor(unixNanos);
  }

  private static double timeOfDayFactor(long unixNanos) {
    return 1 + SWING * Math.cos(2 * Math.PI * (unixNanos % DAY_NANOS - PEAK_NANOS) / DAY_NANOS);
  }
}
