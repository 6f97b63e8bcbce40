package io.heliograph.detection.model;

/** Factors of exponential decay, applied in each step. */
final class Decay {

  /** Decay factors of the sums that detect changes, over about 90 s, 10 min and an hour. */
  private static final double[] SUMS = {0.8, 0.967, 0.9944};

  /** The number of time scales. */
  static final int SCALES = SUMS.length;

  /** A half-life of one day. */
  static final double DAY = StrictMath.pow(0.5, 1 / 8640.0);

  /** A half-life of three hours. */
  static final double HOURS = StrictMath.pow(0.5, 1 / 1080.0);

  /** A half-life of twenty minutes. */
  static final double MINUTES = StrictMath.pow(0.5, 1 / 120.0);

  /** A half-life of five minutes. */
  static final double SHORT = StrictMath.pow(0.5, 1 / 30.0);

  private Decay() {}

  static double ofScale(int scale) {
    return SUMS[scale];
  }
}
