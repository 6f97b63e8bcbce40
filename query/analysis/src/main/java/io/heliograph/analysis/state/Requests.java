package io.heliograph.analysis.state;

import io.heliograph.tracestore.red.Red;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The requests of a period. Times and durations are nanoseconds.
 *
 * @param count weighted for sampling
 * @param samples the effective sample size: the stored spans, or fewer if their weights differ
 */
record Requests(
    long start,
    long end,
    double count,
    double samples,
    double errorRatio,
    double mean,
    double p50,
    double p90,
    double p99) {

  /** The samples that a median needs. */
  static final int FEW = 20;

  /** The samples that a baseline or a 90th percentile needs. */
  static final int ENOUGH = 100;

  private static final int ERRORS_MIN = 3;
  private static final double ERROR_RISE_MIN = 0.002;

  /** Four standard deviations, because each refresh of a page runs many tests. */
  private static final double DEVIANCE_MIN = 16;

  static Requests of(long start, long end, Red red) {
    double count = (double) Math.max(1, red.spanCount());
    return new Requests(
        start,
        end,
        count,
        (double) Math.max(1, red.storedSpanCount()),
        (double) red.errorCount() / count,
        red.weightedNanos() / count,
        (double) red.durations().quantile(0.5),
        (double) red.durations().quantile(0.9),
        (double) red.durations().quantile(0.99));
  }

  /** Adds up the steps of a period. */
  static Requests sum(long start, long end, List<Requests> steps) {
    Requests sum = steps.stream().reduce(none(start, end), Requests::plus);
    return new Requests(
        start,
        end,
        sum.count,
        Math.rint(sum.samples),
        sum.errorRatio,
        sum.mean,
        median(steps, Requests::p50),
        median(steps, Requests::p90),
        median(steps, Requests::p99));
  }

  static Requests none(long start, long end) {
    return new Requests(start, end, 0, 0, 0, 0, 0, 0, 0);
  }

  /** Adds a step, except for its period and percentiles. The sample size is Kish's. */
  Requests plus(Requests step) {
    double total = count + step.count;
    double squares =
        (count == 0 ? 0 : count * count / samples) + step.count * step.count / step.samples;
    return new Requests(
        start,
        end,
        total,
        total * total / squares,
        (count * errorRatio + step.count * step.errorRatio) / total,
        (count * mean + step.count * step.mean) / total,
        p50,
        p90,
        p99);
  }

  /** Steps count by their length, so that one large batch of fast requests does not decide. */
  private static double median(List<Requests> steps, ToDoubleFunction<Requests> figure) {
    long remaining = steps.stream().mapToLong(Requests::nanos).sum() / 2;
    for (Requests step : steps.stream().sorted(Comparator.comparingDouble(figure)).toList()) {
      remaining -= step.nanos();
      if (remaining < 0) {
        return figure.applyAsDouble(step);
      }
    }
    return 0;
  }

  long nanos() {
    return end - start;
  }

  double perSecond() {
    return count * 1e9 / (double) Math.max(1, nanos());
  }

  /** Whether the error ratio is high enough to matter, regardless of chance. */
  boolean hasDoubledErrors(Requests baseline) {
    return errorRatio >= Math.max(2 * baseline.errorRatio, baseline.errorRatio + ERROR_RISE_MIN);
  }

  /** Whether the error ratio has doubled, and not by chance. A G-test is valid for small counts. */
  boolean hasMoreErrors(Requests baseline) {
    double pooled =
        (errorRatio * samples + baseline.errorRatio * baseline.samples)
            / (samples + baseline.samples);
    return Math.round(errorRatio * samples) >= ERRORS_MIN
        && hasDoubledErrors(baseline)
        && deviance(pooled) + baseline.deviance(pooled) >= DEVIANCE_MIN;
  }

  private double deviance(double expectedRatio) {
    return 2
        * samples
        * (term(errorRatio, expectedRatio) + term(1 - errorRatio, 1 - expectedRatio));
  }

  private static double term(double observed, double expected) {
    return observed > 0 ? observed * Math.log(observed / expected) : 0;
  }

  /**
   * A percentile must double and pass the baseline's next one. Where durations have several modes,
   * a percentile between two of them multiplies by chance; the p99 is not used for that reason.
   */
  boolean isSlower(Requests baseline) {
    return hasSlowerMedian(baseline)
        || (samples >= ENOUGH && p90 > Math.max(2 * baseline.p90, baseline.p99));
  }

  boolean hasSlowerMedian(Requests baseline) {
    return samples >= FEW && p50 > Math.max(2 * baseline.p50, baseline.p90);
  }
}
