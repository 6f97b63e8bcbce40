package io.heliograph.promql.range;

/**
 * Extrapolates the change between the first and last sample of a range to the whole range, because
 * samples rarely fall on its boundaries.
 *
 * <p>If a sample is within about one sample interval of a boundary, the change is extrapolated to
 * that boundary. Otherwise the series is assumed to start or end half an interval away. A counter
 * is never extrapolated below zero, and its initial value is not extrapolated if it is out of
 * proportion to the later increase.
 *
 * @param window the range
 * @param first time of the first sample
 * @param last time of the last sample
 * @param count number of samples
 * @param start the counter's start time; 0 if it is unknown or the series is not a counter
 */
record Extrapolation(Window window, long first, long last, int count, long start) {

  /** A gap of at least this multiple of the average sample interval means a missing sample. */
  private static final double MISSING_SAMPLE_FACTOR = 1.1;

  /** A rate before the first sample above this multiple of the later rate is an initial jump. */
  private static final double INITIAL_JUMP_FACTOR = 100;

  /** Whether the counter started within the range, so that its first sample is also an increase. */
  boolean beganInside() {
    return start != 0 && start > window.start() && start < first;
  }

  /** Whether there are enough samples for a result. */
  boolean isPossible() {
    return count > 1 || beganInside();
  }

  /**
   * The factor for the change between the samples.
   *
   * @param shareAtFirst the counter's value at the first sample, relative to the change that the
   *     factor applies to; infinite for gauges
   */
  double factor(double shareAtFirst) {
    double betweenSamples = (last - first) / 1e3;
    double averageInterval = count > 1 ? betweenSamples / (count - 1) : 0;
    double toEnd = toEnd((window.end() - last) / 1e3, averageInterval);
    if (!beganInside()) {
      double toStart = toEnd((first - window.start()) / 1e3, averageInterval);
      return factor(betweenSamples, Math.min(toStart, betweenSamples * shareAtFirst), toEnd);
    }
    return beginsWithJump(shareAtFirst)
        ? 1 + (1 - shareAtFirst) * toEnd / betweenSamples
        : factor((last - start) / 1e3, 0, toEnd);
  }

  /**
   * Whether the first sample says nothing about the current rate, as when a counter includes events
   * from before its start time.
   */
  private boolean beginsWithJump(double shareAtFirst) {
    return count > 1
        && shareAtFirst <= 1
        && shareAtFirst / (first - start)
            > INITIAL_JUMP_FACTOR * (1 - shareAtFirst) / (last - first);
  }

  /** The factor that extends the sampled interval at both ends. All arguments are in seconds. */
  static double factor(double sampled, double toStart, double toEnd) {
    return sampled == 0 ? 1 : (sampled + toStart + toEnd) / sampled;
  }

  /** The seconds to extrapolate towards a range boundary that is {@code seconds} away. */
  static double toEnd(double seconds, double averageInterval) {
    return seconds >= averageInterval * MISSING_SAMPLE_FACTOR ? averageInterval / 2 : seconds;
  }
}
