package io.heliograph.query.trace;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.CompareTracesRequest;
import io.heliograph.api.v1.CompareTracesResponse;
import io.heliograph.api.v1.GetSpansRequest;
import io.heliograph.api.v1.GetSpansResponse;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceSkeletonRequest;
import io.heliograph.api.v1.GetTraceSkeletonResponse;
import io.heliograph.api.v1.RankSpansRequest;
import io.heliograph.api.v1.RankSpansResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.cache.EstimatedSpans;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.query.spancopy.SpanCopyCalls;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.analysis.TraceAnalysis;
import io.heliograph.query.trace.analysis.TraceComparison;
import io.heliograph.query.trace.red.RedApi;
import io.heliograph.query.traceql.SpanWindows;
import io.heliograph.query.traceql.SpansetSearch;
import io.heliograph.query.traceql.TraceExtents;
import io.heliograph.query.traceql.TraceMetrics;
import io.heliograph.storage.filter.Filter;
import io.heliograph.syntax.GoDuration;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.search.NumberRange;
import io.heliograph.tracestore.search.TraceConditions;
import io.heliograph.tracestore.search.TraceMatcher;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSummary;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Implements {@code TraceService}. Thread-safe. */
public final class TraceApi implements BindableService {

  private static final int MAX_SPANS_BY_ID = 1_000;
  private static final int DEFAULT_TRACES = 20;
  private static final int DEFAULT_SPANS = 3;

  private final Traces traces;
  private final CallRunner calls;
  private final TraceAnalysis analysis;
  private final EstimatedSpans estimated;

  private TraceApi(QueryContext context) {
    this.traces = context.traces();
    this.calls = context.calls();
    this.estimated = new EstimatedSpans(context.estimator(), context.traceql(), context.shards());
    this.analysis = new TraceAnalysis(traces);
  }

  public static QueryFeature feature() {
    return new QueryFeature(
        TraceApi::new,
        () ->
            Iterables.concat(
                Traces.SHARD_METHODS,
                SpanCopyCalls.SHARD_METHODS,
                TraceMetrics.SHARD_METHODS,
                TraceExtents.SHARD_METHODS,
                SpanWindows.SHARD_METHODS));
  }

  @Override
  public ServerServiceDefinition bindService() {
    CatalogueApi lists = new CatalogueApi(traces, estimated);
    RedApi red = new RedApi(traces);
    return new Rpcs(calls, TraceServiceGrpc.getServiceDescriptor())
        .stream(Rpcs.encoded(TraceServiceGrpc.getGetTraceMethod()), this::trace).stream(
                TraceServiceGrpc.getGetTraceSkeletonMethod(), this::skeleton)
            .unary(Rpcs.encoded(TraceServiceGrpc.getGetSpansMethod()), this::spans)
            .unary(
                TraceServiceGrpc.getSearchTracesMethod(),
                request -> traces.ofCursor(request.getCursor()),
                this::search)
            .unary(
                TraceServiceGrpc.getGetCriticalPathMethod(),
                (call, request) -> analysis.criticalPath(call, traceId(call, request.getTraceId())))
            .unary(TraceServiceGrpc.getCompareTracesMethod(), this::compare)
            .unary(TraceServiceGrpc.getRankSpansMethod(), this::rank)
            .unary(TraceServiceGrpc.getListServicesMethod(), lists::services)
            .unary(TraceServiceGrpc.getListOperationsMethod(), lists::operations)
            .unary(TraceServiceGrpc.getListAttributeKeysMethod(), lists::attributeKeys)
            .unary(TraceServiceGrpc.getListAttributeValuesMethod(), lists::attributeValues)
            .unary(TraceServiceGrpc.getGetOperationMetricsMethod(), red::operations)
            .unary(TraceServiceGrpc.getGetServiceGraphMethod(), red::graph)
            .unary(TraceServiceGrpc.getQueryTraceMetricsMethod(), estimated::metrics)
            .build();
  }

  private void trace(Call call, GetTraceRequest request, ResponseStream<ByteString> responses)
      throws InterruptedException {
    TraceId traceId = traceId(call, request.getTraceId());
    TraceResponseSender responseSender = new TraceResponseSender(responses);
    TraceRead read = traces.trace(call, traceId, responseSender);
    if (read.spanCount() == 0 && isFinal(call, traceId, read)) {
      throw notFound(call, traceId, read);
    }
    responseSender.end(ApiConversions.statistics(read.outcome()));
  }

  private void skeleton(
      Call call,
      GetTraceSkeletonRequest request,
      ResponseStream<GetTraceSkeletonResponse> responses) {
    TraceId traceId = traceId(call, request.getTraceId());
    TraceRead read =
        traces.skeleton(
            call,
            traceId,
            !request.getWithoutSpanIds(),
            part ->
                responses.sendWhileReading(
                    GetTraceSkeletonResponse.newBuilder()
                        .setChunk(UnsafeByteOperations.unsafeWrap(part))
                        .build()));
    if (read.spanCount() == 0) {
      throw notFound(call, traceId, read);
    }
  }

  /** Whether a retry would find no more: the read is complete, except for ingest log gaps. */
  private boolean isFinal(Call call, TraceId traceId, TraceRead read) {
    return read.outcome().isComplete()
        || traces.gapWarnings(call, traceId).containsAll(read.outcome().warnings());
  }

