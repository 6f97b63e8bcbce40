package io.heliograph.promql.evaluation;

/** Counts what the selectors of a query read. Thread-safe. */
final class SampleCounts {

  private final Steps steps;
  private final long[] atStep;
  private long samples;
  private long series;
  private long kept;
  private long peak;

  /**
   * @param steps of the query
   */
  SampleCounts(Steps steps) {
    this.steps = steps;
    this.atStep = new long[steps.count()];
  }

  /**
   * Adds a series that was read.
   *
   * @param ofSeries steps at which it was
   * @param counts its samples at each of those
   */
  synchronized void add(Steps ofSeries, int[] counts) {
    boolean isQuery = ofSeries.equals(steps);
    long all = 0;
    for (int step = 0; step < counts.length; step++) {
      all += counts[step];
      if (isQuery) {
        atStep[step] += counts[step];
      }
    }
    samples += all;
    series++;
    peak = Math.max(peak, kept + all);
  }

  /** Values of a series are kept until others are there. */
  synchronized void keep(long values) {
    kept += values;
    peak = Math.max(peak, kept);
  }

  synchronized QueryStatistics statistics() {
    return new QueryStatistics(samples, peak, series, atStep.clone());
  }
}
