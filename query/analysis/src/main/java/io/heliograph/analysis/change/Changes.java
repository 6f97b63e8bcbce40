package io.heliograph.analysis.change;

import io.heliograph.analysis.change.OperationChanges.Operation;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.SeriesChange;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.base.warning.Warning;
import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.call.ParallelParts.Part;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.TraceMessages;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.wire.trace.SqlDriverStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Finds what changed in a time range compared with a baseline range. The parts of the response are
 * computed independently and concurrently. Thread-safe.
 */
public final class Changes {

  private static final Filter IS_ERROR =
      Filter.and(
          Filter.equal(Field.intrinsic("status"), Value.of("error")),
          new Filter.Not(
              Filter.equal(
                  Field.attribute(
                      io.heliograph.storage.attribute.Level.EVENT, ExceptionAttributes.MESSAGE),
                  Value.of(SqlDriverStep.SKIP_MESSAGE))));

  private final Traces traces;
  private final Logs logs;
  private final SeriesChanges series;

  public Changes(Traces traces, Logs logs, Metrics metrics) {
    this.traces = traces;
    this.logs = logs;
    this.series = new SeriesChanges(metrics);
  }

  /** Handles a GetChanges request. */
  public GetChangesResponse find(Call call, GetChangesRequest request) {
    return find(call, request, OperationReads::whole);
  }

  /**
   * Like {@link #find}, but at high traffic it reads only whole slices of the rollups. The ratios
   * and durations of operations are then estimates, and their counts are too low.
   */
  public GetChangesResponse estimate(Call call, GetChangesRequest request) {
    return find(call, request, OperationReads::probe);
  }

  private GetChangesResponse find(
      Call call,
      GetChangesRequest request,
      BiFunction<OperationReads, TimeRange, Found<List<OperationSeries>>> reader) {
    try (ParallelParts parts = new ParallelParts(call.budget()::fork)) {
      ChangeQuery requested = ChangeQuery.of(call, request);
      if (request.getOnlyTraces()) {
        return onlyTraces(parts, requested);
      }
      OperationReads reads = new OperationReads(traces, requested);
      Part<List<OperationSeries>> now =
          parts.begin(
              "operations", List.of(), () -> reader.apply(reads, requested.ranges().range()));
      List<PendingPart> others = new ArrayList<>();
      if (!request.getWithoutTraces()) {
        others.add(beginTraces(parts, requested));
      }
      boolean needsHealthyBaseline = request.getHealthyBaseline() && !request.hasBaseline();
      Optional<DegradedOperations> degraded =
          needsHealthyBaseline
              ? Optional.of(degraded(parts, reads, requested, now))
              : Optional.empty();
      Map<Operation, Long> since =
          degraded.map(operations -> since(parts, reads, requested, operations)).orElse(Map.of());
      TimeRange baseline =
          degraded.map(found -> found.baseline(since)).orElse(requested.ranges().baseline());
      ChangeQuery compared =
          request.hasBaseline() ? requested : requested.against(reads.shifted(baseline));
      Part<List<OperationSeries>> before =
          parts.begin(
              "baseline operations",
              List.of(),
              () -> reader.apply(reads, compared.ranges().baseline()));
      ChangeQuery query = withServices(compared, now, before);
      if (!request.getWithoutMetrics()) {
        others.add(beginSeries(parts, query));
      }
      BaselineCoverage coverage = coverage(parts, reads, compared.ranges().baseline());
      boolean isCovered = coverage.isCompleteFor(now.value());
      OperationChanges operations = operationChanges(call, now, before);
      if (!request.getWithoutLogs()) {
        LogSampling sampling =
            reads.isEstimate()
                ? exported(parts, reads, compared.ranges(), now.value(), before.value())
                : new LogSampling(operations.metrics(), operations.baselineMetrics());
        others.add(beginPatterns(parts, query, isCovered, sampling));
      }
      GetChangesResponse.Builder response =
          response(compared, operations, coverage, since, request.getWithHistograms())
              .setBaselineIncomplete(!isCovered);
      others.forEach(other -> other.addTo(response));
      boolean isEstimate = reads.isEstimate() || response.getStatistics().hasEstimate();
      return response
          .setStatistics(ApiConversions.sampledIf(isEstimate, parts.statistics(call.budget())))
          .build();
    }
  }

