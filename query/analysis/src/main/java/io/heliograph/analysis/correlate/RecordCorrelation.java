package io.heliograph.analysis.correlate;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.CorrelateLogRecordRequest;
import io.heliograph.api.v1.CorrelateLogRecordResponse;
import io.heliograph.api.v1.FoundSpan;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.logindex.result.LogContext;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.call.ParallelParts.Part;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.log.LogContexts;
import io.heliograph.query.log.LogMessages;
import io.heliograph.query.records.Logs;
import io.heliograph.query.spans.Traces;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds a log record's neighbouring records, trace and span. Thread-safe. */
final class RecordCorrelation {

  private final Traces traces;
  private final Logs logs;

  RecordCorrelation(Traces traces, Logs logs) {
    this.traces = traces;
    this.logs = logs;
  }

  CorrelateLogRecordResponse execute(Call call, CorrelateLogRecordRequest request) {
    LogContext context =
        LogContexts.find(logs, call, request.getId(), request.getBefore(), request.getAfter());
    LogBatch batch = LogMessages.batch(context.batch(), call.budget());
    CorrelateLogRecordResponse.Builder response =
        CorrelateLogRecordResponse.newBuilder().setBatch(batch).setPosition(context.position());
    LogEntry entry = batch.getEntries(context.position());
    try (ParallelParts parts = new ParallelParts(call.budget()::fork)) {
      parts.add("neighbours", context.statistics().complete(), context.statistics().warnings());
      Part<List<TraceSummary>> trace =
          parts.begin("trace", List.of(), () -> trace(call, entry.getTraceId()));
      Part<Optional<FoundSpan>> span =
          parts.begin("span", Optional.empty(), () -> span(call, entry));
      trace.value().forEach(response::setTrace);
      span.value().ifPresent(response::setSpan);
      return response.setStatistics(parts.statistics(call.budget())).build();
    }
  }

  /** Returns at most one summary. */
  private Found<List<TraceSummary>> trace(Call call, String traceId) {
    return FoundTraces.byId(
        traces, call, traceId.isEmpty() ? List.of() : List.of(TraceId.ofHex(traceId)));
  }

  private Found<Optional<FoundSpan>> span(Call call, LogEntry entry) {
    if (entry.getTraceId().isEmpty() || entry.getSpanId().isEmpty()) {
      return Found.of(Optional.empty(), List.of());
    }
    ByteString.Output spans = ByteString.newOutput();
    TraceRead read =
        traces.spans(
            call,
            TraceId.ofHex(entry.getTraceId()),
            Set.of(SpanId.ofHex(entry.getSpanId())),
            spans::write);
    return Found.of(
        StoredOtlp.read(
            TracesData.parser(),
            spans.toByteString(),
            all -> first(all).map(span -> message(entry.getSpanId(), span))),
        read.outcome().warnings());
  }

  /** Returns the earliest span. A client span and its server span may share one ID. */
  private static Optional<Span> first(TracesData spans) {
    return spans.getResourceSpansList().stream()
        .flatMap(resource -> resource.getScopeSpansList().stream())
        .flatMap(scope -> scope.getSpansList().stream())
        .min(Comparator.comparingLong(Span::getStartTimeUnixNano));
  }

  private static FoundSpan message(String spanId, Span span) {
    return FoundSpan.newBuilder()
        .setSpanId(spanId)
        .setName(span.getName())
        .setStartUnixNano(span.getStartTimeUnixNano())
        .setDurationNanos(span.getEndTimeUnixNano() - span.getStartTimeUnixNano())
        .build();
  }
}
