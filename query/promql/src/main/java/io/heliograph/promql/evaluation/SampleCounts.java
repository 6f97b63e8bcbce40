package io.heliograph.promql.evaluation;

/** Counts the samples and series that a query's selectors read. Thread-safe. */
final class SampleCounts {

  private final EvaluationSteps steps;
  private final long[] atStep;
  private long samples;
  private long series;
  private long buffered;
  private long peak;

  /**
   * @param steps the query's steps
   */
  SampleCounts(EvaluationSteps steps) {
    this.steps = steps;
    this.atStep = new long[steps.count()];
  }

  /** Creates a counter for series that are read at the given steps. */
  SampleTally tally(EvaluationSteps seriesSteps) {
    return new SampleTally(this, seriesSteps.equals(steps) ? steps.count() : 0);
  }

  /**
   * Adds series that were read.
   *
   * @param maxSamplesPerSeries sample count of the largest series
   * @param counts samples at each step of the query; empty for a subquery
   */
  synchronized void add(
      long seriesCount, long sampleCount, long maxSamplesPerSeries, long[] counts) {
    for (int step = 0; step < counts.length; step++) {
      atStep[step] += counts[step];
    }
    samples += sampleCount;
    series += seriesCount;
    peak = Math.max(peak, buffered + maxSamplesPerSeries);
  }

  /** Accounts for the values of a buffered series. */
  synchronized void keep(long values) {
    buffered += values;
    peak = Math.max(peak, buffered);
  }

  synchronized QueryStatistics statistics() {
    return new QueryStatistics(samples, peak, series, atStep.clone());
  }
}