  private static LogSampling exported(
      ParallelParts parts,
      OperationReads reads,
      ComparedRanges ranges,
      List<OperationSeries> now,
      List<OperationSeries> before) {
    SpanMetrics none = SpanMetrics.getDefaultInstance();
    var sent = parts.begin("sampling", none, () -> reads.exported(ranges.range(), now));
    var past = parts.begin("sampling", none, () -> reads.exported(ranges.baseline(), before));
    return new LogSampling(sent.value(), past.value());
  }

  private GetChangesResponse onlyTraces(ParallelParts parts, ChangeQuery query) {
    GetChangesResponse.Builder response =
        GetChangesResponse.newBuilder().setRange(ComparedRanges.message(query.ranges().range()));
    beginTraces(parts, query).addTo(response);
    return response.setStatistics(parts.statistics(query.call().budget())).build();
  }

  /** The series that match a filter and whose level changed most. */
  public Found<List<SeriesChange>> series(
      Call call, TimeRange range, TimeRange baseline, Filter filter) {
    ChangeSelection selection =
        new ChangeSelection(Optional.empty(), Optional.empty(), Optional.empty(), filter);
    Found<SeriesChanges.Ranking> found =
        series.find(
            new ChangeQuery(
                call, new ComparedRanges(range, baseline), selection, ChangeQuery.MAX_LIMIT));
    return Found.of(found.value().series(), found.warnings());
  }

  /** Reads earlier ranges concurrently and finds the operations that have degraded since. */
  private static DegradedOperations degraded(
      ParallelParts parts,
      OperationReads reads,
      ChangeQuery query,
      Part<List<OperationSeries>> now) {
    List<TimeRange> times = EarlierRange.before(query.ranges().range());
    List<Part<List<OperationSeries>>> found =
        times.stream()
            .map(time ->
                parts.begin("operations in earlier periods", List.of(), () -> reads.probe(time)))
            .toList();
    return new DegradedOperations(
        OperationChanges.byOperation(now.value()),
        IntStream.range(0, times.size())
            .mapToObj(i -> EarlierRange.of(times.get(i), found.get(i).value()))
            .toList());
  }

  private static BaselineCoverage coverage(
      ParallelParts parts, OperationReads reads, TimeRange baseline) {
    Part<List<OperationSeries>> head =
        parts.begin(
            "baseline operations", List.of(), () -> reads.probe(BaselineCoverage.head(baseline)));
    Part<List<OperationSeries>> tail =
        parts.begin(
            "baseline operations", List.of(), () -> reads.probe(BaselineCoverage.tail(baseline)));
    return BaselineCoverage.of(head.value(), tail.value());
  }

  /** Returns the onset time of each operation that is still degraded. */
  private static Map<Operation, Long> since(
      ParallelParts parts, OperationReads reads, ChangeQuery query, DegradedOperations operations) {
    return parts
        .begin(
            "change start times",
            Map.<Operation, Long>of(),
            () -> {
              List<Warning> warnings = new ArrayList<>();
              Set<Operation> examined = operations.examined(query.limit());
              OnsetSearch search =
                  new OnsetSearch(
                      query.ranges().range(),
                      time -> {
                        Found<List<OperationSeries>> found = reads.probe(time, examined);
                        warnings.addAll(found.warnings());
                        return OperationChanges.byOperation(found.value());
                      });
              return Found.of(operations.since(query.limit(), search), warnings);
            })
        .value();
  }

