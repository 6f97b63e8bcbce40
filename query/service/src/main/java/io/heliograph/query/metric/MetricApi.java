package io.heliograph.query.metric;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.GetCardinalityRequest;
import io.heliograph.api.v1.GetCardinalityResponse;
import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.GetSeriesResponse;
import io.heliograph.api.v1.ListExemplarsRequest;
import io.heliograph.api.v1.ListExemplarsResponse;
import io.heliograph.api.v1.ListLabelsRequest;
import io.heliograph.api.v1.ListLabelsResponse;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.api.v1.ReadSamplesResponse;
import io.heliograph.metricstore.AttributeKeyList;
import io.heliograph.metricstore.ExemplarList;
import io.heliograph.metricstore.ExemplarQuery;
import io.heliograph.metricstore.MetricList;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.SeriesReadResult;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.query.cache.CachedPromql;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.filter.AttributeKeyMessages;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.query.promql.ExemplarQueries;
import io.heliograph.query.promql.PrometheusOrigin;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.promql.SampleReads;
import io.heliograph.query.promql.SeriesLists;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.trace.TraceIdText;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;

/** Implements {@code MetricService}. Thread-safe. */
public final class MetricApi implements BindableService {

  private static final int DEFAULT_METRICS = 1_000;
  private static final int DEFAULT_SERIES = 100;
  private static final int DEFAULT_EXEMPLARS = 1_000;
  private static final int DEFAULT_CARDINALITY_ENTRIES = 10;
  private static final int LIMIT_MAX = 10_000;

  private final Metrics metrics;
  private final CallRunner calls;
  private final CachedPromql promql;
  private final RunningTotals totals;
  private final SeriesLists lists;
  private final ExemplarQueries exemplars;

  private MetricApi(QueryContext context) {
    this.metrics = context.metrics();
    this.calls = context.calls();
    this.promql = context.promql();
    this.totals = new RunningTotals(promql, new PeakTotals(context.status()));
    this.lists = new SeriesLists(metrics);
    this.exemplars = new ExemplarQueries(metrics);
  }

