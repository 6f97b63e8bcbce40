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

  /** Begins to count series that are read at some steps. */
  SampleTally tally(Steps ofSeries) {
    return new SampleTally(this, ofSeries.equals(steps) ? steps.count() : 0);
  }

  /**
   * Adds series that were read.
   *
   * @param mostOfSeries samples of the largest one
   * @param counts samples at each step of the query; empty for a subquery
   */
  synchronized void add(long seriesCount, long sampleCount, long mostOfSeries, long[] counts) {
    for (int step = 0; step < counts.length; step++) {
      atStep[step] += counts[step];
    }
    samples += sampleCount;
    series += seriesCount;
    peak = Math.max(peak, kept + mostOfSeries);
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