  /** A pending result, to be added to the response. */
  @FunctionalInterface
  private interface PendingPart {
    void addTo(GetChangesResponse.Builder response);
  }

  private PendingPart beginTraces(ParallelParts parts, ChangeQuery query) {
    Part<GetChangesResponse> slowest =
        parts.begin(
            "slowest traces", GetChangesResponse.getDefaultInstance(), () -> slowest(query));
    Part<List<TraceSummary>> failed = parts.begin("failed traces", List.of(), () -> failed(query));
    return response -> response.mergeFrom(slowest.value()).addAllFailedTraces(failed.value());
  }

  private PendingPart beginPatterns(
      ParallelParts parts, ChangeQuery query, boolean isCoveredBySpans, LogSampling sampling) {
    Part<PatternChanges> patterns =
        parts.begin(
            "log records",
            PatternChanges.NONE,
            () -> PatternChanges.find(logs, query, isCoveredBySpans, sampling));
    return response ->
        response
            .addAllPatterns(patterns.value().patterns())
            .setExamples(patterns.value().examples())
            .setLogBaselineIncomplete(!patterns.value().hasBaseline())
            .setStatistics(
                ApiConversions.sampledIf(patterns.value().isEstimate(), response.getStatistics()));
  }

  private PendingPart beginSeries(ParallelParts parts, ChangeQuery query) {
    Part<SeriesChanges.Ranking> ranking =
        parts.begin("series", SeriesChanges.Ranking.NONE, () -> series.find(query));
    return response ->
        response
            .addAllSeries(ranking.value().series())
            .setSeriesSamplingRatio(ranking.value().samplingRatio());
  }

  /** An operation's log records and series are taken from the services that have it. */
  private static ChangeQuery withServices(
      ChangeQuery compared, Part<List<OperationSeries>> now, Part<List<OperationSeries>> before) {
    ChangeSelection selection = compared.selection();
    return selection.isOfUnknownServices()
        ? compared.of(
            selection.ofServices(operationChanges(compared.call(), now, before).services()))
        : compared;
  }

  private static OperationChanges operationChanges(
      Call call, Part<List<OperationSeries>> now, Part<List<OperationSeries>> before) {
    return new OperationChanges(now.value(), before.value(), call.budget());
  }

  private static GetChangesResponse.Builder response(
      ChangeQuery compared,
      OperationChanges operations,
      BaselineCoverage coverage,
      Map<Operation, Long> since,
      boolean withHistograms) {
    ComparedRanges ranges = compared.ranges();
    return GetChangesResponse.newBuilder()
        .setRange(ComparedRanges.message(ranges.range()))
        .setBaseline(ComparedRanges.message(ranges.baseline()))
        .setMetrics(operations.metrics())
        .setBaselineMetrics(operations.baselineMetrics())
        .addAllIncompleteBaselineServices(
            operations.services().stream()
                .filter(service -> !coverage.covers(service))
                .sorted()
                .toList())
        .addAllOperations(
            operations.changes(
                ranges.baselineLengths(), coverage, compared.limit(), since, withHistograms));
  }

  private Found<GetChangesResponse> slowest(ChangeQuery query) {
    TraceSearchResult result =
        traces.slowest(
            query.call(), query.ranges().range(), query.selection().ofSpans(), query.limit());
    Found<List<TraceSummary>> found = TraceMessages.found(result);
    return Found.of(
        GetChangesResponse.newBuilder()
            .addAllSlowestTraces(found.value())
            .setSlowestTracesSampled(result.isSampled())
            .build(),
        found.warnings());
  }

  private Found<List<TraceSummary>> failed(ChangeQuery query) {
    TraceSearch search =
        new TraceSearch(
            query.ranges().range(),
            Filter.and(query.selection().ofSpans(), IS_ERROR),
            TraceOrder.NEWEST,
            query.limit(),
            "");
    return TraceMessages.found(traces.search(query.call(), search));
  }
}
