package io.heliograph.gateway.prometheus;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.Status;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.api.v1.ReadSamplesResponse;
import io.heliograph.api.v1.WarningKind;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.query.call.RequestBodies;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Serves remote read and federation. Errors are plain text, which the calling Prometheus logs.
 * Thread-safe.
 */
final class SamplePaths {

  /** The maximum age of a series' current sample. */
  private static final Duration LOOKBACK = Duration.ofMinutes(5);

  private final Channel channel;
  private final InstantSource clock;

  SamplePaths(Channel channel, InstantSource clock) {
    this.channel = channel;
    this.clock = clock;
  }

  HttpResponse remoteRead(ServiceRequestContext context, HttpRequest request) {
    return HttpResponse.of(
        RequestBodies.aggregate(context, request, GrpcErrors::text)
            .thenApply(body ->
                ApiCalls.respond(
                    channel,
                    context,
                    calls -> RemoteRead.handle(calls, body.content().array()),
                    GrpcErrors::text)));
  }

  HttpResponse federate(ServiceRequestContext context, HttpRequest request) {
    long nowMillis = clock.millis();
    ReadSamplesRequest newest =
        ReadSamplesRequest.newBuilder()
            .addAllSelectors(context.queryParams().getAll(PrometheusParameters.SELECTORS))
            .setRange(
                TimeRanges.of(
                    MILLISECONDS.toNanos(nowMillis - LOOKBACK.toMillis()),
                    MILLISECONDS.toNanos(nowMillis + 1)))
            .setNewestOnly(true)
            .setRunningTotals(true)
            .build();
    return ApiCalls.respond(
        channel,
        context,
        calls ->
            Federation.toResponse(
                newest.getSelectorsCount() == 0 ? List.of() : read(calls, newest),
                request.headers().accept()),
        GrpcErrors::text);
  }

  /**
   * Fails on an incomplete result, because neither protocol can flag one.
   *
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if the result is incomplete, or the call's
   *     error
   */
  static List<QueriedSeries> read(ApiCalls calls, ReadSamplesRequest request) {
    ReadSamplesResponse response = calls.unary(MetricServiceGrpc.getReadSamplesMethod(), request);
    // Retention rules thin only past days, which add nothing to a total.
    if (response.getWarningsList().stream()
        .map(text -> response.getWarningKindsOrDefault(text, WarningKind.WARNING_KIND_UNSPECIFIED))
        .anyMatch(
            kind -> kind != WarningKind.WARNING_KIND_THINNED || !request.getRunningTotals())) {
      throw Status.UNAVAILABLE
          .withDescription("incomplete: " + String.join("; ", response.getWarningsList()))
          .asRuntimeException();
    }
    return response.getSeriesList();
  }
}
