package io.heliograph.analysis.change;

import java.util.HashMap;
import java.util.Map;

/**
 * The series that a comparison reads. If there are too many, the metrics with the most series are
 * sampled down to a common number, and the others are read in full. Immutable.
 *
 * @param ratios the sampling ratio of each sampled metric, by name
 */
record SeriesSample(Map<String, Double> ratios) {

  /**
   * Chooses a sample.
   *
   * @param counts the number of series of each metric
   * @param seriesMax the expected size of a sample
   */
  static SeriesSample of(Map<String, Long> counts, int seriesMax) {
    double limit = seriesPerMetric(counts, seriesMax);
    Map<String, Double> ratios = new HashMap<>();
    counts.forEach((metric, count) -> {
      if (count > limit) {
        ratios.put(metric, limit / count);
      }
    });
    return new SeriesSample(ratios);
  }

  /** Divides the sample equally among the metrics; the rest of a small one goes to the others. */
  private static double seriesPerMetric(Map<String, Long> counts, int seriesMax) {
    long[] ascending = counts.values().stream().mapToLong(Long::longValue).sorted().toArray();
    double remaining = seriesMax;
    for (int i = 0; i < ascending.length; i++) {
      double equalPart = remaining / (ascending.length - i);
      if (ascending[i] > equalPart) {
        return equalPart;
      }
      remaining -= ascending[i];
    }
    return Double.POSITIVE_INFINITY;
  }

  boolean isSampled(String metric) {
    return ratios.containsKey(metric);
  }

  double ratio(String metric) {
    return ratios.getOrDefault(metric, 1.0);
  }
}
