package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleSummary;
import io.heliograph.promql.series.StoredSeries;
import java.util.List;

/**
 * The samples of a series over all ranges of a query, without staleness markers.
 *
 * @param losesName whether the metric name is to be dropped, as in {@link SeriesValues}
 * @param summaries the summaries that replace the floats, as in {@link StoredSeries}
 * @param areDeltas whether the samples have delta temporality, as in {@link StoredSeries}
 * @param counters the individual counters of an interleaved series, as in {@link StoredSeries}
 */
public record RangeSeries(
    Labels labels,
    boolean losesName,
    FloatSamples floats,
    HistogramSamples histograms,
    List<SampleSummary> summaries,
    boolean areDeltas,
    List<RangeSeries> counters) {

  public RangeSeries {
    summaries = List.copyOf(summaries);
    counters = List.copyOf(counters);
  }

  public static RangeSeries of(StoredSeries series) {
    return new RangeSeries(
        series.labels(),
        false,
        series.floats().withoutStale(),
        series.histograms().withoutStale(),
        series.summaries(),
        series.areDeltas(),
        series.counters().isEmpty()
            ? List.of()
            : series.counters().stream().map(RangeSeries::of).toList());
  }

  /** The series as it appears in the result, with the metric name dropped if required. */
  public RangeSeries named() {
    return losesName
        ? new RangeSeries(
            labels.without(SeriesValues.METRIC_LABELS),
            false,
            floats,
            histograms,
            summaries,
            areDeltas,
            counters)
        : this;
  }
}
