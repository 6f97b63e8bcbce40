package io.heliograph.storage.engine;

import io.heliograph.storage.LogPosition;
import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.engine.shard.ShardRows;
import java.time.Instant;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The shards that one thread at a time works on: every tenant's shards whose lane has this index,
 * whatever the number of lanes. Confined to the lane, but for the methods that say otherwise.
 *
 * @param <R> the store's rows
 */
final class LaneShards<R extends ShardRows> implements Shard.Owner {

  private final Queue<Shard<R>> shards = new ConcurrentLinkedQueue<>();
  private final Executor maintenance;
  private final StorePosition position;

  /** How often memory for live rows ran out, in whatever lane of the store. */
  private final AtomicLong shortages;

  private long shortagesSeen;

  /** The received time at which the next partition ends, of whatever shard. */
  private long nextEndUnixNanos = Long.MAX_VALUE;

  LaneShards(Executor maintenance, StorePosition position, AtomicLong shortages) {
    this.maintenance = maintenance;
    this.position = position;
    this.shortages = shortages;
    this.shortagesSeen = shortages.get();
  }

  /** Takes a shard that nobody has changed yet, or while the lane is idle. Consumer thread. */
  void add(Shard<R> shard) {
    shards.add(shard);
  }

  /** Forgets all shards, while the lane is idle. Consumer thread. */
  void clear() {
    shards.clear();
    nextEndUnixNanos = Long.MAX_VALUE;
  }

  Collection<Shard<R>> shards() {
    return shards;
  }

  /**
   * A frame is about to be applied, in whatever lane: partitions that have reached their age with
   * it end before it.
   *
   * @param isTimeSetBack whether partitions began by a clock that was wrong
   */
  void received(LogPosition frame, long unixNanos, boolean isTimeSetBack) {
    cutIfMemoryRanOut();
    if (unixNanos >= nextEndUnixNanos || isTimeSetBack) {
      nextEndUnixNanos = Long.MAX_VALUE;
      for (Shard<R> shard : shards) {
        if (shard.logPartition() == frame.partition()) {
          shard.endPartitionIfOver(frame.offset(), unixNanos);
        }
        partitionEndsAt(shard.partitionEndUnixNanos());
      }
    }
  }

  /** Ends all partitions before a frame. */
  void endPartitions(LogPosition frame) {
    for (Shard<R> shard : shards) {
      if (shard.logPartition() == frame.partition()) {
        shard.endPartitionIfAny(frame.offset());
      }
    }
  }

  /**
   * Checkpoints where that is due, and takes over what was sealed.
   *
   * @param canWrite false postpones the checkpoints
   */
  void work(Instant now, boolean canWrite) {
    cutIfMemoryRanOut();
    for (Shard<R> shard : shards) {
      if (canWrite) {
        shard.checkpointIfDue(now);
      }
      shard.collectSealed();
    }
  }

  private void cutIfMemoryRanOut() {
    long now = shortages.get();
    if (now != shortagesSeen) {
      shortagesSeen = now;
      shards.forEach(Shard::cut);
    }
  }

  @Override
  public void makeRoom() {
    shortages.incrementAndGet();
    cutIfMemoryRanOut();
  }

  @Override
  public void committed() {
    position.shardCommitted();
  }

  @Override
  public void partitionEndsAt(long unixNanos) {
    nextEndUnixNanos = Math.min(nextEndUnixNanos, unixNanos);
  }

  @Override
  public Executor maintenance() {
    return maintenance;
  }
}
