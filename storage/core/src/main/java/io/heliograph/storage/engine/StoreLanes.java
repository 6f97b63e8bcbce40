package io.heliograph.storage.engine;

import io.heliograph.storage.LogPosition;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.lane.LaneWork;
import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.engine.shard.ShardRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The lanes of a store, and what they are told to do. With a single lane everything is done at
 * once, on the consumer thread; with several it is done some time later, and the consumer thread
 * touches a shard only between {@link #await} and the next step. Confined to the consumer thread.
 *
 * @param <R> the store's rows
 */
final class StoreLanes<R extends ShardRows> {

  private final LaneThreads threads;
  private final StorePosition position;
  private final LaneWork work;
  private final List<LaneShards<R>> lanes = new ArrayList<>();
  private final AtomicLong shortages = new AtomicLong();

  /** The last frame that the lanes were told of. */
  private @Nullable LogPosition lastFrame;

  /** This frame or one before it has broken a lane. */
  private @Nullable LogPosition suspected;

  StoreLanes(LaneThreads threads, StorePosition position) {
    this.threads = threads;
    this.position = position;
    this.work = new LaneWork(threads);
  }

  /** The shards of the lanes with this index. */
  LaneShards<R> lane(int index) {
    while (lanes.size() <= index) {
      lanes.add(new LaneShards<>(threads.newMaintenance(), position, shortages));
    }
    return lanes.get(index);
  }

  /** Tells all lanes of the next frame. */
  void received(LogPosition frame, long unixNanos, boolean isTimeSetBack) {
    work.endFrame();
    lastFrame = frame;
    each(lane -> lane.received(frame, unixNanos, isTimeSetBack));
  }

  /** Bytes as the steps of this frame can read them. */
  ByteBuffer keep(byte[] source, int offset, int length) {
    return work.keep(source, offset, length);
  }

  /** Adds a step of the shard's lane. */
  void add(Shard<R> shard, Runnable step) {
    work.add(shard.lane().index(), step);
  }

  /** Adds a step of each lane. */
  void each(Consumer<LaneShards<R>> step) {
    for (int index = 0; index < lanes.size(); index++) {
      LaneShards<R> lane = lanes.get(index);
      work.add(index, () -> step.accept(lane));
    }
  }

  /**
   * Has each lane make a step soon.
   *
   * @param then run by the lane that is last with it; these never overlap, and keep their order
   */
  void eachThen(Consumer<LaneShards<R>> step, Runnable then) {
    lane(0);
    AtomicInteger left = new AtomicInteger(lanes.size());
    each(lane -> {
      step.accept(lane);
      if (left.decrementAndGet() == 0) {
        then.run();
      }
    });
    work.handOver();
  }

  /** Has the steps that were added made soon; whether they all are. */
  boolean handOver() {
    work.handOver();
    return work.isIdle();
  }

  /** Waits until all steps were made, and throws what one of them has. */
  void await() {
    work.await();
  }

  /** Looks whether the lanes are to work by themselves from now on. No step is under way. */
  void followPosition() {
    boolean isSuspected =
        suspected != null && position.committed().end(suspected.partition()) <= suspected.offset();
    work.inline(position.lanes().count() == 1 || isSuspected);
  }

  /** Stops the lanes; the consumer thread may touch all shards. */
  void stop() {
    if (work.reset()) {
      suspected = lastFrame;
    }
  }

  /** Forgets all shards. The lanes were stopped. */
  void clear() {
    lanes.forEach(LaneShards::clear);
  }
}
