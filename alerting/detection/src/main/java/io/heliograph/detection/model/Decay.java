package io.heliograph.detection.model;

/** Factors of exponential decay, applied in each step. */
final class Decay {

  /** Sums of about 90 s, 10 min and an hour, in which changes are looked for. */
  private static final double[] SUMS = {0.8, 0.967, 0.9944};

  /** How many sums there are. */
  static final int SCALES = SUMS.length;

  /** Half is forgotten in a day. */
  static final double DAY = StrictMath.pow(0.5, 1 / 8640.0);

  /** Half is forgotten in three hours. */
  static final double HOURS = StrictMath.pow(0.5, 1 / 1080.0);

  /** Half is forgotten in twenty minutes. */
  static final double MINUTES = StrictMath.pow(0.5, 1 / 120.0);

  /** Half is forgotten in five minutes. */
  static final double SHORT = StrictMath.pow(0.5, 1 / 30.0);

  private Decay() {}

  static double ofScale(int scale) {
    return SUMS[scale];
  }
}
