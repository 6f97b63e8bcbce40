package io.heliograph.promql.range;

/**
 * How much a counter or gauge changed in a whole range, from how much it did between the first and
 * the last sample there: samples seldom stand at the ends of the range.
 *
 * <p>Where a sample is about as near to an end as samples are to each other, the change goes on to
 * that end; otherwise the series is taken to begin or end half way to the next sample that is
 * missing. A counter does not begin below zero.
 *
 * @param window that was asked for
 * @param first time of the first sample
 * @param last time of the last sample
 * @param count number of samples
 * @param start when the counter began, 0 if that isn't known or it is no counter
 */
record Extrapolation(Window window, long first, long last, int count, long start) {

  /** Distance of samples, relative to their average, from which on one is missing. */
  private static final double MISSING = 1.1;

  /** Whether the counter began in the range: then its first sample is an increase as well. */
  boolean beganInside() {
    return start != 0 && start > window.start() && start < first;
  }

  /** Whether anything can be said. */
  boolean isPossible() {
    return count > 1 || beganInside();
  }

  /**
   * The factor for the change between the samples.
   *
   * @param shareAtFirst the counter's value at the first sample, relative to its increase since;
   *     infinite for gauges
   */
  double factor(double shareAtFirst) {
    double betweenSamples = (last - first) / 1e3;
    double distance = count > 1 ? betweenSamples / (count - 1) : 0;
    double sampled = betweenSamples;
    double toStart = 0;
    if (beganInside()) {
      sampled = (last - start) / 1e3;
    } else {
      toStart = toEnd((first - window.start()) / 1e3, distance);
      toStart = Math.min(toStart, sampled * shareAtFirst);
    }
    double toEnd = toEnd((window.end() - last) / 1e3, distance);
    return factor(sampled, toStart, toEnd);
  }

  /** The factor that extends the sampled seconds by some at both ends. */
  static double factor(double sampled, double toStart, double toEnd) {
    return sampled == 0 ? 1 : (sampled + toStart + toEnd) / sampled;
  }

  /** The seconds by which to extrapolate towards an end of the range that is so far away. */
  static double toEnd(double seconds, double distance) {
    return seconds >= distance * MISSING ? distance / 2 : seconds;
  }
}
