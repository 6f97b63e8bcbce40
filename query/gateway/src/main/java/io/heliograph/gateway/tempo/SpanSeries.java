package io.heliograph.gateway.tempo;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.heliograph.api.message.KeyValues;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.text.SamplingNotice;
import io.heliograph.api.text.TruncatedResult;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.SamplingStatus;
import io.heliograph.api.v1.SpanExemplar;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.tempo.tempopb.Exemplar;
import io.heliograph.gateway.tempo.tempopb.InstantSeries;
import io.heliograph.gateway.tempo.tempopb.PartialStatus;
import io.heliograph.gateway.tempo.tempopb.QueryInstantRequest;
import io.heliograph.gateway.tempo.tempopb.QueryInstantResponse;
import io.heliograph.gateway.tempo.tempopb.QueryRangeRequest;
import io.heliograph.gateway.tempo.tempopb.QueryRangeResponse;
import io.heliograph.gateway.tempo.tempopb.Sample;
import io.heliograph.gateway.tempo.tempopb.TimeSeries;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs TraceQL metrics queries. Confined to the request's thread. */
final class SpanSeries {

  /** Tempo counts stored spans by default, and its clients expect that. */
  private static final String UNWEIGHTED =
      "Spans are sampled, but each counts once. To weight a TraceQL metrics query, add the hint: with (extrapolate=true)";

  private final ApiCalls calls;
  private final QueryFields fields = new QueryFields();

  SpanSeries(ApiCalls calls) {
    this.calls = calls;
  }

  QueryRangeResponse range(QueryRangeRequest request) {
    SeriesOptions options = SeriesOptions.of(request.getQuery());
    int exemplars = options.exemplars(request.getExemplars());
    long step =
        request.getStep() == 0
            ? RoundSteps.of(request.getEnd() - request.getStart())
            : request.getStep();
    // Aligned steps reach beyond the range, which would mix other spans into a comparison.
    boolean isAligned = request.getStart() % step == 0 && request.getEnd() % step == 0;
    boolean isOneStep = options.function().equals("compare") && step > 0 && !isAligned;
    QueryTraceMetricsResponse found =
        call(
            QueryTraceMetricsRequest.newBuilder()
                .setQuery(request.getQuery())
                .setRange(TimeRanges.of(request.getStart(), request.getEnd()))
                .setStepNanos(isOneStep ? 0 : step)
                .setAccuracy(calls.visibleAccuracy(options.allowsSample()))
                .setExemplars(exemplars)
                .setExemplarSeries(exemplars));
    QueryRangeResponse.Builder response =
        QueryRangeResponse.newBuilder()
            .setMetrics(TempoSearch.metrics(found.getStatistics(), true))
            .setStatus(status(found.getStatistics()))
            .setMessage(message(found.getStatistics()));
    int remainingExemplars = exemplars;
    for (TraceMetricSeries series : found.getSeriesList()) {
      int share = Math.min(remainingExemplars, Math.ceilDiv(exemplars, found.getSeriesCount()));
      TimeSeries message = series(series, options, share);
      remainingExemplars -= message.getExemplarsCount();
      response.addSeries(message);
    }
    return response.build();
  }

  QueryInstantResponse instant(QueryInstantRequest request) {
    SeriesOptions options = SeriesOptions.of(request.getQuery());
    QueryTraceMetricsResponse found =
        call(
            QueryTraceMetricsRequest.newBuilder()
                .setQuery(request.getQuery())
                .setAccuracy(calls.visibleAccuracy(options.allowsSample()))
                .setRange(TimeRanges.of(request.getStart(), request.getEnd())));
    QueryInstantResponse.Builder response =
        QueryInstantResponse.newBuilder()
            .setMetrics(TempoSearch.metrics(found.getStatistics(), true))
            .setStatus(status(found.getStatistics()))
            .setMessage(message(found.getStatistics()));
    for (TraceMetricSeries series : found.getSeriesList()) {
      // The only step is half-read if the query was truncated, and its rate could be a false zero.
      if (series.getValuesCount() > 0 && !TruncatedResult.isTruncated(found.getStatistics())) {
        response.addSeries(
            InstantSeries.newBuilder()
                .addAllLabels(labels(series, options))
                .setValue(series.getValues(0)));
      }
    }
    return response.build();
  }

  private QueryTraceMetricsResponse call(QueryTraceMetricsRequest.Builder request) {
    QueryTraceMetricsResponse found =
        calls.unary(
            TraceServiceGrpc.getQueryTraceMetricsMethod(),
            request.setStoredSpans(true).build(),
            QueryTraceMetricsResponse::getStatistics);
    // A truncated result omits its unread steps, which may be all. Its status says so.
    if (found.getSeriesCount() == 0 && !found.getStatistics().hasCovered()) {
      calls.requireWhole();
    }
    return found;
  }

  private static PartialStatus status(QueryStatistics statistics) {
    return statistics.getComplete() && statistics.getThinnedCount() == 0
        ? PartialStatus.COMPLETE
        : PartialStatus.PARTIAL;
  }

  private static String message(QueryStatistics statistics) {
    Optional<String> sampling =
        statistics.getSampling() == SamplingStatus.SAMPLING_STATUS_UNWEIGHTED
            ? Optional.of(UNWEIGHTED)
            : SamplingNotice.of(statistics);
    return Stream.concat(TruncatedResult.warnings(statistics).stream(), sampling.stream())
        .collect(Collectors.joining("; "));
  }

  /**
   * @param exemplars the maximum number to keep, sampled evenly
   */
  private TimeSeries series(TraceMetricSeries series, SeriesOptions options, int exemplars) {
    TimeSeries.Builder message = TimeSeries.newBuilder().addAllLabels(labels(series, options));
    for (int i = 0; i < series.getValuesCount(); i++) {
      message.addSamples(
          Sample.newBuilder()
              .setTimestampMs(NANOSECONDS.toMillis(series.getTimesUnixNano(i)))
              .setValue(series.getValues(i)));
    }
    List<SpanExemplar> found = series.getExemplarsList();
    int shown = Math.min(exemplars, found.size());
    for (int i = 0; i < shown; i++) {
      message.addExemplars(exemplar(found.get((int) ((long) i * found.size() / shown))));
    }
    return message.build();
  }

  /** A series without labels is named after its function. */
  private List<KeyValue> labels(TraceMetricSeries series, SeriesOptions options) {
    if (series.getLabelsCount() == 0 && !options.function().isEmpty()) {
      return List.of(label("__name__", options.function()));
    }
    return series.getLabelsList().stream()
        .map(label -> fields.named(label.getKey()).withValue(label.getKey(), label.getValue()))
        .toList();
  }

  private static Exemplar exemplar(SpanExemplar exemplar) {
    return Exemplar.newBuilder()
        .addLabels(label("trace:id", exemplar.getTraceId()))
        .addLabels(label("span:id", exemplar.getSpanId()))
        .setValue(exemplar.getValue())
        .setTimestampMs(NANOSECONDS.toMillis(exemplar.getStartUnixNano()))
        .build();
  }

  private static KeyValue label(String name, String value) {
    return KeyValues.of(name, value);
  }
}
