package io.heliograph.gateway.api;

import com.linecorp.armeria.common.HttpHeaderNames;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.gateway.bridge.StreamFormat;
import io.heliograph.query.call.ApiErrors;

/** The REST routes of the log service. */
final class LogPaths {

  private LogPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .lines("/logs", LogServiceGrpc.getSearchLogsMethod(), LogPaths::search)
        .lines("/logs/query", LogServiceGrpc.getQueryLogsMethod(), LogPaths::query)
        .stream(
            "/logs/live",
            LogServiceGrpc.getTailLogsMethod(),
            LogPaths::tail,
            request ->
                new StreamFormat.ServerSentEvents(part -> ((TailLogsResponse) part).getCursor()))
        .unary("/logs/facets", LogServiceGrpc.getGetLogFacetsMethod(), LogPaths::facets)
        .unary("/logs/patterns", LogServiceGrpc.getGetLogPatternsMethod(), LogPaths::patterns);
  }

  private static SearchLogsRequest search(RestRequest request) {
    SearchLogsRequest.Builder search =
        SearchLogsRequest.newBuilder()
            .setRange(request.query().range())
            .setQuery(request.query().text("query"))
            .setLimit(request.query().count("limit"))
            .setCursor(request.query().text("cursor"));
    String traceId = request.query().text("trace_id");
    search.setOrder(order(request.query().text("order"), !traceId.isEmpty()));
    return traceId.isEmpty() ? search.build() : search.setFilter(ofTrace(traceId)).build();
  }

  /** A reconnecting browser reuses the URL and sends its position in Last-Event-ID. */
  private static TailLogsRequest tail(RestRequest request) {
    String cursor = request.query().text("cursor");
    return TailLogsRequest.newBuilder()
        .setQuery(request.query().text("query"))
        .setCursor(request.context().request().headers().get(HttpHeaderNames.LAST_EVENT_ID, cursor))
        .setHeartbeats(true)
        .build();
  }

  private static Filter ofTrace(String traceId) {
    return SpanFilters.field("trace_id", Comparison.COMPARISON_EQUAL, SpanFilters.text(traceId));
  }

  /** The default is oldest first for the records of one trace, and otherwise newest first. */
  private static SearchLogsRequest.Order order(String text, boolean isOfTrace) {
    return switch (text) {
      case "newest" -> SearchLogsRequest.Order.ORDER_NEWEST;
      case "oldest" -> SearchLogsRequest.Order.ORDER_OLDEST;
      case "" ->
          isOfTrace ? SearchLogsRequest.Order.ORDER_OLDEST : SearchLogsRequest.Order.ORDER_NEWEST;
      default -> throw ApiErrors.invalid("order", "'" + text + "' (expected: newest or oldest)");
    };
  }

  private static QueryLogsRequest query(RestRequest request) {
    return QueryLogsRequest.newBuilder()
        .setQuery(request.query().text("query"))
        .setRange(request.query().range())
        .setStepNanos(request.query().number("step_nanos"))
        .setOrder(order(request.query().text("order"), false))
        .setLimit(request.query().count("limit"))
        .build();
  }

  private static GetLogFacetsRequest facets(RestRequest request) {
    return GetLogFacetsRequest.newBuilder()
        .setRange(request.query().range())
        .setQuery(request.query().text("query"))
        .addAllFields(request.query().texts("field"))
        .setExact(request.query().flag("exact"))
        .setLimit(request.query().count("limit"))
        .build();
  }

  private static GetLogPatternsRequest patterns(RestRequest request) {
    return GetLogPatternsRequest.newBuilder()
        .setRange(request.query().range())
        .setQuery(request.query().text("query"))
        .setLimit(request.query().count("limit"))
        .setBuckets(request.query().count("buckets"))
        .setExact(request.query().flag("exact"))
        .build();
  }
}
