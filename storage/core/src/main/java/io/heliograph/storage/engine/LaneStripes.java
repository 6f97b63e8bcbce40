package io.heliograph.storage.engine;

import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.engine.stripe.StripeRows;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The stripes of one worker, from any tenant and lane. One thread at a time works on them. Confined
 * to the worker unless a method says otherwise.
 *
 * @param <R> the store's rows
 */
final class LaneStripes<R extends StripeRows> implements Stripe.Owner {

  private final Queue<Stripe<R>> stripes = new ConcurrentLinkedQueue<>();
  private final Executor maintenance;
  private final StorePosition position;

  /** The number of times that any lane of the store ran out of memory for live rows. */
  private final AtomicLong shortages;

  private long shortagesSeen;

  /** The stripes that have written a page since their last commit, and may have committed since. */
  private final Set<Stripe<?>> writing = new LinkedHashSet<>();

  private final long writerBytesMax;
  private boolean hasNewPages;

  /** The earliest received time at which a partition of any stripe ends. */
  private long nextEndUnixNanos = Long.MAX_VALUE;

  LaneStripes(
      Executor maintenance, StorePosition position, AtomicLong shortages, long writerBytesMax) {
    this.writerBytesMax = writerBytesMax;
    this.maintenance = maintenance;
    this.position = position;
    this.shortages = shortages;
    this.shortagesSeen = shortages.get();
  }

  /**
   * Adds a stripe. The stripe must be unmodified or the lane idle. Must be called on the consumer
   * thread.
   */
  void add(Stripe<R> stripe) {
    stripes.add(stripe);
  }

  /** Removes all stripes. The lane must be idle. Must be called on the consumer thread. */
  void clear() {
    stripes.clear();
    writing.clear();
    nextEndUnixNanos = Long.MAX_VALUE;
  }

  Collection<Stripe<R>> stripes() {
    return stripes;
  }

  /**
   * Called before any lane applies a frame. Ends the partitions that have reached their maximum
   * age, before that frame.
   *
   * @param isTimeSetBack whether the log's time moved back because a wrong clock was corrected
   */
  void received(LogPosition frame, long unixNanos, boolean isTimeSetBack) {
    flushIfMemoryIsLow();
    if (unixNanos >= nextEndUnixNanos || isTimeSetBack) {
      nextEndUnixNanos = Long.MAX_VALUE;
      for (Stripe<R> stripe : stripes) {
        if (stripe.logPartition() == frame.partition()) {
          stripe.endPartitionIfTooOld(frame.offset(), unixNanos);
        }
        partitionEndsAt(stripe.partitionEndUnixNanos());
      }
    }
  }

  /** Ends all partitions before a frame. */
  void endPartitions(LogPosition frame) {
    for (Stripe<R> stripe : stripes) {
      if (stripe.logPartition() == frame.partition()) {
        stripe.endPartitionIfAny(frame.offset());
      }
    }
  }

  /**
   * Writes the checkpoints that are due and installs newly sealed partitions.
   *
   * @param canWrite false to postpone the checkpoints
   */
  void work(Instant now, boolean canWrite) {
    flushIfMemoryIsLow();
    for (Stripe<R> stripe : stripes) {
      if (canWrite) {
        stripe.checkpointIfDue(now);
      }
      stripe.collectSealed();
    }
  }

  private void flushIfMemoryIsLow() {
    long currentShortages = shortages.get();
    if (currentShortages != shortagesSeen) {
      shortagesSeen = currentShortages;
      for (Stripe<R> stripe : stripes) {
        stripe.cut();
        limitWriters();
      }
    }
    limitWriters();
  }

  /**
   * Commits stripes until their index writers fit. The largest is not counted, because it limits
   * its own buffer, and the commits of a busy tenant must not become more frequent.
   */
  private void limitWriters() {
    if (!hasNewPages) {
      return;
    }
    writing.removeIf(stripe -> stripe.writerBytes() == 0);
    LongSummaryStatistics sizes =
        writing.stream().mapToLong(Stripe::writerBytes).summaryStatistics();
    long excessBytes = sizes.getSum() - Math.max(0, sizes.getMax()) - writerBytesMax;
    for (Stripe<?> oldest : List.copyOf(writing)) {
      if (excessBytes <= 0) {
        break;
      }
      excessBytes -= oldest.writerBytes();
      oldest.checkpoint();
    }
    hasNewPages = false;
  }

  @Override
  public void wrotePage(Stripe<?> stripe) {
    writing.add(stripe);
    hasNewPages = true;
  }

  @Override
  public void makeRoom() {
    shortages.incrementAndGet();
    flushIfMemoryIsLow();
  }

  @Override
  public void committed() {
    position.stripeCommitted();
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
