package io.heliograph.gateway.prometheus;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.GetCardinalityRequest;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetWatermarkRequest;
import io.heliograph.api.v1.ListLabelNamesRequest;
import io.heliograph.api.v1.ListLabelValuesRequest;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListSeriesRequest;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.QueryExemplarsRequest;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.gateway.bridge.CacheBypass;
import io.heliograph.gateway.bridge.ResponseEnvelope;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.PromqlPrettyPrinter;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.promql.Expressions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Serves the query, metadata and status routes, each with one API call. Thread-safe. */
final class PrometheusQueryPaths {

  /** The maximum length of a list, which is also the default. */
  private static final int MAX_ENTRIES = 100_000;

  private static final int MAX_METRICS = 10_000;
  private static final int MAX_EXEMPLARS = 10_000;

  /** The range that the TSDB status covers: about the length of Prometheus's head block. */
  private static final Duration RECENT = Duration.ofHours(2);

  private final PrometheusCalls calls;
  private final InstantSource clock;

  PrometheusQueryPaths(Channel channel, InstantSource clock) {
    this.calls = new PrometheusCalls(channel);
    this.clock = clock;
  }

  HttpResponse query(ServiceRequestContext context, PrometheusParameters parameters) {
    QueryRequest.Builder request = QueryRequest.newBuilder();
    parameters.time("time").ifPresent(request::setStartUnixNano);
    return evaluate(context, parameters, request, false);
  }

  HttpResponse queryRange(ServiceRequestContext context, PrometheusParameters parameters) {
    QueryRequest.Builder request =
        QueryRequest.newBuilder()
            .setStartUnixNano(parameters.requiredTime("start"))
            .setEndUnixNano(parameters.requiredTime("end"))
            .setStepNanos(Math.max(0, parameters.requiredDuration("step")));
    return evaluate(context, parameters, request, true);
  }

  private HttpResponse evaluate(
      ServiceRequestContext context,
      PrometheusParameters parameters,
      QueryRequest.Builder request,
      boolean isRange) {
    if (!parameters.text("stats").isEmpty()) {
      // Statistics are meant to describe an evaluation of all steps.
      CacheBypass.require(context);
    }
    request
        .setQuery(parameters.text("query"))
        .setLookbackNanos(Math.max(0, parameters.duration("lookback_delta").orElse(0L)));
    CallOptions options =
        parameters
            .duration("timeout")
            .map(nanos -> CallOptions.DEFAULT.withDeadlineAfter(nanos, NANOSECONDS))
            .orElse(CallOptions.DEFAULT);
    return calls.unary(
        context,
        MetricServiceGrpc.getQueryMethod(),
        request.build(),
        options,
        new QueryResultJson(isRange, parameters.count("limit"), parameters.text("stats"))::write);
  }

  HttpResponse exemplars(ServiceRequestContext context, PrometheusParameters parameters) {
    if (parameters.time("end").orElse(Long.MAX_VALUE)
        < parameters.time("start").orElse(Long.MIN_VALUE)) {
      throw ApiErrors.invalid("end", "before the start (expected: start <= end)");
    }
    if (Expressions.selectors(expression(parameters)).isEmpty()) {
      return HttpResponse.of(HttpStatus.NO_CONTENT);
    }
    return calls.unary(
        context,
        MetricServiceGrpc.getQueryExemplarsMethod(),
        QueryExemplarsRequest.newBuilder()
            .setQuery(parameters.text("query"))
            .setRange(parameters.range())
            .setLimit(MAX_EXEMPLARS)
            .build(),
        response ->
            ResponseEnvelope.success(
                out -> PrometheusJson.writeExemplars(out, response.getSeriesList()),
                response.getWarningsList(),
                List.of()));
  }

