package io.heliograph.analysis.latency;

import io.heliograph.analysis.cause.evidence.RequestTimes;
import io.heliograph.analysis.cause.evidence.RequestTimes.Selection;
import io.heliograph.analysis.cause.sample.SampledSpan;
import io.heliograph.analysis.cause.sample.SpanSample;
import io.heliograph.analysis.cause.sample.SpanSampler;
import io.heliograph.analysis.change.ChangeSelection;
import io.heliograph.analysis.change.ComparedRanges;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetOperationMetricsRequest;
import io.heliograph.api.v1.GetOperationMetricsResponse;
import io.heliograph.api.v1.GetTimeBreakdownRequest;
import io.heliograph.api.v1.GetTimeBreakdownResponse;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.SamplingStatus;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.call.ParallelParts.Part;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.trace.red.RedApi;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.OperationSeriesRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Handles one GetTimeBreakdown request. Rollups say which spans are the service's requests, so that
 * the result describes the same spans as its charts. Confined to the call's thread.
 */
final class TimeBreakdown {

  /** The name of the analysis in warnings. */
  private static final String PART = "time breakdown";

  private static final int SLICE_SPANS = 5_000;

  /** Less than a root cause reads, because each visit to a service's page runs this query. */
  private static final int SAMPLE_SPANS = 20_000;

  /** The tail then has 20 requests. */
  private static final int P99_REQUESTS_MIN = 2_000;

  private static final Selection NO_REQUESTS =
      new Selection(SpanSample.empty(new TimeRange(0, 1)), _ -> false);

  private final QueryContext context;
  private final Call call;
  private final GetTimeBreakdownRequest request;
  private final RedApi red;

  TimeBreakdown(QueryContext context, Call call, GetTimeBreakdownRequest request) {
    this.context = context;
    this.call = call;
    this.request = request;
    this.red = new RedApi(context.traces());
  }

  GetTimeBreakdownResponse run() {
    if (request.getService().isEmpty()) {
      throw ApiErrors.invalid("service", "missing (expected: the name of a service)");
    }
    TimeRange range = ApiConversions.boundedRange(request.getRange(), "range");
    Optional<TimeRange> baseline = baseline();
    ServiceNames names = context.traces().serviceNames(call);
    List<String> services = names.resolve(request.getService());
    try (ParallelParts parts = new ParallelParts(call.budget()::fork)) {
      Optional<Part<Service>> earlier = baseline.map(one -> requests(parts, one));
      Service now = requests(parts, range).value();
      Service before = earlier.map(Part::value).orElse(Service.getDefaultInstance());
      double quantile = request.getTail() ? tailQuantile(now, before) : 0;
      Optional<Part<Selection>> earlierSample =
          baseline.map(one -> sample(parts, one, Requests.of(services, before, quantile)));
      GetTimeBreakdownResponse.Builder response =
          RequestTimes.compare(
              sample(parts, range, Requests.of(services, now, quantile)).value(),
              earlierSample.map(Part::value).orElse(NO_REQUESTS),
              names,
              call);
      QueryStatistics.Builder statistics = parts.statistics(call.budget()).toBuilder();
      if (hasWeights(now) || hasWeights(before)) {
        statistics.setSampling(SamplingStatus.SAMPLING_STATUS_WEIGHTED);
      }
      return response.setTailQuantile(quantile).setStatistics(statistics).build();
    }
  }

  private Optional<TimeRange> baseline() {
    io.heliograph.api.v1.TimeRange range =
        TimeRanges.of(request.getBaselineStartUnixNano(), request.getBaselineEndUnixNano());
    return range.getStartUnixNano() == 0 && range.getEndUnixNano() == 0
        ? Optional.empty()
        : Optional.of(ApiConversions.boundedRange(range, "baseline"));
  }

  private static boolean hasWeights(Service service) {
    return service.getRequests().getSpanCount() > service.getRequests().getStoredSpanCount();
  }

  private static double tailQuantile(Service... ranges) {
    for (Service range : ranges) {
      long count = range.getRequests().getStoredSpanCount();
      if (count > 0 && count < P99_REQUESTS_MIN) {
        return 0.9;
      }
    }
    return 0.99;
  }

  private Part<Service> requests(ParallelParts parts, TimeRange range) {
    Function<TimeRange, Found<Service>> read =
        request.getOperation().isEmpty() ? this::ofService : this::ofOperation;
    return parts.begin(PART, Service.getDefaultInstance(), () -> read.apply(range));
  }

