package io.heliograph.analysis.change;

import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.logindex.pattern.MessagePattern;
import java.util.List;

/**
 * Detects log records that were sampled together with their traces, at another rate in the baseline
 * than in the range. Spans carry their sampling rate, but log records do not.
 *
 * @param now the spans of the range
 * @param before the spans of the baseline
 */
record LogSampling(SpanMetrics now, SpanMetrics before) {

  /** A smaller difference between the sampling rates is ignored. */
  private static final double MIN_LOG_RATIO = Math.log(1.2);

  /**
   * The factor that makes baseline counts comparable. It is 1 unless the typical pattern follows
   * the stored spans more closely than it follows the traffic.
   */
  double baselineWeight(List<MessagePattern> patterns) {
    double[] ratios =
        patterns.stream()
            .filter(pattern -> pattern.compared().count() > 0)
            .mapToDouble(pattern -> (double) pattern.count() / pattern.compared().count())
            .sorted()
            .toArray();
    if (ratios.length == 0 || now.getStoredSpanCount() == 0 || before.getStoredSpanCount() == 0) {
      return 1;
    }
    double typical = ratios[ratios.length / 2];
    double traffic = (double) now.getSpanCount() / before.getSpanCount();
    double stored = (double) now.getStoredSpanCount() / before.getStoredSpanCount();
    boolean isSampled =
        distance(stored, traffic) >= MIN_LOG_RATIO
            && distance(typical, stored) < distance(typical, traffic);
    return isSampled ? stored / traffic : 1;
  }

  private static double distance(double ratio, double other) {
    return Math.abs(Math.log(ratio / other));
  }
}
