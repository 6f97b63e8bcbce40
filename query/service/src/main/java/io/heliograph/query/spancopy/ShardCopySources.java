package io.heliograph.query.spancopy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.copy.CopiedExtents;
import io.heliograph.tracestore.copy.CopySources;
import io.heliograph.tracestore.copy.NoCopySources;
import io.heliograph.tracestore.copy.SpanCopy;
import io.heliograph.tracestore.span.TraceId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;

/**
 * Copies the spans that other shards hold of this shard's traces, for one read.
 *
 * <p>A span goes to the home of its trace ID in the period in which it is received, and never
 * moves. A trace that is in progress when shards are added or removed can therefore have spans in
 * several homes. A shard that needs whole traces fetches the missing spans through this class. It
 * queries only the shards that can share a trace with it, which it computes from the shard map.
 *
 * <p>Example: the shards [0, 1] receive spans until 12:00, and [0, 1, 2] afterwards. A third of the
 * trace IDs move to shard 2, and none moves between 0 and 1. A trace with spans at 11:59 and 12:01
 * may have the homes 0 and 2. So the shards 0 and 1 each copy only from 2, and shard 2 copies from
 * both. Before a scan, {@link #pin} fixes the end of each shard's log, so that 0 and 2 see the same
 * spans of that trace and count it once.
 *
 * <p>Thread-safe.
 */
public final class ShardCopySources implements CopySources {

  private final Shards shards;
  private final ShardMap map;
  private final Call call;
  private final Call copying;
  private final Optional<LogEnds> pinned;

  /** The shards that are not queried: this one, and those that the cursor does not list. */
  private final Set<Integer> skipped = new HashSet<>();

  private ShardCopySources(Shards shards, ShardMap map, Call call, Optional<LogEnds> pinned) {
    this.shards = shards;
    this.map = map;
    this.call = call;
    this.copying = pinned.isPresent() ? onAnyReplica(call) : call;
    this.pinned = pinned;
    pinned.ifPresent(ends -> {
      skipped.addAll(map.numbers());
      ends.positions().forEach(end -> skipped.remove(end.partition()));
    });
    skipped.add(destination());
  }

  /**
   * Every replica returns the same spans of pinned frames. So a strong read needs no further wait,
   * and the choice of replicas must not keep the call's result out of the cache.
   */
  private static Call onAnyReplica(Call call) {
    CallShards.Policy policy =
        call.shards().policy().needsAll() ? CallShards.Policy.COMPLETE : CallShards.Policy.PARTIAL;
    return new Call(call.scope(), call.budget(), false, new CallShards(policy.nested()));
  }

  /** This server's store, for a read of traces by ID, which may be in any shard. */
  public static TraceStore forLookups(Shards shards, Call call) {
    TraceStore store = shards.local().traces();
    if (!shards.isSingle() && !call.shards().policy().isStrong()) {
      // A stale map may name no other shard, and then no remote call adds this warning.
      shards.directory().lagWarning(call.shards().policy().store()).ifPresent(call.shards()::warn);
    }
    return shards.isSingle()
        ? store
        : store.copyingFrom(new ShardCopySources(shards, shards.map(), call, Optional.empty()));
  }

  /** A shard's store, for a read that runs on every shard and needs whole traces. */
  public static TraceStore forScans(LocalShard shard, Call call) {
    return forScans(shard, call, Optional.empty());
  }

  /**
   * @param pinned the frames that the read sees, by shard; empty for all
   */
  public static TraceStore forScans(LocalShard shard, Call call, Optional<LogEnds> pinned) {
    ShardMap map = shard.shards().map();
    return shard
        .traces()
        .copyingFrom(
            isCopying(map, call)
                ? new ShardCopySources(shard.shards(), map, call, pinned)
                : new NoCopySources(SpanCopyCalls.ownFrames(shard, pinned)));
  }

  /**
   * Pins the frames for a scan of whole traces; empty if nothing is copied. The homes of a trace
   * then agree on its spans and on which of them counts it, even while spans arrive.
   */
  public static Optional<LogEnds> pin(Shards shards, Call call) {
    return isCopying(shards.map(), call)
        ? Optional.of(SpanCopyCalls.applied(shards, call))
        : Optional.empty();
  }

  /** Whether the traces of a call's tenant can have spans in several shards. */
  public static boolean isCopying(ShardMap map, Call call) {
    return !map.spans().isSingle() && ShardMap.isRouted(call.tenant());
  }

  @Override
  public int destination() {
    return shards.local().number();
  }

  @Override
  public Optional<LogEnds> pinned() {
    return SpanCopyCalls.ownFrames(shards.local(), pinned);
  }

  @Override
  public List<SpanCopy> copy(Collection<TraceId> traceIds) {
    ListMultimap<Integer, TraceId> bySource = ArrayListMultimap.create();
    traceIds.forEach(traceId -> homes(traceId).forEach(home -> bySource.put(home, traceId)));
    return request(
        available(bySource.keySet()),
        SpanCopyCalls.SPANS,
        source -> new SpanCopyCalls.Spans(bySource.get(source), pinned));
  }

  private List<Integer> homes(TraceId traceId) {
    return map.homesOfTrace(call.tenant(), traceId.high(), traceId.low());
  }

  @Override
  public List<Warning> gapWarnings(TraceId traceId, TimeRange range) {
    return SpanCopyCalls.gapWarnings(shards, call, available(homes(traceId)), range);
  }

  @Override
  public Object placement() {
    return map.spans();
  }

  @Override
  public List<CopiedExtents> extents(IntToLongFunction fromOffset, long rowsMax) {
    List<Integer> sources = available(partners(map.spans(), destination()));
    return request(
        sources,
        SpanCopyCalls.EXTENTS,
        source ->
            new SpanCopyCalls.Extents(
                destination(),
                map.spans(),
                fromOffset.applyAsLong(source),
                rowsMax / sources.size(),
                pinned));
  }

  /**
   * The other shards that can have spans of the same traces as {@code shard}.
   *
   * <p>The jump hash maps a trace ID to an index in a period's list of shards. In a longer list,
   * the ID either keeps its index, or moves to one of the added positions. So an ID at index 1 of 2
   * can be at index 1, 2 or 3 of 4, and an ID at index 3 of 4 can be at either index of 2.
   */
  static Set<Integer> partners(Periods periods, int shard) {
    Set<Integer> partners = new TreeSet<>();
    for (Period own : periods.all()) {
      for (int index = 0; index < own.shards().size(); index++) {
        if (own.shards().get(index) == shard) {
          addPartners(periods, own, index, partners);
        }
      }
    }
    partners.remove(shard);
    return partners;
  }

  private static void addPartners(Periods periods, Period own, int index, Set<Integer> partners) {
    for (Period period : periods.all()) {
      List<Integer> other = period.shards();
      if (index >= other.size()) {
        partners.addAll(other);
      } else {
        partners.add(other.get(index));
        partners.addAll(other.subList(Math.min(own.shards().size(), other.size()), other.size()));
      }
    }
  }

  private List<Integer> available(Collection<Integer> sources) {
    return sources.stream().filter(source -> !skipped.contains(source)).sorted().toList();
  }

  private <Q, R> List<R> request(
      List<Integer> sources, ShardCall<Q, R> method, IntFunction<Q> request) {
    if (sources.isEmpty()) {
      return List.of();
    }
    List<R> copied = shards.on(copying, sources, method, request).values();
    copying.shards().report().missing().forEach(call.shards()::missing);
    return copied;
  }
}