  private Found<Service> ofService(TimeRange range) {
    ListServicesResponse found =
        red.services(
            call,
            ListServicesRequest.newBuilder()
                .setService(request.getService())
                .setEnvironment(request.getEnvironment())
                .setRange(ComparedRanges.message(range))
                .setWithMetrics(true)
                .build());
    return found(found.getServicesList().stream().findFirst(), found.getStatistics());
  }

  /** If spans of several kinds have the name, those with the largest total duration count. */
  private Found<Service> ofOperation(TimeRange range) {
    GetOperationMetricsResponse found =
        red.operations(
            call,
            GetOperationMetricsRequest.newBuilder()
                .setService(request.getService())
                .setEnvironment(request.getEnvironment())
                .setRange(ComparedRanges.message(range))
                .setLimit(OperationSeriesRequest.LIMIT_MAX)
                .build());
    return found(
        found.getOperationsList().stream()
            .filter(one -> one.getName().equals(request.getOperation()) && one.getStepsCount() > 0)
            .findFirst()
            .map(one ->
                Service.newBuilder()
                    .addRequestKindsValue(one.getKindValue())
                    .addRequestOperations(one.getName())
                    .setRequests(one.getSteps(0).getMetrics())
                    .build()),
        found.getStatistics());
  }

  private static Found<Service> found(Optional<Service> requests, QueryStatistics statistics) {
    return new Found<>(
        requests.orElse(Service.getDefaultInstance()),
        statistics.getComplete(),
        ApiWarnings.of(statistics));
  }

  /** The sampler adds its warnings to the call. */
  private Part<Selection> sample(ParallelParts parts, TimeRange range, Requests requests) {
    GetChangesRequest resources =
        GetChangesRequest.newBuilder()
            .setService(request.getService())
            .setEnvironment(request.getEnvironment())
            .build();
    Filter filter = Filter.and(ChangeSelection.of(resources).ofResources(), requests.filter());
    SpanSampler sampler = new SpanSampler(context.shards(), SLICE_SPANS, SAMPLE_SPANS);
    return parts.begin(
        PART,
        NO_REQUESTS,
        () ->
            Found.of(
                requests.rule.getRequestKindsCount() == 0
                    ? NO_REQUESTS
                    : new Selection(
                        sampler.sample(call, range, filter),
                        span -> requests.contains(span) && isInEnvironment(span)),
                List.of()));
  }

  /** A trace can pass through the service in two environments. */
  private boolean isInEnvironment(SampledSpan span) {
    return request.getEnvironment().isEmpty()
        || request.getEnvironment().equals(span.type().instance().environment());
  }

  /**
   * The requests of one range.
   *
   * @param services the service, or its namesakes
   */
  private record Requests(List<String> services, Service rule, long minNanos) {

    /** The percentile can be too high by its error, and would then select no request at all. */
    static Requests of(List<String> services, Service rule, double quantile) {
      SpanMetrics all = rule.getRequests();
      long nanos = quantile == 0 ? 0 : quantile > 0.9 ? all.getP99Nanos() : all.getP90Nanos();
      return new Requests(services, rule, (long) (nanos / (1 + all.getPercentileError())));
    }

    /** Selects the traces that may have a request. */
    Filter filter() {
      List<Filter> kinds =
          rule.getRequestKindsValueList().stream()
              .map(kind -> Filter.equal(Field.intrinsic("kind"), Value.of(kind.longValue())))
              .toList();
      List<Filter> names =
          rule.getRequestOperationsList().stream()
              .map(name -> Filter.equal(Field.intrinsic("name"), Value.of(name)))
              .toList();
      return Filter.and(
          anyOf(kinds),
          anyOf(names),
          minNanos == 0
              ? Filter.ALL
              : Filter.compare(
                  Field.intrinsic("duration"),
                  Filter.Comparison.GREATER_OR_EQUAL,
                  Value.of(minNanos)));
    }

    private static Filter anyOf(List<Filter> filters) {
      return filters.isEmpty() ? Filter.ALL : new Filter.Or(filters);
    }

    boolean contains(SampledSpan span) {
      String name = span.type().name();
      return services.contains(span.type().service())
          && rule.getRequestKindsValueList().contains(span.type().kind())
          && (rule.getRequestOperationsCount() == 0
              || rule.getRequestOperationsList().contains(name))
          && !rule.getStreamOperationsList().contains(name)
          && (!rule.getRequestsAreRoots() || span.parentId() == 0)
          && span.durationNanos() >= minNanos;
    }
  }
}
