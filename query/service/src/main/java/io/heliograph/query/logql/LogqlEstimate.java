package io.heliograph.query.logql;

import io.heliograph.api.v1.ConfidenceIntervals;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logql.metric.MetricEstimate;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.promql.PromqlMessages;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.SampledRows;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * The estimate of all steps of a LogQL metric query. Immutable.
 *
 * @param warnings the warnings from the log index
 */
public record LogqlEstimate(QueryResponse metrics, List<Warning> warnings, SampledRows sample) {

  private static final String PENDING =
      "this query cannot be estimated, so it has values only in the covered range";

  /**
   * The result for a query that cannot be estimated, given a read that finds the size of its range.
   */
  static LogqlEstimate pending(ResultStatistics read) {
    long rows = read.sample().map(SampledRows::representedRows).orElse(0L);
    return new LogqlEstimate(
        QueryResponse.newBuilder().setType("vector").addInfos(PENDING).build(),
        read.warnings(),
        new SampledRows(0, rows, 0, 0, 0, Long.MAX_VALUE));
  }

  static QueryResponse.Builder message(
      MetricEstimate estimate, EvaluationSteps steps, SearchBudget budget) {
    QueryResponse.Builder response = PromqlMessages.response(estimate.result(), steps, budget);
    for (QueriedSeries.Builder series : response.getSeriesBuilderList()) {
      budget.reserve(ApiConversions.VALUE_BYTES * series.getValuesCount());
      Labels labels = Labels.of(series.getLabelsMap());
      for (long time : series.getTimesUnixNanoList()) {
        int step = (int) ((TimeUnit.NANOSECONDS.toMillis(time) - steps.start()) / steps.interval());
        series
            .getConfidenceBuilder()
            .addLower(estimate.lower(labels, step))
            .addUpper(estimate.upper(labels, step));
      }
    }
    return response;
  }

  /** The series with the values of an exact result from a time on, and the estimates before it. */
  public QueryResponse.Builder refinedBy(QueryResponse exact, long fromUnixNanos) {
    if (fromUnixNanos == Long.MAX_VALUE) {
      return metrics.toBuilder();
    }
    Map<Labels, QueriedSeries.Builder> joined = new TreeMap<>();
    metrics.getSeriesList().forEach(series -> append(series, time -> time < fromUnixNanos, joined));
    exact.getSeriesList().forEach(series -> append(series, time -> time >= fromUnixNanos, joined));
    QueryResponse.Builder response = metrics.toBuilder().clearSeries();
    joined.values().stream()
        .filter(series -> series.getValuesCount() > 0)
        .forEach(response::addSeries);
    return ApiWarnings.add(response, ApiWarnings.of(exact));
  }

  private static void append(
      QueriedSeries series, LongPredicate isWanted, Map<Labels, QueriedSeries.Builder> joined) {
    QueriedSeries.Builder into =
        joined.computeIfAbsent(
            Labels.of(series.getLabelsMap()),
            _ -> QueriedSeries.newBuilder().putAllLabels(series.getLabelsMap()));
    ConfidenceIntervals bounds = series.getConfidence();
    for (int i = 0; i < series.getValuesCount(); i++) {
      if (isWanted.test(series.getTimesUnixNano(i))) {
        double value = series.getValues(i);
        into.addTimesUnixNano(series.getTimesUnixNano(i))
            .addValues(value)
            .getConfidenceBuilder()
            .addLower(series.hasConfidence() ? bounds.getLower(i) : value)
            .addUpper(series.hasConfidence() ? bounds.getUpper(i) : value);
      }
    }
  }
}
