package io.heliograph.gateway.api;

import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.gateway.bridge.StreamFormat;

/** The REST routes of the metric service. PromQL queries use the Prometheus API. */
final class MetricPaths {

  private MetricPaths() {}

  static void addTo(RestRoutes routes) {
    routes.unary("/metrics", MetricServiceGrpc.getListMetricsMethod(), MetricPaths::list).stream(
        "/metrics/{name}",
        MetricServiceGrpc.getGetSeriesMethod(),
        MetricPaths::series,
        request -> StreamFormat.OtlpJsonDocument.metrics());
  }

  private static ListMetricsRequest list(RestRequest request) {
    return ListMetricsRequest.newBuilder()
        .setRange(request.query().range())
        .setContains(request.query().text("contains"))
        .setLimit(request.query().count("limit"))
        .build();
  }

  private static GetSeriesRequest series(RestRequest request) {
    return GetSeriesRequest.newBuilder()
        .setMetric(request.path("name"))
        .setRange(request.query().range())
        .setLimit(request.query().count("limit"))
        .build();
  }
}
