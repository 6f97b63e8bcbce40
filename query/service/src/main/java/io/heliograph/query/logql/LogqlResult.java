package io.heliograph.query.logql;

import com.google.common.math.LongMath;
import io.heliograph.api.v1.EvaluationStatistics;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of a LogQL metric query. Immutable.
 *
 * @param warnings the warnings from the log index
 * @param truncation the times of the exact steps, if a limit stopped a scan. The series still have
 *     values in the other steps; {@link #response} removes them
 */
public record LogqlResult(
    QueryResponse metrics, List<Warning> warnings, Optional<Truncation> truncation) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Whether the evaluation itself has warnings or infos. */
  public boolean hasAnnotations() {
    return metrics.getWarningsCount() + metrics.getInfosCount() > 0;
  }

  public LogqlResult with(EvaluationStatistics statistics) {
    return new LogqlResult(
        metrics.toBuilder().setStatistics(statistics).build(), warnings, truncation);
  }

  /** The response, with the cost of the call so far, and only the covered steps. */
  public QueryLogsResponse response(Call call, QueryLogsRequest request) {
    QueryLogsResponse.Builder response =
        QueryLogsResponse.newBuilder()
            .setMetrics(metrics)
            .setStatistics(ApiConversions.statistics(warnings, call.budget().statistics()));
    truncation.ifPresent(covered -> {
      long first = firstStepFrom(covered.coveredFromUnixNanos(), LogqlQueries.steps(request));
      response.getMetricsBuilder().clearSeries().addAllSeries(seriesFrom(first));
      // The last step can be at the end of the request, which a time range excludes.
      long end = LongMath.saturatedAdd(request.getRange().getEndUnixNano(), 1);
      response.getStatisticsBuilder().setCovered(ApiConversions.covered(first, end));
    });
    return response.build();
  }

  /** The time of the first step at or after a time; the greatest value if there is none. */
  public static long firstStepFrom(long unixNanos, EvaluationSteps steps) {
    long millis = Math.max(steps.start(), Math.ceilDiv(unixNanos, NANOS_PER_MILLI));
    long step = Math.ceilDiv(millis - steps.start(), steps.interval());
    return step < steps.count()
        ? (steps.start() + step * steps.interval()) * NANOS_PER_MILLI
        : Long.MAX_VALUE;
  }

  private List<QueriedSeries> seriesFrom(long unixNanos) {
    List<QueriedSeries> covered = new ArrayList<>();
    for (QueriedSeries series : metrics.getSeriesList()) {
      QueriedSeries.Builder kept = series.toBuilder().clearTimesUnixNano().clearValues();
      for (int i = 0; i < series.getValuesCount(); i++) {
        if (series.getTimesUnixNano(i) >= unixNanos) {
          kept.addTimesUnixNano(series.getTimesUnixNano(i)).addValues(series.getValues(i));
        }
      }
      if (kept.getValuesCount() > 0) {
        covered.add(kept.build());
      }
    }
    return covered;
  }
}
