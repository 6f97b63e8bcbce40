package io.heliograph.query.trace.analysis;

import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.api.v1.RankSpansRequest;
import io.heliograph.api.v1.RankSpansResponse;
import io.heliograph.api.v1.RankedSpan;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.trace.red.RedMessages;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.tracestore.tree.CriticalPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Implements the {@code TraceService} methods that analyze a trace's tree. Thread-safe. */
public final class TraceAnalysis {

  private static final int DEFAULT_SPANS = 20;
  private static final int MAX_SPANS = 1_000;

  private final Traces traces;

  public TraceAnalysis(Traces traces) {
    this.traces = traces;
  }

  /** The critical path of a trace. */
  public GetCriticalPathResponse criticalPath(Call call, TraceId traceId) {
    ReadTree read = ReadTree.of(traces, call, traceId);
    GetCriticalPathResponse.Builder response = GetCriticalPathResponse.newBuilder();
    List<Warning> warnings = new ArrayList<>(read.outcome().warnings());
    if (read.tree().isPresent()) {
      StoredTree trace = read.tree().get();
      call.budget().reserve((long) CriticalPath.ROW_BYTES * trace.tree().rowCount());
      PathParts parts = new PathParts(trace, call.budget());
      CriticalPath.walk(trace.tree(), parts);
      warnings.addAll(parts.addTo(response));
    }
    return response
        .setStatistics(ApiConversions.statistics(warnings, call.budget().statistics()))
        .build();
  }

  /**
   * Finds the spans of a trace that were unusually slow.
   *
   * @param spanIds the spans to rank; empty for all
   */
  public RankSpansResponse rank(
      Call call, TraceId traceId, Set<SpanId> spanIds, RankSpansRequest request) {
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_SPANS, MAX_SPANS);
    ReadTree read = ReadTree.of(traces, call, traceId);
    RankSpansResponse.Builder response = RankSpansResponse.newBuilder();
    List<Warning> warnings = new ArrayList<>(read.outcome().warnings());
    if (read.tree().isPresent()) {
      StoredTree trace = read.tree().get();
      TimeRange range = request.hasRange() ? request.getRange() : TraceTimes.around(trace.tree());
      boolean isChosen = !spanIds.isEmpty();
      SpanRanking.Result ranking =
          new SpanRanking(trace, id -> !isChosen || spanIds.contains(new SpanId(id)))
              .rank(
                  traces,
                  call,
                  ApiConversions.range(range, "range"),
                  isChosen ? Integer.MAX_VALUE : limit);
      ranking.spans().forEach(span -> response.addSpans(message(trace, span, isChosen)));
      response.setRange(range);
      warnings.addAll(ranking.outcome().warnings());
    }
    return response
        .setStatistics(
            ApiConversions.statistics(
                warnings.stream().distinct().toList(), call.budget().statistics()))
        .build();
  }

  private static RankedSpan message(
      StoredTree trace, SpanRanking.Ranked span, boolean withHistogram) {
    RankedSpan.Builder message =
        RankedSpan.newBuilder()
            .setSpanId(new SpanId(trace.tree().spanId(span.node())).toString())
            .setService(span.operation().service().utf8())
            .setName(span.operation().name().utf8())
            .setKindValue(span.operation().kind())
            .setDurationNanos(span.nanos())
            .setShareBelow(span.shareBelow());
    span.red().ifPresent(red -> message.setOperation(RedMessages.metrics(red, withHistogram)));
    return message.build();
  }
}
