package io.heliograph.gateway.jaeger.ui;

import io.heliograph.api.v1.DurationHistogram;
import io.heliograph.api.v1.SpanMetrics;
import java.util.Comparator;
import java.util.List;

/** A sliding window of span totals over steps. Confined to the request's thread. */
final class SpanWindow {

  /** The lowest bucket, which holds 1 ns. */
  private static final int BUCKET_MIN = -1;

  private static final int BUCKETS = 8 * Long.SIZE;

  /**
   * Spans that started in a step.
   *
   * @param number the index of the step
   */
  record Step(int number, SpanMetrics metrics) {}

  private final List<Step> steps;
  private final long[] counts = new long[BUCKETS];
  private long zeroCount;
  private long spanCount;
  private long errorCount;
  private int addedSteps;
  private int removedSteps;

  /**
   * @param steps several may have the same number
   */
  SpanWindow(List<Step> steps) {
    this.steps = steps.stream().sorted(Comparator.comparingInt(Step::number)).toList();
  }

  /**
   * Advances the window.
   *
   * @param from its first step; must not decrease
   * @param to its end step, exclusive
   */
  void moveTo(int from, int to) {
    while (addedSteps < steps.size() && steps.get(addedSteps).number() < to) {
      add(steps.get(addedSteps++).metrics(), 1);
    }
    while (removedSteps < addedSteps && steps.get(removedSteps).number() < from) {
      add(steps.get(removedSteps++).metrics(), -1);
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

  /** The error ratio; NaN without spans. */
  double errorShare() {
    return (double) errorCount / spanCount;
  }

  /**
   * A duration quantile in nanoseconds, accurate to 4.5%; NaN without spans. Needs histograms.
   *
   * @param quantile 0 to 1
   */
  double quantileNanos(double quantile) {
    if (spanCount == 0) {
      return Double.NaN;
    }
    long rank = Math.max(1, (long) Math.ceil(quantile * spanCount));
    long cumulativeCount = zeroCount;
    int bucket = BUCKET_MIN - 1;
    while (cumulativeCount < rank) {
      bucket++;
      cumulativeCount += counts[bucket - BUCKET_MIN];
    }
    return bucket < BUCKET_MIN ? 0 : Math.pow(2, (bucket + 0.5) / 8);
  }
}
