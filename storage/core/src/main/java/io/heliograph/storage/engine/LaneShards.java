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
 * The shards of all tenants that have the same lane index, regardless of the lane count. One thread
 * at a time works on them. Confined to the lane unless a method says otherwise.
 *
 * @param <R> the store's rows
 */
final class LaneShards<R extends ShardRows> implements Shard.Owner {

  private final Queue<Shard<R>> shards = new ConcurrentLinkedQueue<>();
  private final Executor maintenance;
  private final StorePosition position;

  /** The number of times that any lane of the store ran out of memory for live rows. */
  private final AtomicLong shortages;

  private long shortagesSeen;

  /** The earliest received time at which a partition of any shard ends. */
  private long nextEndUnixNanos = Long.MAX_VALUE;

  LaneShards(Executor maintenance, StorePosition position, AtomicLong shortages) {
    this.maintenance = maintenance;
    this.position = position;
    this.shortages = shortages;
    this.shortagesSeen = shortages.get();
  }

  /** Adds a shard. The shard must be unmodified or the lane idle. Consumer thread. */
  void add(Shard<R> shard) {
    shards.add(shard);
  }

  /** Removes all shards. The lane must be idle. Consumer thread. */
  void clear() {
    shards.clear();
    nextEndUnixNanos = Long.MAX_VALUE;
  }

  Collection<Shard<R>> shards() {
    return shards;
  }

  /**
   * Called before any lane applies a frame. Ends the partitions that have reached their maximum
   * age, before that frame.
   *
   * @param isTimeSetBack whether the log's time moved back because a wrong clock was corrected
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
   * Writes the checkpoints that are due and installs newly sealed partitions.
   *
   * @param canWrite false to postpone the checkpoints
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
