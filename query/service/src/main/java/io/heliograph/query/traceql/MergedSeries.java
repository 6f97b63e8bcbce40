package io.heliograph.query.traceql;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SeriesAccumulator;
import java.util.List;
import java.util.Optional;

/**
 * The result of one scan on all shards.
 *
 * @param warnings empty if every shard that responded read all its spans
 * @param truncation the start times that all shards read, if a limit stopped one
 */
public record MergedSeries(
    SeriesAccumulator total, List<Warning> warnings, Optional<Truncation> truncation) {

  MergedSeries(SeriesAccumulator total, List<Warning> warnings) {
    this(total, warnings, Truncation.of(warnings));
  }

  public TraceMetrics.Found found(MetricSteps steps) {
    return new TraceMetrics.Found(
        steps, total.series(), total.intervals(), total.weighted(), warnings, truncation);
  }
}
