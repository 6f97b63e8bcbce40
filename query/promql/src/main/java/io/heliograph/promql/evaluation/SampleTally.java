package io.heliograph.promql.evaluation;

import java.util.Arrays;

/**
 * Counts the samples that one thread reads, until they are added to the query's statistics.
 * Confined to one thread.
 */
public final class SampleTally {

  private final SampleCounts total;
  private final long[] atStep;
  private long samples;
  private long series;
  private long maxSamplesPerSeries;

  /** Series with the same sample times pass the same array, which is then summed only once. */
  private int[] repeated = new int[0];

  private int repeatedFrom;
  private int repeats;

  /**
   * @param steps number of steps that are counted separately: the query's, or 0 in a subquery
   */
  SampleTally(SampleCounts total, int steps) {
    this.total = total;
    this.atStep = new long[steps];
  }

  /**
   * Counts a series.
   *
   * @param counts its samples at each active step; the array must not be changed afterwards
   */
  @SuppressWarnings({"ArrayEquals", "ReferenceEquality"}) // Identity only saves work.
  public void add(ActiveSteps active, int[] counts) {
    if (counts != repeated) {
      addRepeats();
      repeated = counts;
      repeatedFrom = active.from();
    }
    repeats++;
  }

  private void addRepeats() {
    if (repeats == 0) {
      return;
    }
    long seriesSamples = 0;
    for (int count : repeated) {
      seriesSamples += count;
    }
    for (int i = 0; atStep.length > 0 && i < repeated.length; i++) {
      atStep[repeatedFrom + i] += (long) repeats * repeated[i];
    }
    samples += repeats * seriesSamples;
    series += repeats;
    maxSamplesPerSeries = Math.max(maxSamplesPerSeries, seriesSamples);
    repeats = 0;
  }

  /** Moves the counts to the query's statistics. */
  public void flush() {
    addRepeats();
    total.add(series, samples, maxSamplesPerSeries, atStep);
    Arrays.fill(atStep, 0);
    samples = 0;
    series = 0;
    maxSamplesPerSeries = 0;
  }
}
