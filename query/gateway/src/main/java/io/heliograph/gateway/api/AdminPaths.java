package io.heliograph.gateway.api;

import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.ClusterServiceGrpc;
import io.heliograph.api.v1.GetIdentityRequest;
import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetUsageRequest;
import io.heliograph.api.v1.ListShardsRequest;
import io.heliograph.api.v1.ListSlowQueriesRequest;
import io.heliograph.api.v1.ListTenantUsageRequest;
import io.heliograph.api.v1.ListTokensRequest;
import io.heliograph.api.v1.QueryLanguage;
import io.heliograph.api.v1.WatchIngestRequest;
import io.heliograph.gateway.bridge.StreamFormat;
import io.heliograph.query.call.ApiErrors;

/** The REST routes of the admin and access services. */
final class AdminPaths {

  private AdminPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .unary(
            "/status",
            AdminServiceGrpc.getGetStatusMethod(),
            request -> GetStatusRequest.getDefaultInstance())
        .stream(
            "/ingest-feed",
            AdminServiceGrpc.getWatchIngestMethod(),
            request ->
                WatchIngestRequest.newBuilder().setRecent(request.query().count("recent")).build(),
            request -> new StreamFormat.ServerSentEvents())
        .unary("/query-plan", AdminServiceGrpc.getGetQueryPlanMethod(), AdminPaths::plan)
        .unary(
            "/slow-queries",
            AdminServiceGrpc.getListSlowQueriesMethod(),
            request ->
                ListSlowQueriesRequest.newBuilder()
                    .setLimit(request.query().count("limit"))
                    .build())
        .unary("/usage", AdminServiceGrpc.getGetUsageMethod(), AdminPaths::usage)
        .unary(
            "/tenants",
            AdminServiceGrpc.getListTenantUsageMethod(),
            request -> ListTenantUsageRequest.getDefaultInstance())
        .unary(
            "/shards",
            ClusterServiceGrpc.getListShardsMethod(),
            request -> ListShardsRequest.getDefaultInstance())
        .unary(
            "/identity",
            AccessServiceGrpc.getGetIdentityMethod(),
            request -> GetIdentityRequest.getDefaultInstance())
        .unary(
            "/tokens",
            AccessServiceGrpc.getListTokensMethod(),
            request -> ListTokensRequest.getDefaultInstance());
  }

  private static GetUsageRequest usage(RestRequest request) {
    return GetUsageRequest.newBuilder()
        .setRange(request.query().range())
        .setLimit(request.query().count("limit"))
        .build();
  }

  private static GetQueryPlanRequest plan(RestRequest request) {
    return GetQueryPlanRequest.newBuilder()
        .setLanguage(language(request.query().text("language")))
        .setQuery(request.query().text("query"))
        .setRange(request.query().range())
        .build();
  }

  private static QueryLanguage language(String name) {
    return switch (name) {
      case "search" -> QueryLanguage.QUERY_LANGUAGE_SEARCH;
      case "traceql" -> QueryLanguage.QUERY_LANGUAGE_TRACEQL;
      case "logql" -> QueryLanguage.QUERY_LANGUAGE_LOGQL;
      case "promql" -> QueryLanguage.QUERY_LANGUAGE_PROMQL;
      default ->
          throw ApiErrors.invalid(
              "language", "'" + name + "' (expected: search, traceql, logql or promql)");
    };
  }
}