  private RuntimeException notFound(Call call, TraceId traceId, TraceRead read) {
    List<Warning> warnings = read.outcome().warnings();
    String hint =
        traces
            .firstThinningAge(call)
            .map(age -> GoDuration.text(age.toNanos()))
            .map(age -> "; retention rules may have removed it if it is older than " + age)
            .orElse("");
    return warnings.isEmpty() || !isFinal(call, traceId, read)
        ? ApiErrors.notFound("no trace " + traceId + hint, warnings)
        : ApiErrors.notFound(
            "no trace %s; it may have been lost: %s".formatted(traceId, Warning.join(warnings)));
  }

  /** Copies the spans into the response as the store encodes them. */
  private ByteString spans(Call call, GetSpansRequest request) {
    Set<SpanId> spanIds = spanIds(request.getSpanIdsList());
    ByteString.Output spans = ByteString.newOutput();
    TraceId traceId = traceId(call, request.getTraceId());
    TraceRead read = traces.spans(call, traceId, spanIds, spans::write);
    GetSpansResponse rest =
        GetSpansResponse.newBuilder()
            .setStatistics(ApiConversions.statistics(read.outcome()))
            .build();
    return spans.toByteString().concat(rest.toByteString());
  }

  private SearchTracesResponse search(Call call, SearchTracesRequest request) {
    Filter filter = FilterTranslator.translate(request.getFilter(), FilteredItem.SPAN, "filter");
    int spans =
        ApiErrors.limit(
            "spans_per_spanset", request.getSpansPerSpanset(), DEFAULT_SPANS, MAX_SPANS_BY_ID);
    if (request.getQuery().isBlank()) {
      TraceSearchResult result = found(call, search(request, filter, TraceMatcher.ALL));
      return response(result, TraceMessages::summary);
    }
    SpansetSearch query = SpansetSearch.of(request.getQuery(), spans);
    Filter candidateFilter = filter.equals(Filter.ALL) ? query.candidates() : filter;
    return response(
        found(call, search(request, candidateFilter, query)),
        trace -> TraceMessages.summary(trace, query.spansets(trace.traceId())));
  }

  private static SearchTracesResponse response(
      TraceSearchResult result, Function<TraceSummary, io.heliograph.api.v1.TraceSummary> message) {
    SearchTracesResponse.Builder response =
        SearchTracesResponse.newBuilder()
            .setNextCursor(result.nextCursor())
            .setStatistics(ApiConversions.statistics(result.outcome()));
    result.traces().forEach(trace -> response.addTraces(message.apply(trace)));
    return response.build();
  }

  private static TraceSearch search(
      SearchTracesRequest request, Filter filter, TraceMatcher matcher) {
    return new TraceSearch(
        ApiConversions.range(request.getRange(), "range"),
        filter,
        conditions(request),
        matcher,
        order(request.getOrder()),
        ApiErrors.limit("limit", request.getLimit(), DEFAULT_TRACES, TraceSearch.LIMIT_MAX),
        request.getCursor());
  }

  private TraceSearchResult found(Call call, TraceSearch search) {
    try {
      return traces.search(call, search);
    } catch (IllegalArgumentException e) {
      // Everything except the cursor has already been validated.
      throw search.cursor().isEmpty() ? e : ApiErrors.cursor();
    }
  }

  private static TraceConditions conditions(SearchTracesRequest request) {
    return new TraceConditions(
        numbers("self_time_nanos", request.getSelfTimeNanos()),
        numbers("span_count", request.getSpanCount()),
        numbers("error_count", request.getErrorCount()),
        numbers("service_count", request.getServiceCount()),
        numbers("duration_nanos", request.getDurationNanos()));
  }

  private static NumberRange numbers(String field, io.heliograph.api.v1.NumberRange range) {
    return ApiErrors.checked(
        field,
        () -> new NumberRange(range.getMin(), range.hasMax() ? range.getMax() : Long.MAX_VALUE));
  }

  private static TraceOrder order(SearchTracesRequest.Order order) {
    return switch (order) {
      case ORDER_UNSPECIFIED, ORDER_NEWEST -> TraceOrder.NEWEST;
      case ORDER_DURATION -> TraceOrder.DURATION;
      case UNRECOGNIZED -> throw ApiErrors.invalid("order", "unknown sort order");
    };
  }

  private CompareTracesResponse compare(Call call, CompareTracesRequest request) {
    TraceComparison comparison =
        new TraceComparison(traces, call, traceId(call, request.getTraceId()));
    return request.hasOtherTraceId()
        ? comparison.with(
            TraceIdText.find(traces, call, "other_trace_id", request.getOtherTraceId()))
        : comparison.with(request.getCohort());
  }

  private RankSpansResponse rank(Call call, RankSpansRequest request) {
    return analysis.rank(
        call, traceId(call, request.getTraceId()), spanIds(request.getSpanIdsList()), request);
  }

  private TraceId traceId(Call call, String text) {
    return TraceIdText.find(traces, call, "trace_id", text);
  }

  private static Set<SpanId> spanIds(List<String> texts) {
    if (texts.size() > MAX_SPANS_BY_ID) {
      throw ApiErrors.invalid(
          "span_ids", texts.size() + " (expected: at most " + MAX_SPANS_BY_ID + ")");
    }
    return texts.stream().map(TraceApi::spanId).collect(Collectors.toSet());
  }

  private static SpanId spanId(String text) {
    try {
      return SpanId.ofHex(text);
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid("span_ids", "'" + text + "' (expected: 16 hexadecimal digits)");
    }
  }
}
