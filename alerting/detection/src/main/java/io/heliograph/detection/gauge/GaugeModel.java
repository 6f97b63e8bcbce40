package io.heliograph.detection.gauge;

import java.time.Duration;
import java.util.Optional;

/**
 * The usual range of a series of values, such as a queue's length: the median of the last hours,
 * shifted by the pattern of the day and the week, and as wide to both sides as values deviated in
 * the last week. All of these are quantiles, so that a few odd values change nothing. A fault of
 * some hours does not hide the next one, and a change that lasts longer is taken as usual. Learning
 * is deterministic.
 *
 * <p>Confined to one thread.
 */
public final class GaugeModel {

  private static final Duration LEVEL = Duration.ofHours(6);
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration ERRORS = Duration.ofDays(7);

  /** Fewer values than these say nothing. */
  private static final int FEWEST = 12;

  /** The width covers the deviations of 99 of 100 values, and some room. */
  private static final double QUANTILE = 0.99;

  private static final double ROOM = 1.5;

  /** A value that hardly ever changes may still change by this part of itself. */
  private static final double LEAST_PART = 0.02;

  /** A deviation for a longer part of the day is no fault. */
  private static final double FAULT_PART = 0.1;

  private final LatestValues level;
  private final LatestValues day;
  private final LatestValues errors;
  private final WeekPattern pattern;

  private int count;
  private boolean isEverNegative;

  /**
   * @param stepSeconds from one value that is learned to the next
   */
  public GaugeModel(int stepSeconds) {
    if (stepSeconds <= 0) {
      throw new IllegalArgumentException("step: " + stepSeconds + " s (expected: 1 or more)");
    }
    level = new LatestValues(steps(LEVEL, stepSeconds, 3));
    day = new LatestValues(steps(DAY, stepSeconds, 24));
    errors = new LatestValues(steps(ERRORS, stepSeconds, 24));
    pattern = new WeekPattern(stepSeconds);
  }

  private static int steps(Duration time, int stepSeconds, int least) {
    return (int) Math.max(least, time.toSeconds() / stepSeconds);
  }

  /** The usual range at a time; empty until enough has been learned. */
  public Optional<UsualRange> usual(long unixSeconds) {
    if (count < FEWEST) {
      return Optional.empty();
    }
    double expected = expected(unixSeconds);
    double width = width(expected);
    double low = expected - width;
    return Optional.of(
        new UsualRange(isEverNegative ? low : Math.max(0, low), expected, expected + width));
  }

  private double expected(long unixSeconds) {
    return level.quantile(0.5) + pattern.offset(unixSeconds);
  }

  private double width(double expected) {
    return ROOM * errors.quantile(QUANTILE) + LEAST_PART * Math.abs(expected) + Float.MIN_NORMAL;
  }

  /**
   * How far off a value can count as at most. While few are known each of them decides, so that
   * those outside of the range must not make it wider.
   */
  private double mostBelieved(double expected) {
    if (count < FEWEST) {
      return Double.MAX_VALUE;
    }
    double known = errors.isHalfFull() ? width(expected) : errors.quantile(QUANTILE);
    return Math.max(known, day.spread(FAULT_PART));
  }

  /**
   * Takes the next value. One that is no number, or that a {@code float} has no room for, teaches
   * nothing.
   */
  public void learn(long unixSeconds, double value) {
    if (!Float.isFinite((float) value)) {
      return;
    }
    double expected = expected(unixSeconds);
    double most = mostBelieved(expected);
    if (count > 0) {
      errors.add(Math.min(Math.abs(value - expected), most));
    }
    level.add(value - pattern.offset(unixSeconds));
    day.add(value);
    pattern.learn(unixSeconds, value - day.quantile(0.5), most);
    isEverNegative |= value < 0;
    count++;
  }
}
