package io.heliograph.storage.engine;

import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.lane.LaneWork;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.engine.stripe.StripeRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches steps to the lanes of a store. With one lane, steps run immediately on the consumer
 * thread. With several they run asynchronously, and the consumer thread may access a stripe only
 * between {@link #await} and the next step. Confined to the consumer thread.
 *
 * @param <R> the store's rows
 */
final class StoreLanes<R extends StripeRows> {

  private final LaneThreads threads;
  private final StorePosition position;
  private final LaneWork work;
  private final List<LaneStripes<R>> lanes = new ArrayList<>();
  private final AtomicLong shortages = new AtomicLong();
  private final long writerBytesPerWorker;

  /** The worker of each tenant's first lane, assigned round-robin. */
  private final Map<String, Integer> firstWorkers = new HashMap<>();

  /** The last frame announced to the lanes. */
  private @Nullable LogPosition lastFrame;

  /** This frame or an earlier one caused a lane to fail. */
  private @Nullable LogPosition suspected;

  /**
   * @param writerBytes the memory for the index writers of all workers
   */
  StoreLanes(LaneThreads threads, StorePosition position, long writerBytes) {
    this.writerBytesPerWorker = writerBytes / threads.workers();
    this.threads = threads;
    this.position = position;
    this.work = new LaneWork(threads);
  }

  /**
   * The worker of a tenant's lane. It never changes, and spreads small tenants over all workers.
   */
  int workerOf(String tenant, Lane lane) {
    int first = firstWorkers.computeIfAbsent(tenant, _ -> firstWorkers.size());
    return (first + lane.index()) % threads.workers();
  }

  /** The stripes of a worker. */
  LaneStripes<R> lane(int index) {
    while (lanes.size() <= index) {
      lanes.add(
          new LaneStripes<>(threads.newMaintenance(), position, shortages, writerBytesPerWorker));
    }
    return lanes.get(index);
  }

  /** Announces the next frame to all lanes. */
  void received(LogPosition frame, long unixNanos, boolean isTimeSetBack) {
    work.endFrame();
    lastFrame = frame;
    each(lane -> lane.received(frame, unixNanos, isTimeSetBack));
  }

  /** Returns the bytes in a buffer that stays valid for the steps of this frame. */
  ByteBuffer keep(byte[] source, int offset, int length) {
    return work.keep(source, offset, length);
  }

  /** Adds a step to the stripe's lane. */
  void add(Stripe<R> stripe, Runnable step) {
    work.add(workerOf(stripe.tenant(), stripe.lane()), step);
  }

  /** Adds a step to every lane. */
  void each(Consumer<LaneStripes<R>> step) {
    for (int index = 0; index < lanes.size(); index++) {
      LaneStripes<R> lane = lanes.get(index);
      work.add(index, () -> step.accept(lane));
    }
  }

  /**
   * Submits a step to every lane.
   *
   * @param onFinished run by the last lane to finish the step; these callbacks never overlap and
   *     run in order
   */
  void submitToAll(Consumer<LaneStripes<R>> step, Runnable onFinished) {
    lane(0);
    AtomicInteger remaining = new AtomicInteger(lanes.size());
    each(lane -> {
      step.accept(lane);
      if (remaining.decrementAndGet() == 0) {
        onFinished.run();
      }
    });
    work.handOver();
  }

  /** Submits the added steps, and returns whether all steps have finished. */
  boolean handOver() {
    work.handOver();
    return work.isIdle();
  }

  /** Waits until all steps have finished, and rethrows a step's failure. */
  void await() {
    work.await();
  }

  /** Chooses between inline and asynchronous execution. No step may be in progress. */
  void followPosition() {
    boolean isSuspected =
        suspected != null && position.committed().end(suspected.partition()) <= suspected.offset();
    work.inline(position.lanes().rule().count() == 1 || isSuspected);
  }

  /** Stops the lanes; the consumer thread may then access all stripes. */
  void stop() {
    if (work.reset()) {
      suspected = lastFrame;
    }
  }

  /** Removes all stripes. The lanes must be stopped. */
  void clear() {
    lanes.forEach(LaneStripes::clear);
  }
}
