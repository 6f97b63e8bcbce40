package io.heliograph.promql.series;

import java.util.List;

/**
 * A series with its samples in some range of time; at one time there is one of either kind.
 *
 * @param summaries of all numbers, oldest first, in place of {@code floats}; only where they will
 *     do
 * @param areDeltas whether a sample is what was counted since the one before, not since a begin
 * @param counters each by itself, if these are the samples of several in turn that nothing tells
 *     apart but when they began: their values add up. Empty if it is one
 */
public record StoredSeries(
    Labels labels,
    FloatSamples floats,
    HistogramSamples histograms,
    List<SampleSummary> summaries,
    boolean areDeltas,
    List<StoredSeries> counters) {

  public StoredSeries {
    summaries = List.copyOf(summaries);
    counters = List.copyOf(counters);
  }

  /** A series with every sample, none of which is a delta. */
  public StoredSeries(Labels labels, FloatSamples floats, HistogramSamples histograms) {
    this(labels, floats, histograms, List.of(), false, List.of());
  }

  /** This series with samples that stay valid when the source reuses its buffer. */
  public StoredSeries copy() {
    return new StoredSeries(labels, floats.copy(), histograms, summaries, areDeltas, counters);
  }
}
