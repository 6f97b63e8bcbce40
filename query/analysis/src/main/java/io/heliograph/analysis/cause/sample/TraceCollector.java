package io.heliograph.analysis.cause.sample;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the traces with the lowest ID hashes, up to a total number of spans. The result does not
 * depend on the order or grouping of the additions, so it also merges the results of shards.
 * Confined to one thread.
 */
final class TraceCollector {

  /** Traces in ascending order of their hashes. */
  static final Comparator<TraceId> HASH_ORDER =
      Comparator.comparingLong(TraceCollector::hash).thenComparing(Comparator.naturalOrder());

  private static final Comparator<SampledSpan> START_ORDER =
      Comparator.comparingLong(SampledSpan::startUnixNanos)
          .thenComparingLong(SampledSpan::id)
          .thenComparingInt(span -> span.type().kind())
          .thenComparingLong(SampledSpan::durationNanos);

  /** For a larger trace, only the earliest spans are kept. */
  private static final int TRACE_SPANS_MAX = 5_000;

  /**
   * @param traces the traces, in hash order
   * @param hashLimit traces with this hash or a higher one were dropped
   */
  record Collected(List<SampledTrace> traces, long hashLimit) {}

  private final int spansMax;
  private final TreeMap<TraceId, List<SampledSpan>> traces = new TreeMap<>(HASH_ORDER);
  private long hashLimit = Long.MAX_VALUE;
  private int spanCount;

  TraceCollector(int spansMax) {
    this.spansMax = spansMax;
  }

  /** From 0 to below {@link Long#MAX_VALUE}. */
  static long hash(TraceId id) {
    return Math.floorMod(ByteHash.hash(id.low(), id.high()), Long.MAX_VALUE);
  }

  boolean wants(TraceId id) {
    return hash(id) < hashLimit;
  }

  /** Adds some spans of a trace. */
  void add(TraceId id, List<SampledSpan> fragment) {
    if (wants(id)) {
      List<SampledSpan> spans = traces.computeIfAbsent(id, _ -> new ArrayList<>());
      spanCount -= spans.size();
      spans.addAll(fragment);
      if (spans.size() > TRACE_SPANS_MAX) {
        spans.sort(START_ORDER);
        spans.subList(TRACE_SPANS_MAX, spans.size()).clear();
      }
      spanCount += spans.size();
      trim();
    }
  }

  void add(Collected other) {
    hashLimit = Math.min(hashLimit, other.hashLimit);
    trim();
    other.traces.forEach(trace -> add(trace.id(), trace.spans()));
  }

  private void trim() {
    while (!traces.isEmpty() && (spanCount > spansMax || !wants(traces.lastKey()))) {
      Map.Entry<TraceId, List<SampledSpan>> last = traces.pollLastEntry();
      spanCount -= last.getValue().size();
      hashLimit = Math.min(hashLimit, hash(last.getKey()));
    }
  }

  /** The traces, each with its spans in order of their start. */
  Collected collected() {
    List<SampledTrace> all = new ArrayList<>();
    traces.forEach(
        (id, spans) -> all.add(new SampledTrace(id, spans.stream().sorted(START_ORDER).toList())));
    return new Collected(all, hashLimit);
  }
}