  HttpResponse series(ServiceRequestContext context, PrometheusParameters parameters) {
    if (parameters.selectors().isEmpty()) {
      throw ApiErrors.invalid(PrometheusParameters.SELECTORS, "missing (expected: a selector)");
    }
    return calls.unary(
        context,
        MetricServiceGrpc.getListSeriesMethod(),
        ListSeriesRequest.newBuilder()
            .addAllSelectors(parameters.selectors())
            .setRange(parameters.range())
            .setLimit(entries(parameters))
            .build(),
        response ->
            list(
                response.getSeriesList().stream().map(series -> series.getLabelsMap()).toList(),
                response.getWarningsList(),
                response.getTruncated()));
  }

  HttpResponse labels(ServiceRequestContext context, PrometheusParameters parameters) {
    return calls.unary(
        context,
        MetricServiceGrpc.getListLabelNamesMethod(),
        ListLabelNamesRequest.newBuilder()
            .addAllSelectors(parameters.selectors())
            .setRange(parameters.range())
            .setLimit(entries(parameters))
            .build(),
        response ->
            list(response.getNamesList(), response.getWarningsList(), response.getTruncated()));
  }

  HttpResponse values(ServiceRequestContext context, PrometheusParameters parameters) {
    String name = String.valueOf(context.pathParam("name"));
    return calls.unary(
        context,
        MetricServiceGrpc.getListLabelValuesMethod(),
        ListLabelValuesRequest.newBuilder()
            .setLabel(PrometheusParameters.labelName(name))
            .addAllSelectors(parameters.selectors())
            .setRange(parameters.range())
            .setLimit(entries(parameters))
            .build(),
        response ->
            list(response.getValuesList(), response.getWarningsList(), response.getTruncated()));
  }

  private static int entries(PrometheusParameters parameters) {
    int limit = parameters.count("limit");
    return limit == 0 ? MAX_ENTRIES : Math.min(limit, MAX_ENTRIES);
  }

  private static byte[] list(List<?> entries, List<String> warnings, boolean isTruncated) {
    List<String> all = new ArrayList<>(warnings);
    if (isTruncated) {
      all.add(PrometheusJson.TRUNCATED);
    }
    return ResponseEnvelope.success(out -> PrometheusJson.writeTree(out, entries), all, List.of());
  }

  HttpResponse metadata(ServiceRequestContext context, PrometheusParameters parameters) {
    return calls.unary(
        context,
        MetricServiceGrpc.getListMetricsMethod(),
        ListMetricsRequest.newBuilder().setLimit(MAX_METRICS).build(),
        new MetadataJson(
                parameters.text("metric"),
                parameters.count("limit"),
                parameters.count("limit_per_metric"))
            ::write);
  }

  static HttpResponse format(ServiceRequestContext context, PrometheusParameters parameters) {
    return PrometheusCalls.tree(PromqlPrettyPrinter.print(expression(parameters)));
  }

  static HttpResponse parse(ServiceRequestContext context, PrometheusParameters parameters) {
    return PrometheusCalls.tree(ExpressionTree.of(expression(parameters)));
  }

  private static Expr expression(PrometheusParameters parameters) {
    return Expressions.parse("query", parameters.text("query"));
  }

  HttpResponse storeStatus(ServiceRequestContext context, PrometheusParameters parameters) {
    long startMillis = Math.max(0, clock.millis() - RECENT.toMillis());
    return calls.unary(
        context,
        MetricServiceGrpc.getGetCardinalityMethod(),
        GetCardinalityRequest.newBuilder()
            .setRange(TimeRange.newBuilder().setStartUnixNano(startMillis * 1_000_000))
            .setLimit(parameters.count("limit"))
            .build(),
        TsdbStatusJson::write);
  }

  HttpResponse runtime(ServiceRequestContext context, PrometheusParameters parameters) {
    return calls.unary(
        context,
        AdminServiceGrpc.getGetStatusMethod(),
        GetStatusRequest.getDefaultInstance(),
        status -> ServerState.runtime(status, clock.instant()));
  }

  HttpResponse replay(ServiceRequestContext context, PrometheusParameters parameters) {
    return calls.unary(
        context,
        AdminServiceGrpc.getGetWatermarkMethod(),
        GetWatermarkRequest.getDefaultInstance(),
        ServerState::replay);
  }
}
