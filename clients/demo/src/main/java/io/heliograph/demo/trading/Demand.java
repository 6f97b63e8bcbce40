package io.heliograph.demo.trading;

import java.time.Duration;

/**
 * How many traces begin each second outside bursts: most in the early afternoon, fewest at night.
 *
 * <p>Immutable.
 *
 * @param tracesPerSecond at {@code unixNanos}
 * @param share the part of the traces that there is telemetry of; only these are simulated
 */
public record Demand(double tracesPerSecond, long unixNanos, double share) {
  private static final double SWING = 0.3;
  private static final double DAY_NANOS = Duration.ofDays(1).toNanos();
  private static final double PEAK_NANOS = Duration.ofHours(14).toNanos();

  /** All traces, as many as now. */
  public static Demand all(double tracesPerSecond, long unixNanos) {
    return new Demand(tracesPerSecond, unixNanos, 1);
  }

  /**
   * As many of them as may be simulated: one of two, four, eight and so on, so that each stands for
   * a whole number.
   */
  public static Demand sample(
      double tracesPerSecond, long unixNanos, double simulatedPerSecondMax) {
    double share = 1;
    while (tracesPerSecond * share > simulatedPerSecondMax) {
      share /= 2;
    }
    return new Demand(tracesPerSecond, unixNanos, share);
  }

  /** Simulated traces per second at a time. */
  double at(long timeUnixNanos) {
    return tracesPerSecond * share * ofDay(timeUnixNanos) / ofDay(unixNanos);
  }

  private static double ofDay(long unixNanos) {
    return 1 + SWING * Math.cos(2 * Math.PI * (unixNanos % DAY_NANOS - PEAK_NANOS) / DAY_NANOS);
  }
}
