package io.heliograph.gateway.jaeger.ui;

import io.heliograph.api.v1.DurationHistogram;
import io.heliograph.api.v1.SpanMetrics;
import java.util.Comparator;
import java.util.List;

/**
 * The sums of those spans that started in some steps, while these move on. Confined to the
 * request's thread.
 */
final class SpanWindow {

  /** The bucket of 1 ns, the least that there is. */
  private static final int BUCKET_MIN = -1;

  private static final int BUCKETS = 8 * Long.SIZE;

  /**
   * Spans that started in a step.
   *
   * @param number of the step
   */
  record Step(int number, SpanMetrics metrics) {}

  private final List<Step> steps;
  private final long[] counts = new long[BUCKETS];
  private long zeroCount;
  private long spanCount;
  private long errorCount;
  private int entered;
  private int left;

  /**
   * @param steps of which several may have the same number
   */
  SpanWindow(List<Step> steps) {
    this.steps = steps.stream().sorted(Comparator.comparingInt(Step::number)).toList();
  }

  /**
   * Moves on.
   *
   * @param from first step of the window, not before the last one's
   * @param to the step behind it
   */
  void moveTo(int from, int to) {
    while (entered < steps.size() && steps.get(entered).number() < to) {
      add(steps.get(entered++).metrics(), 1);
    }
    while (left < entered && steps.get(left).number() < from) {
      add(steps.get(left++).metrics(), -1);
    }
  }

  private void add(SpanMetrics metrics, int sign) {
    spanCount += sign * metrics.getSpanCount();
    errorCount += sign * metrics.getErrorCount();
    DurationHistogram durations = metrics.getHistogram();
    zeroCount += sign * durations.getZeroCount();
    for (int i = 0; i < durations.getCountsCount(); i++) {
      counts[durations.getOffset() - BUCKET_MIN + i] += sign * durations.getCounts(i);
    }
  }

  long spanCount() {
    return spanCount;
  }

  /** Which share of the spans failed; not a number without spans. */
  double errorShare() {
    return (double) errorCount / spanCount;
  }

  /**
   * A duration in nanoseconds that a share of the spans did not exceed, at most 4.5 % off; not a
   * number without spans. Needs histograms.
   *
   * @param share 0 to 1
   */
  double quantileNanos(double share) {
    if (spanCount == 0) {
      return Double.NaN;
    }
    long wanted = Math.max(1, (long) Math.ceil(share * spanCount));
    long below = zeroCount;
    int bucket = BUCKET_MIN - 1;
    while (below < wanted) {
      bucket++;
      below += counts[bucket - BUCKET_MIN];
    }
    return bucket < BUCKET_MIN ? 0 : Math.pow(2, (bucket + 0.5) / 8);
  }
}
