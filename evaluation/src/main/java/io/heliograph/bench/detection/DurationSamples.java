package io.heliograph.bench.detection;

import static io.heliograph.detection.DurationCounts.FIRST;
import static io.heliograph.detection.DurationCounts.LAST;

import io.heliograph.detection.DurationCounts;
import java.util.Arrays;

/**
 * Draws histograms of durations. Their logarithms are logistic, so the durations have a heavy tail
 * that follows a power law.
 */
final class DurationSamples {

  private static final double LOG_TWO = Math.log(2);

  /** The scale of the logistic distribution that is closest to the standard normal one. */
  private static final double SCALE = 1 / 1.702;

  private final Distributions random;
  private final long[] counts = new long[LAST - FIRST + 1];

  DurationSamples(Distributions random) {
    this.random = random;
  }

  /**
   * Adds calls to the current histogram.
   *
   * @param deviation of the logarithm of a duration
   */
  DurationSamples add(int calls, double medianLogMillis, double deviation) {
    if (calls == 0) {
      return this;
    }
    double median = (medianLogMillis - Math.log(1_000)) / LOG_TWO;
    double scale = SCALE * deviation / LOG_TWO;
    int bucket = Math.clamp((long) Math.floor(median - 3 * scale), FIRST, LAST);
    double growth = Math.exp(1 / scale);
    double odds = Math.exp((bucket + 1 - median) / scale);
    double above = 1;
    for (int remaining = calls; remaining > 0; bucket++, odds *= growth) {
      double beyond = bucket == LAST ? 0 : 1 / (1 + odds);
      int longer = random.binomial(remaining, beyond / above);
      counts[bucket - FIRST] += remaining - longer;
      remaining = longer;
      above = beyond;
    }
    return this;
  }

  /** Returns the current histogram, and begins the next. */
  DurationCounts take() {
    int first = 0;
    int end = counts.length;
    while (first < end && counts[first] == 0) {
      first++;
    }
    while (end > first && counts[end - 1] == 0) {
      end--;
    }
    DurationCounts histogram =
        DurationCounts.of(FIRST + first, Arrays.copyOfRange(counts, first, end));
    Arrays.fill(counts, first, end, 0);
    return histogram;
  }
}
