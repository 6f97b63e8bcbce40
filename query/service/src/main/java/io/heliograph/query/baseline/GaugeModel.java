package io.heliograph.query.baseline;

import java.time.Duration;
import java.util.Optional;

/**
 * Learns the baseline range of a series, such as a queue length. The centre is the median of the
 * last hours, adjusted by the daily and weekly pattern. The width comes from the deviations of the
 * last week. Both use quantiles, so a few outliers have no effect. A fault of several hours does
 * not hide the next one, and a longer change becomes the new baseline. Training is deterministic.
 *
 * <p>Confined to one thread.
 */
public final class GaugeModel {

  private static final Duration LEVEL_WINDOW = Duration.ofHours(6);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration ERROR_WINDOW = Duration.ofDays(7);

  /** The minimum number of values for a baseline. */
  private static final int VALUES_MIN = 12;

  /** The width covers 99% of the deviations, plus a margin. */
  private static final double QUANTILE = 0.99;

  private static final double MARGIN_FACTOR = 1.5;

  /** The minimum width as a fraction of the value, for nearly constant series. */
  private static final double WIDTH_FRACTION_MIN = 0.02;

  /** A deviation that lasts longer than this fraction of a day is not treated as a fault. */
  private static final double FAULT_DAY_FRACTION = 0.1;

  private final SlidingQuantiles level;
  private final SlidingQuantiles day;
  private final SlidingQuantiles errors;
  private final WeekPattern pattern;

  private int count;
  private boolean isEverNegative;

  /**
   * @param stepSeconds the interval between training values
   */
  public GaugeModel(int stepSeconds) {
    if (stepSeconds <= 0) {
      throw new IllegalArgumentException(
          "invalid step: " + stepSeconds + " s (expected: 1 or more)");
    }
    level = new SlidingQuantiles(steps(LEVEL_WINDOW, stepSeconds, 3));
    day = new SlidingQuantiles(steps(DAY, stepSeconds, 24));
    errors = new SlidingQuantiles(steps(ERROR_WINDOW, stepSeconds, 24));
    pattern = new WeekPattern(stepSeconds);
  }

  private static int steps(Duration time, int stepSeconds, int minSteps) {
    return (int) Math.max(minSteps, time.toSeconds() / stepSeconds);
  }

  /** The baseline range at a time; empty until there are enough values. */
  public Optional<BaselineRange> baseline(long unixSeconds) {
    if (count < VALUES_MIN) {
      return Optional.empty();
    }
    double expected = expected(unixSeconds);
    double width = width(expected);
    double low = expected - width;
    return Optional.of(
        new BaselineRange(isEverNegative ? low : Math.max(0, low), expected, expected + width));
  }

  private double expected(long unixSeconds) {
    return level.quantile(0.5) + pattern.offset(unixSeconds);
  }

  private double width(double expected) {
    return MARGIN_FACTOR * errors.quantile(QUANTILE)
        + WIDTH_FRACTION_MIN * Math.abs(expected)
        + Float.MIN_NORMAL;
  }

  /**
   * The cap on a value's deviation in training. With few values, each has a large effect, so
   * outliers must not widen the range.
   */
  private double maxLearnedDeviation(double expected) {
    if (count < VALUES_MIN) {
      return Double.MAX_VALUE;
    }
    double known = errors.isHalfFull() ? width(expected) : errors.quantile(QUANTILE);
    return Math.max(known, day.spread(FAULT_DAY_FRACTION));
  }

  /** Trains on the next value. Ignores NaN and values outside the finite {@code float} range. */
  public void learn(long unixSeconds, double value) {
    if (!Float.isFinite((float) value)) {
      return;
    }
    double expected = expected(unixSeconds);
    double maxDeviation = maxLearnedDeviation(expected);
    if (count > 0) {
      errors.add(Math.min(Math.abs(value - expected), maxDeviation));
    }
    level.add(value - pattern.offset(unixSeconds));
    day.add(value);
    pattern.learn(unixSeconds, value - day.quantile(0.5), maxDeviation);
    isEverNegative |= value < 0;
    count++;
  }
}
