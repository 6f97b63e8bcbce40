package io.heliograph.analysis.cause.sample;

import io.heliograph.analysis.cause.sample.TraceCollector.Collected;
import io.heliograph.tracestore.span.TraceId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collected traces as a shard sends them: each span type occurs once. */
record PackedTraces(List<SpanType> types, List<PackedTrace> traces, long hashLimit) {

  record PackedTrace(TraceId id, List<PackedSpan> spans) {}

  /**
   * @param type an index into {@link PackedTraces#types}
   */
  record PackedSpan(long id, long parentId, long startUnixNanos, long durationNanos, int type) {}

  static PackedTraces of(Collected collected) {
    Map<SpanType, Integer> types = new LinkedHashMap<>();
    List<PackedTrace> traces =
        collected.traces().stream()
            .map(trace ->
                new PackedTrace(
                    trace.id(), trace.spans().stream().map(span -> pack(span, types)).toList()))
            .toList();
    return new PackedTraces(List.copyOf(types.keySet()), traces, collected.hashLimit());
  }

  private static PackedSpan pack(SampledSpan span, Map<SpanType, Integer> types) {
    int type = types.computeIfAbsent(span.type(), _ -> types.size());
    return new PackedSpan(
        span.id(), span.parentId(), span.startUnixNanos(), span.durationNanos(), type);
  }

  Collected unpack() {
    return new Collected(
        traces.stream()
            .map(trace ->
                new SampledTrace(trace.id, trace.spans.stream().map(this::unpack).toList()))
            .toList(),
        hashLimit);
  }

  private SampledSpan unpack(PackedSpan span) {
    return new SampledSpan(
        span.id, span.parentId, span.startUnixNanos, span.durationNanos, types.get(span.type));
  }
}