  public static QueryFeature feature() {
    return new QueryFeature(
        MetricApi::new,
        () -> Iterables.concat(Metrics.SHARD_METHODS, PromqlQueries.shardMethods()));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, MetricServiceGrpc.getServiceDescriptor())
            .unary(MetricServiceGrpc.getQueryMethod(), promql::query)
            .unary(MetricServiceGrpc.getListSeriesMethod(), lists::series)
            .unary(MetricServiceGrpc.getListLabelNamesMethod(), lists::labelNames)
            .unary(MetricServiceGrpc.getListLabelValuesMethod(), lists::labelValues)
            .unary(MetricServiceGrpc.getQueryExemplarsMethod(), exemplars::exemplars)
            .unary(MetricServiceGrpc.getGetCardinalityMethod(), this::cardinality)
            .unary(MetricServiceGrpc.getListMetricsMethod(), this::metrics)
            .unary(MetricServiceGrpc.getListLabelsMethod(), this::labels)
            .stream(Rpcs.encoded(MetricServiceGrpc.getGetSeriesMethod()), this::series)
            .unary(MetricServiceGrpc.getListExemplarsMethod(), this::exemplars)
            .unary(MetricServiceGrpc.getReadSamplesMethod(), this::readSamples)
            .build();
  }

  private ReadSamplesResponse readSamples(Call call, ReadSamplesRequest request) {
    ReadSamplesResponse samples = new SampleReads(metrics).read(call, request);
    return request.getRunningTotals()
        ? SampleReads.merge(List.of(totals.read(call, request), samples))
        : samples;
  }

  private GetCardinalityResponse cardinality(Call call, GetCardinalityRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    return CardinalityMessages.response(
        metrics.cardinality(
            call,
            range,
            ApiErrors.limit("limit", request.getLimit(), DEFAULT_CARDINALITY_ENTRIES, LIMIT_MAX)),
        call.budget());
  }

  private ListMetricsResponse metrics(Call call, ListMetricsRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_METRICS, LIMIT_MAX);
    MetricList found = metrics.listMetrics(call, request.getContains(), range);
    // A metric that only carries exemplars has its samples in another metric of the same name.
    List<MetricList.Entry> entries =
        found.metrics().stream()
            .filter(entry -> PrometheusOrigin.of(entry.metric()).hasSamples())
            .toList();
    int shown = Math.min(limit, entries.size());
    return ListMetricsResponse.newBuilder()
        .addAllMetrics(
            entries.stream()
                .limit(shown)
                .map(entry -> MetricMessages.metric(entry, call.budget()))
                .toList())
        .setStatistics(
            MetricMessages.statistics(found.statistics(), entries.size() - shown, "metrics"))
        .build();
  }

  private ListLabelsResponse labels(Call call, ListLabelsRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    AttributeKeyList found =
        metrics.attributeKeys(
            call, query(filter(request.getMetric(), List.of()), range, LIMIT_MAX));
    return ListLabelsResponse.newBuilder()
        .setStatistics(MetricMessages.statistics(found.statistics()))
        .addAllLabels(AttributeKeyMessages.messages(found.keys()))
        .build();
  }

  /** Sends each series as MetricsData, whose one field has the same number in the response. */
  private void series(Call call, GetSeriesRequest request, ResponseStream<ByteString> responses)
      throws InterruptedException {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_SERIES, LIMIT_MAX);
    SeriesQuery query = query(filter(request.getMetric(), request.getMatchersList()), range, limit);
    SeriesReadResult result =
        metrics.readSeries(
            call,
            query,
            (series, points) -> {
              responses.sendWhileReading(encode(series, points, call.budget()));
              return true;
            });
    responses.send(
        GetSeriesResponse.newBuilder()
            .setSeriesLeftOut(result.seriesOmitted())
            .setStatistics(MetricMessages.statistics(result.statistics()))
            .build()
            .toByteString());
  }

  private static ByteString encode(Series series, SeriesPoints points, SearchBudget budget) {
    try (SearchBudget buffer = budget.branch()) {
      buffer.reserve(OtlpSeriesWriter.memoryBytes(series, points));
      return UnsafeByteOperations.unsafeWrap(OtlpSeriesWriter.metricsData(series, points));
    }
  }

  private static SeriesQuery query(Filter filter, TimeRange range, int limit) {
    return new SeriesQuery(filter, range.startUnixNanos(), range.endUnixNanos(), limit, true);
  }

  private static Filter filter(String metric, List<Condition> matchers) {
    List<Filter> parts = new ArrayList<>();
    if (!metric.isEmpty()) {
      parts.add(Filter.equal(Field.intrinsic("name"), Value.of(metric)));
    }
    parts.addAll(FilterTranslator.translate(matchers, FilteredItem.SERIES, "matchers"));
    return parts.isEmpty() ? Filter.ALL : new Filter.And(parts);
  }

  private ListExemplarsResponse exemplars(Call call, ListExemplarsRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    OtlpBytes traceId =
        request.getTraceId().isEmpty()
            ? OtlpBytes.EMPTY
            : new OtlpBytes(TraceIdText.read("trace_id", request.getTraceId()).toBytes().toArray());
    ExemplarQuery query =
        new ExemplarQuery(
            filter(request.getMetric(), request.getMatchersList()),
            traceId,
            range.startUnixNanos(),
            range.endUnixNanos(),
            ApiErrors.limit("limit", request.getLimit(), DEFAULT_EXEMPLARS, LIMIT_MAX));
    ExemplarList found = metrics.listExemplars(call, query);
    ListExemplarsResponse.Builder response =
        ListExemplarsResponse.newBuilder()
            .setStatistics(
                MetricMessages.statistics(
                    found.statistics(), found.exemplarsOmitted(), "exemplars"));
    return response
        .addAllExemplars(MetricMessages.exemplars(found.exemplars(), call.budget()))
        .build();
  }
}
