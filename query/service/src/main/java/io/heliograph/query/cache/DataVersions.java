package io.heliograph.query.cache;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.consumer.PagedSignalStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.change.DataChanges;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The version of a tenant's data in one store, on every shard. A version is valid only in the
 * process that issued it, so the next look-up prefers the same replica. Immutable.
 */
public final class DataVersions {

  /** Differs from every version. */
  public static final DataVersions NONE = new DataVersions(Map.of(), 0);

  static final ImmutableRangeSet<Long> ALL_TIMES = ImmutableRangeSet.of(Range.all());

  private record Version(String replica, long process, long number) {}

  private record Since(Signal store, long process, long version) {}

  private record Changed(long process, DataChanges changes) {}

  private static final ShardCall<Since, Changed> CHANGES =
      ShardCall.of(
              "cache.changes",
              Since.class,
              Changed.class,
              ShardCodecs.DEFAULT.with(DataChanges.class, DataVersions::write, DataVersions::read),
              DataVersions::changes)
          .light();

  public static final List<ShardMethod> METHODS = List.of(CHANGES);

  /** The current versions, and the changes of all shards since earlier ones. */
  public record Update(DataVersions versions, DataChanges changes) {}

  private final Map<Integer, Version> byShard;
  private final long mapVersion;

  private DataVersions(Map<Integer, Version> byShard, long mapVersion) {
    this.byShard = byShard;
    this.mapVersion = mapVersion;
  }

  /** Greater for later versions of the same replicas. */
  long order() {
    return byShard.values().stream().mapToLong(Version::number).sum();
  }

  long sizeBytes() {
    return 64L * byShard.size();
  }

  /** Queries all shards for their changes. With a missing shard or a new map, all times differ. */
  public Update update(Shards shards, Call call, Signal store) {
    byShard.forEach((shard, version) -> call.shards().prefer(shard, version.replica));
    long currentMap = shards.map().version();
    Partials<Changed> partials =
        shards.on(call, shards.numbers(), CHANGES, shard -> since(shard, store));
    Map<Integer, Version> current = new HashMap<>();
    RangeSet<Long> times = TreeRangeSet.create();
    boolean hasRemovals = currentMap != mapVersion || !partials.missing().isEmpty();
    if (hasRemovals) {
      times.addAll(ALL_TIMES);
    }
    for (Partial<Changed> partial : partials.list()) {
      DataChanges changes = partial.value().changes;
      String replica = call.shards().replica(partial.shard());
      current.put(
          partial.shard(), new Version(replica, partial.value().process, changes.version()));
      times.addAll(changes.times());
      hasRemovals |= changes.hasRemovals();
    }
    DataVersions versions = new DataVersions(current, currentMap);
    return new Update(
        versions, new DataChanges(versions.order(), ImmutableRangeSet.copyOf(times), hasRemovals));
  }

  private Since since(int shard, Signal store) {
    Version known = byShard.get(shard);
    return known == null ? new Since(store, 0, 0) : new Since(store, known.process, known.number);
  }

  private static Changed changes(LocalShard shard, Call call, Since since) {
    long process = shard.processId();
    ChangeTracker tracker =
        shard.read(since.store, PagedSignalStore::changes, MetricStore::changes);
    return new Changed(
        process,
        since.process == process
            ? tracker.since(call.tenant(), since.version)
            : new DataChanges(tracker.version(call.tenant()), ALL_TIMES, true));
  }

  /** Sends each range with both ends included, which can only widen it. */
  private static void write(DataChanges changes, ByteOutput out) {
    out.varint(changes.version());
    out.u8(changes.hasRemovals() ? 1 : 0);
    out.varint(changes.times().asRanges().size());
    for (Range<Long> range : changes.times().asRanges()) {
      out.u64(range.hasLowerBound() ? range.lowerEndpoint() : Long.MIN_VALUE);
      out.u64(range.hasUpperBound() ? range.upperEndpoint() : Long.MAX_VALUE);
    }
  }

  private static DataChanges read(ByteInput in) {
    long version = in.varint();
    boolean hasRemovals = in.u8() != 0;
    RangeSet<Long> times = TreeRangeSet.create();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      times.add(Range.closed(in.u64(), in.u64()));
    }
    return new DataChanges(version, ImmutableRangeSet.copyOf(times), hasRemovals);
  }
}
