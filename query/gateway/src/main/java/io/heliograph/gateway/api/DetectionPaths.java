package io.heliograph.gateway.api;

import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.GetCalendarRequest;
import io.heliograph.api.v1.GetDetectionHealthRequest;
import io.heliograph.api.v1.GetExpectationRequest;
import io.heliograph.api.v1.GetIncidentRequest;
import io.heliograph.api.v1.GetSeriesExpectationRequest;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.query.call.ApiErrors;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.Arrays;
import java.util.Locale;

/** The REST routes for incidents and baselines. */
final class DetectionPaths {

  private static final String KIND_PREFIX = "SPAN_KIND_";

  private DetectionPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .unary("/incidents", DetectionServiceGrpc.getListIncidentsMethod(), DetectionPaths::list)
        .unary(
            "/incidents/{id}",
            DetectionServiceGrpc.getGetIncidentMethod(),
            restRequest -> GetIncidentRequest.newBuilder().setId(restRequest.path("id")).build())
        .unary(
            "/expectations",
            DetectionServiceGrpc.getGetExpectationMethod(),
            DetectionPaths::expectation)
        .unary(
            "/expectations/series",
            DetectionServiceGrpc.getGetSeriesExpectationMethod(),
            DetectionPaths::seriesExpectation)
        .unary(
            "/calendar",
            DetectionServiceGrpc.getGetCalendarMethod(),
            restRequest -> GetCalendarRequest.getDefaultInstance())
        .unary(
            "/detection",
            DetectionServiceGrpc.getGetDetectionHealthMethod(),
            restRequest -> GetDetectionHealthRequest.getDefaultInstance());
  }

  private static ListIncidentsRequest list(RestRequest restRequest) {
    ListIncidentsRequest.Builder request =
        ListIncidentsRequest.newBuilder()
            .setService(restRequest.query().text("service"))
            .setOpen(restRequest.query().flag("open"))
            .setLimit(restRequest.query().count("limit"));
    restRequest.rangeIfGiven().ifPresent(request::setRange);
    return request.build();
  }

  private static GetExpectationRequest expectation(RestRequest restRequest) {
    return GetExpectationRequest.newBuilder()
        .setService(restRequest.query().text("service"))
        .setOperation(restRequest.query().text("operation"))
        .setKind(kind(restRequest.query().text("kind")))
        .setRange(restRequest.query().range())
        .setStepNanos(restRequest.query().number("step_nanos"))
        .build();
  }

  private static GetSeriesExpectationRequest seriesExpectation(RestRequest restRequest) {
    return GetSeriesExpectationRequest.newBuilder()
        .setQuery(restRequest.query().text("query"))
        .setRange(restRequest.query().range())
        .setStepNanos(restRequest.query().number("step_nanos"))
        .build();
  }

  /** {@code server} and {@code SPAN_KIND_SERVER} are the same. */
  private static SpanKind kind(String text) {
    String name = text.toUpperCase(Locale.ROOT).replaceFirst("^" + KIND_PREFIX, "");
    return text.isEmpty()
        ? SpanKind.SPAN_KIND_UNSPECIFIED
        : Arrays.stream(SpanKind.values())
            .filter(kind -> kind.name().equals(KIND_PREFIX + name))
            .findFirst()
            .orElseThrow(() ->
                ApiErrors.invalid(
                    "kind",
                    "'"
                        + text
                        + "' (expected: server, client, producer, consumer, internal or none)"));
  }
}
