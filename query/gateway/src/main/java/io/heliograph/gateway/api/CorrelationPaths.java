package io.heliograph.gateway.api;

import io.heliograph.api.v1.CorrelateLogRecordRequest;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateSeriesRequest;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.GetChangesRequest;

/** The REST routes of the correlation service. */
final class CorrelationPaths {

  private CorrelationPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .lines(
            "/traces/{trace_id}/correlated",
            CorrelationServiceGrpc.getCorrelateMethod(),
            CorrelationPaths::trace)
        .unary(
            "/logs/{id}/correlated",
            CorrelationServiceGrpc.getCorrelateLogRecordMethod(),
            CorrelationPaths::logRecord)
        .unary(
            "/metrics/correlated",
            CorrelationServiceGrpc.getCorrelateSeriesMethod(),
            CorrelationPaths::series)
        .unary("/changes", CorrelationServiceGrpc.getGetChangesMethod(), CorrelationPaths::changes)
        .unary(
            "/root-cause",
            CorrelationServiceGrpc.getFindRootCauseMethod(),
            CorrelationPaths::rootCause);
  }

  private static CorrelateRequest trace(RestRequest request) {
    return CorrelateRequest.newBuilder()
        .setTraceId(request.traceId())
        .setWithoutSpans(request.query().flag("without_spans"))
        .setWithoutLogs(request.query().flag("without_logs"))
        .setWithoutExemplars(request.query().flag("without_exemplars"))
        .setWithoutMetrics(request.query().flag("without_metrics"))
        .setSeriesPerResource(request.query().count("series_per_resource"))
        .setWindowNanos(request.query().number("window_nanos"))
        .build();
  }

  private static CorrelateLogRecordRequest logRecord(RestRequest request) {
    return CorrelateLogRecordRequest.newBuilder()
        .setId(request.path("id"))
        .setBefore(request.query().count("before"))
        .setAfter(request.query().count("after"))
        .build();
  }

  private static CorrelateSeriesRequest series(RestRequest request) {
    return CorrelateSeriesRequest.newBuilder()
        .setSelector(request.query().text("selector"))
        .setRange(request.query().range())
        .setLimit(request.query().count("limit"))
        .build();
  }

  private static GetChangesRequest changes(RestRequest request) {
    return GetChangesRequest.newBuilder()
        .setEnvironment(request.query().text("environment"))
        .setService(request.query().text("service"))
        .setOperation(request.query().text("operation"))
        .setRange(request.query().range())
        .setLimit(request.query().count("limit"))
        .setWithoutTraces(request.query().flag("without_traces"))
        .setWithoutLogs(request.query().flag("without_logs"))
        .setWithoutMetrics(request.query().flag("without_metrics"))
        .setWithoutRootCause(request.query().flag("without_root_cause"))
        .build();
  }

  private static FindRootCauseRequest rootCause(RestRequest request) {
    return FindRootCauseRequest.newBuilder()
        .setEnvironment(request.query().text("environment"))
        .setService(request.query().text("service"))
        .setOperation(request.query().text("operation"))
        .setRange(request.query().range())
        .setLimit(request.query().count("limit"))
        .build();
  }
}
