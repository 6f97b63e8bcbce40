package io.heliograph.gateway.api;

import io.heliograph.api.v1.CompareTracesRequest;
import io.heliograph.api.v1.GetCriticalPathRequest;
import io.heliograph.api.v1.GetOperationMetricsRequest;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.GetSpansRequest;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceSkeletonRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.RankSpansRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TraceCohort;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.StreamFormat;

/** The REST routes of the trace service. */
final class TracePaths {

  private TracePaths() {}

  static void addTo(RestRoutes routes) {
    routes.unary("/traces", TraceServiceGrpc.getSearchTracesMethod(), TracePaths::search).stream(
            "/traces/{trace_id}",
            TraceServiceGrpc.getGetTraceMethod(),
            restRequest -> GetTraceRequest.newBuilder().setTraceId(restRequest.traceId()).build(),
            restRequest ->
                restRequest.acceptsProtobuf()
                    ? new StreamFormat.TracesProtobuf()
                    : StreamFormat.OtlpJsonDocument.traces())
        .stream(
            "/traces/{trace_id}/skeleton",
            TraceServiceGrpc.getGetTraceSkeletonMethod(),
            TracePaths::skeleton,
            restRequest -> new StreamFormat.Skeleton())
        .unary("/traces/{trace_id}/spans", TraceServiceGrpc.getGetSpansMethod(), TracePaths::spans)
        .unary(
            "/traces/{trace_id}/critical-path",
            TraceServiceGrpc.getGetCriticalPathMethod(),
            restRequest ->
                GetCriticalPathRequest.newBuilder().setTraceId(restRequest.traceId()).build())
        .unary(
            "/traces/{trace_id}/comparison",
            TraceServiceGrpc.getCompareTracesMethod(),
            TracePaths::comparison)
        .unary(
            "/traces/{trace_id}/unusual",
            TraceServiceGrpc.getRankSpansMethod(),
            TracePaths::unusual)
        .unary(
            "/spans/metrics",
            TraceServiceGrpc.getQueryTraceMetricsMethod(),
            TracePaths::spanMetrics)
        .unary("/services", TraceServiceGrpc.getListServicesMethod(), TracePaths::services)
        .unary(
            "/operations/metrics",
            TraceServiceGrpc.getGetOperationMetricsMethod(),
            TracePaths::operationMetrics)
        .unary(
            "/service-graph",
            TraceServiceGrpc.getGetServiceGraphMethod(),
            TracePaths::serviceGraph);
  }

  private static SearchTracesRequest search(RestRequest restRequest) {
    return SearchTracesRequest.newBuilder()
        .setRange(restRequest.query().range())
        .setQuery(restRequest.query().text("query"))
        .setLimit(restRequest.query().count("limit"))
        .setCursor(restRequest.query().text("cursor"))
        .build();
  }

  private static GetTraceSkeletonRequest skeleton(RestRequest restRequest) {
    return GetTraceSkeletonRequest.newBuilder()
        .setTraceId(restRequest.traceId())
        .setWithoutSpanIds(restRequest.query().flag("without_span_ids"))
        .build();
  }

  private static GetSpansRequest spans(RestRequest restRequest) {
    return GetSpansRequest.newBuilder()
        .setTraceId(restRequest.traceId())
        .addAllSpanIds(restRequest.query().texts("span_id"))
        .build();
  }

  /** Compares with another trace if one is named, and otherwise with a cohort. */
  private static CompareTracesRequest comparison(RestRequest restRequest) {
    CompareTracesRequest.Builder request =
        CompareTracesRequest.newBuilder().setTraceId(restRequest.traceId());
    String other = restRequest.query().text("other");
    if (!other.isEmpty()) {
      return request.setOtherTraceId(other).build();
    }
    TraceCohort.Builder cohort =
        TraceCohort.newBuilder()
            .setQuery(restRequest.query().text("query"))
            .setLimit(restRequest.query().count("limit"));
    restRequest.rangeIfGiven().ifPresent(cohort::setRange);
    return request.setCohort(cohort).build();
  }

  private static RankSpansRequest unusual(RestRequest restRequest) {
    RankSpansRequest.Builder request =
        RankSpansRequest.newBuilder()
            .setTraceId(restRequest.traceId())
            .addAllSpanIds(restRequest.query().texts("span_id"))
            .setLimit(restRequest.query().count("limit"));
    restRequest.rangeIfGiven().ifPresent(request::setRange);
    return request.build();
  }

  private static QueryTraceMetricsRequest spanMetrics(RestRequest restRequest) {
    return QueryTraceMetricsRequest.newBuilder()
        .setRange(restRequest.query().range())
        .setQuery(restRequest.query().text("query"))
        .setStepNanos(restRequest.query().number("step_nanos"))
        .setExemplars(restRequest.query().count("exemplars"))
        .build();
  }

  private static ListServicesRequest services(RestRequest restRequest) {
    return ListServicesRequest.newBuilder()
        .setRange(restRequest.query().range())
        .setEnvironment(restRequest.query().text("environment"))
        .setWithMetrics(restRequest.query().flag("with_metrics"))
        .setStepNanos(restRequest.query().number("step_nanos"))
        .setWithHistograms(restRequest.query().flag("with_histograms"))
        .build();
  }

  private static GetOperationMetricsRequest operationMetrics(RestRequest restRequest) {
    return GetOperationMetricsRequest.newBuilder()
        .setEnvironment(restRequest.query().text("environment"))
        .setService(restRequest.query().text("service"))
        .setRange(restRequest.query().range())
        .setStepNanos(restRequest.query().number("step_nanos"))
        .setLimit(restRequest.query().count("limit"))
        .setWithHistograms(restRequest.query().flag("with_histograms"))
        .build();
  }

  private static GetServiceGraphRequest serviceGraph(RestRequest restRequest) {
    return GetServiceGraphRequest.newBuilder()
        .setEnvironment(restRequest.query().text("environment"))
        .setRange(restRequest.query().range())
        .setLimit(restRequest.query().count("limit"))
        .setWithHistograms(restRequest.query().flag("with_histograms"))
        .setWithNodes(restRequest.query().flag("with_nodes"))
        .build();
  }
}
