package io.heliograph.analysis.slo.objective;

import static io.heliograph.metricstore.span.LatencyBounds.SECONDS;

import io.heliograph.syntax.GoNumbers;
import java.util.Collections;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The longest duration of a good request, and its position among the histogram's buckets. */
public record LatencyThreshold(long nanos) {

  public LatencyThreshold {
    if (nanos / 1e9 < SECONDS.getFirst() || nanos / 1e9 > SECONDS.getLast()) {
      throw new IllegalArgumentException(
          "requests.latency_threshold_nanos: %s (expected: %s to %s)"
              .formatted(
                  millis(nanos / 1e9), millis(SECONDS.getFirst()), millis(SECONDS.getLast())));
    }
  }

  /** The threshold as a TraceQL duration. */
  String text() {
    return nanos % 1_000_000 == 0 ? nanos / 1_000_000 + "ms" : nanos + "ns";
  }

  /**
   * PromQL for the number of requests within the threshold. Between two bounds, it interpolates on
   * a logarithmic scale, as {@code histogram_fraction} does for exponential buckets.
   *
   * @param bucket returns PromQL for the count of the bucket with an {@code le} label
   */
  String countWithin(UnaryOperator<String> bucket) {
    int index = Collections.binarySearch(SECONDS, nanos / 1e9);
    if (index >= 0) {
      return bucket.apply(GoNumbers.plain(SECONDS.get(index)));
    }
    double lower = SECONDS.get(-index - 2);
    double upper = SECONDS.get(-index - 1);
    // A multiple of a power of two keeps the result exact if both counts are equal.
    double share = Math.rint(1024 * Math.log(nanos / 1e9 / lower) / Math.log(upper / lower)) / 1024;
    return "(%s * %s + %s * %s)"
        .formatted(
            GoNumbers.plain(1 - share),
            bucket.apply(GoNumbers.plain(lower)),
            GoNumbers.plain(share),
            bucket.apply(GoNumbers.plain(upper)));
  }

  /** A notice that counts are estimates, unless the threshold is a bucket's bound. */
  public Optional<String> notice() {
    int index = Collections.binarySearch(SECONDS, nanos / 1e9);
    return index >= 0
        ? Optional.empty()
        : Optional.of(
            "Requests between %1$s and %2$s share a histogram bucket, so the number above %3$s is an estimate. Thresholds of %1$s and %2$s are exact."
                .formatted(
                    millis(SECONDS.get(-index - 2)),
                    millis(SECONDS.get(-index - 1)),
                    millis(nanos / 1e9)));
  }

  private static String millis(double seconds) {
    return GoNumbers.plain(Math.rint(seconds * 1e9) / 1e6) + " ms";
  }
}
