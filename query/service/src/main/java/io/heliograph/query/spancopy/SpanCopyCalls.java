package io.heliograph.query.spancopy;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.Precondition;
import io.heliograph.query.call.StoreWaits;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardEnds;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.copy.CopiedExtents;
import io.heliograph.tracestore.copy.SpanCopy;
import io.heliograph.tracestore.span.TraceId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The source's side of {@link ShardCopySources}. */
public final class SpanCopyCalls {

  /**
   * @param pinned the frames that the destination's read sees, by shard; empty for all
   */
  record Spans(List<TraceId> traceIds, Optional<LogEnds> pinned) {}

  /**
   * @param periods the destination's periods, for which it caches the result
   */
  record Extents(
      int destination, Periods periods, long fromOffset, long rowsMax, Optional<LogEnds> pinned) {}

  record Gaps(List<Warning> warnings) {}

  record NoArguments() {}

  static final ShardCall<Spans, SpanCopy> SPANS =
      ShardCall.of(
              "traces.lend",
              Spans.class,
              SpanCopy.class,
              (shard, call, request) ->
                  shard
                      .traces()
                      .copy(
                          call.scope(),
                          shard.number(),
                          request.traceIds(),
                          ownFrames(shard, request.pinned()),
                          call.budget()))
          .after((shard, request) -> reached(shard, request.pinned()));

  static final ShardCall<Extents, CopiedExtents> EXTENTS =
      ShardCall.of("traces.lendExtents", Extents.class, CopiedExtents.class, SpanCopyCalls::extents)
          .after((shard, request) -> reached(shard, request.pinned()));

  private static final ShardCall<TimeRange, Gaps> GAPS =
      ShardCall.of(
              "traces.gaps",
              TimeRange.class,
              Gaps.class,
              (shard, _, range) -> new Gaps(shard.traces().gapWarnings(range)))
          .light();

  private static final ShardCall<NoArguments, LogEnds> APPLIED =
      ShardCall.of(
              "traces.applied",
              NoArguments.class,
              LogEnds.class,
              (shard, call, _) -> shard.traces().searchable().applied(call.tenant()))
          .light();

  public static final List<ShardMethod> SHARD_METHODS = List.of(SPANS, EXTENTS, GAPS, APPLIED);

  private SpanCopyCalls() {}

  /** Warnings for the ingest log gaps of some shards that affect a read of the range. */
  public static List<Warning> gapWarnings(
      Shards shards, Call call, Collection<Integer> numbers, TimeRange range) {
    return shards.on(call, numbers, GAPS, _ -> range).values().stream()
        .flatMap(gaps -> gaps.warnings().stream())
        .toList();
  }

  /** The frames that each shard has made searchable. */
  public static LogEnds applied(Shards shards, Call call) {
    return ShardEnds.join(
        shards.all(call, APPLIED, new NoArguments()).list().stream()
            .collect(Collectors.toMap(Partial::shard, Partial::value)));
  }

  /**
   * Waits until a shard has made its pinned frames searchable.
   *
   * @param pinned the pinned log end offsets by shard; empty for no wait
   */
  public static Precondition reached(LocalShard shard, Optional<LogEnds> pinned) {
    return ownFrames(shard, pinned)
        .map(new StoreWaits(shard.traces().searchable())::ofEnds)
        .orElse(Precondition.NONE);
  }

  static Optional<LogEnds> ownFrames(LocalShard shard, Optional<LogEnds> pinned) {
    return pinned.map(ends -> ShardEnds.ofShard(ends, shard.number()));
  }

  private static CopiedExtents extents(LocalShard shard, Call call, Extents request) {
    List<Period> periods = request.periods().all();
    Predicate<TraceId> isShared =
        traceId -> {
          long key = ShardKeys.ofTrace(traceId.high(), traceId.low());
          for (Period period : periods) {
            if (period.home(key) == request.destination()) {
              return true;
            }
          }
          return false;
        };
    return shard
        .traces()
        .copyExtents(
            call.scope(),
            shard.number(),
            request.fromOffset(),
            request.rowsMax(),
            isShared,
            call.budget());
  }
}
