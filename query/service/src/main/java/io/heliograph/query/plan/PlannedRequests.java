package io.heliograph.query.plan;

import com.google.protobuf.Message;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.ListLogStreamsRequest;
import io.heliograph.api.v1.QueryLanguage;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.query.logql.LogqlQueries;
import java.util.Optional;

/** Extracts the query from the request of another API method. */
public final class PlannedRequests {

  private PlannedRequests() {}

  /**
   * Returns the {@link QueryPlans} request for a call; empty unless the call's only condition is a
   * query string.
   */
  public static Optional<GetQueryPlanRequest> of(Message request) {
    return switch (request) {
      case SearchLogsRequest logs when !logs.hasFilter() ->
          query(QueryLanguage.QUERY_LANGUAGE_SEARCH, logs.getQuery(), logs.getRange());
      case GetLogHistogramRequest logs when !logs.hasFilter() ->
          query(QueryLanguage.QUERY_LANGUAGE_SEARCH, logs.getQuery(), logs.getRange());
      case GetLogFacetsRequest logs when !logs.hasFilter() ->
          query(QueryLanguage.QUERY_LANGUAGE_SEARCH, logs.getQuery(), logs.getRange());
      case GetLogPatternsRequest logs when !logs.hasFilter() && logs.getLogql().isEmpty() ->
          query(QueryLanguage.QUERY_LANGUAGE_SEARCH, logs.getQuery(), logs.getRange());
      case ListLogStreamsRequest logs ->
          query(QueryLanguage.QUERY_LANGUAGE_LOGQL, logs.getQuery(), logs.getRange());
      case QueryLogsRequest logs ->
          query(QueryLanguage.QUERY_LANGUAGE_LOGQL, logs.getQuery(), range(logs));
      case SearchTracesRequest traces when !traces.hasFilter() ->
          query(QueryLanguage.QUERY_LANGUAGE_TRACEQL, traces.getQuery(), traces.getRange());
      case QueryTraceMetricsRequest traces ->
          query(QueryLanguage.QUERY_LANGUAGE_TRACEQL, traces.getQuery(), traces.getRange());
      case QueryRequest metrics ->
          query(QueryLanguage.QUERY_LANGUAGE_PROMQL, metrics.getQuery(), range(metrics));
      default -> Optional.empty();
    };
  }

  private static Optional<GetQueryPlanRequest> query(
      QueryLanguage language, String query, TimeRange range) {
    return query.isBlank()
        ? Optional.empty()
        : Optional.of(
            GetQueryPlanRequest.newBuilder()
                .setLanguage(language)
                .setQuery(query)
                .setRange(range)
                .build());
  }

  /** An instant metric query is evaluated only at the end of the range. */
  private static TimeRange range(QueryLogsRequest request) {
    boolean isInstant =
        request.getStepNanos() == 0
            && LogqlQueries.parse("query", request.getQuery()) instanceof MetricExpr;
    return isInstant
        ? request.getRange().toBuilder()
            .setStartUnixNano(request.getRange().getEndUnixNano())
            .build()
        : request.getRange();
  }

  private static TimeRange range(QueryRequest request) {
    long start = request.getStartUnixNano();
    return TimeRanges.of(start, request.hasEndUnixNano() ? request.getEndUnixNano() : start);
  }
}
