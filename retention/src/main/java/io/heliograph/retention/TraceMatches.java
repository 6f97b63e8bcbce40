package io.heliograph.retention;

import com.google.common.math.LongMath;
import io.grpc.Status;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.query.traceql.MatchingTraces;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.page.SpanParts;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the traces that rules match, among all traces with a span in a time range. The span that
 * matches a filter may be at another time or on another shard, so the scan reads whole traces and
 * uses no index.
 */
final class TraceMatches {

  /**
   * @param range the range in which a span of the trace starts
   * @param spans a condition on that span
   * @param isSample permits a much faster scan, which may miss matching spans far from the range
   */
  record Request(TimeRange range, Filter spans, List<Rule> rules, boolean isSample) {}

  /**
   * @param traces for each rule
   */
  record Found(List<TraceSet> traces) {}

  static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT
          .via(TraceSet.class, long[].class, TraceSet::hashes, TraceSet::of)
          .via(
              Thinning.class,
              PreviousDecision.class,
              PreviousDecision::of,
              PreviousDecision::decision);

  static final ShardCall<Request, Found> FIND =
      ShardCall.of("retention.traces", Request.class, Found.class, CODECS, TraceMatches::find);

  /** How far beyond its time window a sample looks for the other spans of a trace. */
  static final Duration SAMPLE_REACH = Duration.ofSeconds(2);

  private TraceMatches() {}

  /**
   * @throws io.grpc.StatusRuntimeException RESOURCE_EXHAUSTED if there are too many traces
   */
  static TraceSet union(Stream<TraceSet> sets) {
    return sets.reduce(
        TraceSet.EMPTY,
        (some, others) -> {
          requireRoom((long) some.size() + others.size());
          return some.union(others);
        });
  }

  private static void requireRoom(long traces) {
    if (traces > TraceSet.SIZE_MAX) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "the filters of the rules match too many traces at a time (expected: at most %d)"
                  .formatted(TraceSet.SIZE_MAX))
          .asRuntimeException();
    }
  }

  private static Found find(LocalShard shard, Call call, Request request) {
    return findIn(ShardCopySources.forScans(shard, call), call, request);
  }

  /**
   * @param store a shard's store with its copy sources, or a sample of it
   */
  static Found findIn(TraceStore store, Call call, Request request) {
    List<MatchingTraces> filters =
        request.rules.stream().map(rule -> new MatchingTraces(rule.filter())).toList();
    List<Hashes> found = request.rules.stream().map(Hashes::new).toList();
    SearchBudget budget = call.budget();
    ReadOutcome outcome =
        store.scan(
            call.scope(),
            scan(request, filters),
            budget,
            traces -> {
              for (int i = 0; i < filters.size(); i++) {
                Hashes hashes = found.get(i);
                filters.get(i).forEach(traces, budget, id -> hashes.add(id, budget));
              }
            });
    CompleteReads.require(outcome.warnings(), store.gapWarnings(request.range));
    return new Found(found.stream().map(Hashes::build).toList());
  }

  private static SpanScan scan(Request request, List<MatchingTraces> filters) {
    SpanParts parts =
        SpanParts.of(filters.stream().flatMap(it -> it.storedFields().stream()).toList());
    if (!request.isSample || filters.stream().anyMatch(MatchingTraces::needsWholeTraces)) {
      return new SpanScan(request.range, request.spans, SpanScan.Extent.TRACES, parts);
    }
    TimeRange near =
        new TimeRange(
            LongMath.saturatedSubtract(request.range.startUnixNanos(), SAMPLE_REACH.toNanos()),
            LongMath.saturatedAdd(request.range.endUnixNanos(), SAMPLE_REACH.toNanos()));
    return new SpanScan(near, request.spans, SpanScan.Extent.SPANS, parts);
  }

  /** Collects the sampled traces of one rule. Thread-safe. */
  private static final class Hashes {

    /** A hash is copied when the set is built, and again when it is sent. */
    private static final long TRACE_BYTES = 3L * Long.BYTES;

    private final double sampleRate;
    private final LongStream.Builder hashes = LongStream.builder();
    private int count;

    Hashes(Rule rule) {
      this.sampleRate = rule.sampleRate();
    }

    synchronized void add(TraceId id, SearchBudget budget) {
      long hash = TraceSet.hash(id.high(), id.low());
      if (TraceSet.isSampled(hash, sampleRate)) {
        requireRoom(++count);
        budget.reserve(TRACE_BYTES);
        hashes.add(hash);
      }
    }

    synchronized TraceSet build() {
      return TraceSet.of(hashes.build().toArray());
    }
  }
}
