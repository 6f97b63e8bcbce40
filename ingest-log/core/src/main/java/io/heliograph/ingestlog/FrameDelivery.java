package io.heliograph.ingestlog;

import io.heliograph.storage.LogPosition;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The frames of one partition on their way to one consumer, from the consumer's checkpoint on, one
 * step at a time. A step that fails is made again by the next call: neither is a frame passed over
 * nor is one that was taken handed over again. Only after a frame that broke the consumer do others
 * come again: from its checkpoint on, and without that one.
 *
 * <p>Confined to the consumer's thread, but for the methods that say otherwise.
 */
public final class FrameDelivery implements AutoCloseable {

  private final IngestLog log;
  private final LogConsumer consumer;
  private final int partition;
  private final Checkpoints checkpoints;
  private final long tickNanos;
  private final LongSupplier nanoTime;
  private final Watermark applied;
  private final Watermark visible;
  private final FrameGuard guard;

  private volatile Source source;

  /** Whether the consumer has returned to its checkpoint, and the source has not yet. */
  private boolean hasRolledBack;

  /** The entry that was read and not yet taken. */
  private @Nullable LogEntry inHand;

  private boolean hasPollFailed;
  private long nextTickNanos;

  /** Whether somebody waits to see what was applied already. */
  private volatile boolean publishWanted;

  /** Whether somebody waits for what was applied to be durable. */
  private volatile boolean checkpointWanted;

  /** Tasks of other threads, to be run on the consumer's thread, between two frames. */
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /**
   * Where the frames come from.
   *
   * @param endAtStart where the log ended when the reader was opened
   */
  private record Source(LogReader reader, long endAtStart) {

    /** Begins at the consumer's checkpoint. */
    static Source open(IngestLog log, int partition, LogConsumer consumer) {
      consumer.follow(log.incarnation(), partition, log.startOffset(partition));
      long endAtStart = log.endOffset(partition);
      LogReader reader =
          log.openReader(partition, consumer.checkpointedOffset(partition), consumer.kinds());
      if (reader.nextOffset() < endAtStart) {
        consumer.behind(partition, endAtStart, ConsumerAgent.behindWarning(consumer.name()));
      }
      return new Source(reader, endAtStart);
    }
  }

  private FrameDelivery(
      IngestLog log,
      int partition,
      LogConsumer consumer,
      Checkpoints checkpoints,
      Duration tickInterval,
      LongSupplier nanoTime) {
    this.log = log;
    this.partition = partition;
    this.consumer = consumer;
    this.checkpoints = checkpoints;
    this.tickNanos = tickInterval.toNanos();
    this.nanoTime = nanoTime;
    this.guard = new FrameGuard(consumer, checkpoints.setAside());
    this.source = Source.open(log, partition, consumer);
    this.applied = new Watermark(source.reader().nextOffset());
    this.visible = new Watermark(source.reader().nextOffset());
    this.nextTickNanos = nanoTime.getAsLong() + tickNanos;
  }

  /**
   * Opens a reader at the consumer's checkpoint.
   *
   * @param checkpoints what the consumer is registered with
   * @param tickInterval longest time between two calls of {@link LogConsumer#tick}, steps provided
   * @param nanoTime monotonic clock that paces the ticks
   * @throws IllegalArgumentException if the consumer is ahead of the log
   */
  public static FrameDelivery open(
      IngestLog log,
      int partition,
      LogConsumer consumer,
      Checkpoints checkpoints,
      Duration tickInterval,
      LongSupplier nanoTime) {
    return new FrameDelivery(log, partition, consumer, checkpoints, tickInterval, nanoTime);
  }

  /**
   * Ticks the consumer if that is due, otherwise hands it the next frame or gap. If somebody waits
   * for what was applied, that is made visible, or durable, first.
   *
   * @param patience how long to wait for a frame if there is none
   * @throws RuntimeException what the consumer or the log threw
   */
  public void step(Duration patience) {
    try {
      goOn(patience);
    } catch (RollBackException e) {
      consumer.rollBack();
      beginAgain();
    }
  }

  private void goOn(Duration patience) {
    if (hasRolledBack) {
      beginAgain();
    }
    if (guard.isBroken()) {
      handNext(patience);
      return;
    }
    if (publishWanted) {
      publish();
    }
    if (checkpointWanted) {
      consumer.checkpoint(partition, applied.offset());
      checkpointWanted = false;
    }
    Runnable task = tasks.poll();
    if (task != null) {
      task.run();
    }
    if (nanoTime.getAsLong() - nextTickNanos >= 0) {
      tick();
      return;
    }
    handNext(patience);
  }

  private void handNext(Duration patience) {
    LogEntry entry = inHand;
    if (entry == null) {
      hasPollFailed = true;
      entry = source.reader().poll(patience);
      hasPollFailed = false;
      inHand = entry;
    }
    if (!hand(entry)) {
      beginAgain();
      return;
    }
    inHand = null;
    applied.advance(source.reader().nextOffset());
    if (!hasCaughtUp() && applied.offset() >= source.endAtStart()) {
      publish();
    }
  }

  private void beginAgain() {
    hasRolledBack = true;
    inHand = null;
    source.reader().close();
    source = Source.open(log, partition, consumer);
    long offset = source.reader().nextOffset();
    applied.fallBack(offset);
    visible.fallBack(offset);
    hasRolledBack = false;
  }

  private void publish() {
    consumer.publish(partition, applied.offset());
    // Callers that wanted it until now need no more than that: frames are applied on this thread.
    publishWanted = false;
    visible.advance(applied.offset());
  }

  private void tick() {
    consumer.tick(partition, applied.offset());
    checkpoints.truncate(partition);
    nextTickNanos = nanoTime.getAsLong() + tickNanos;
  }

  /** Whether the next entry may follow; if not, the consumer has returned to its checkpoint. */
  private boolean hand(LogEntry entry) {
    return switch (entry) {
      case LogEntry.Delivered frame -> guard.apply(frame);
      case LogEntry.Gap gap -> {
        consumer.missing(gap);
        yield true;
      }
      case LogEntry.Nothing ignored -> true;
    };
  }

  /** Every frame below this offset has been applied, or is not for this consumer. Any thread. */
  public long appliedOffset() {
    return applied.offset();
  }

  /**
   * Whether readers see every frame that the log had when this was opened, or when the consumer
   * began again. Any thread.
   */
  public boolean hasCaughtUp() {
    return visible.offset() >= source.endAtStart();
  }

  /**
   * Waits until every frame below {@code endOffset} has been applied and readers see it. Any
   * thread.
   *
   * @return whether it has been; false after the time-out, and when there are no more steps
   */
  boolean awaitVisible(long endOffset, Duration timeout) throws InterruptedException {
    long deadline = nanoTime.getAsLong() + timeout.toNanos();
    if (applied.offset() < endOffset) {
      // Frames that are not for the consumer don't end its wait for the next one.
      wakeUp();
    }
    if (!applied.await(endOffset, timeout.toNanos())) {
      return false;
    }
    if (visible.offset() < endOffset) {
      publishWanted = true;
      wakeUp();
    }
    return visible.await(endOffset, deadline - nanoTime.getAsLong());
  }

  /** Has what was applied made durable by the next step, not when its time comes. Any thread. */
  void wantCheckpoint() {
    checkpointWanted = true;
    wakeUp();
  }

  /** Has a step run a task that throws nothing, while the consumer is sound. Any thread. */
  void submit(Runnable task) {
    tasks.add(task);
    wakeUp();
  }

  /** Takes a task back; false if it has begun. Any thread. */
  boolean withdraw(Runnable task) {
    return tasks.remove(task);
  }

  /** Ends the patience of the step that is under way, or else of the next one. Any thread. */
  void wakeUp() {
    source.reader().wakeUp();
  }

  /** There are no more steps: nobody needs to wait longer. */
  void endWaits() {
    applied.end();
    visible.end();
  }

  /** Whether a frame was refused and is to be handed over again; a tick may come in between. */
  boolean holdsFrame() {
    return inHand != null;
  }

  /** Whether the log could not be read the last time; a tick may come in between. */
  boolean hasPollFailed() {
    return hasPollFailed;
  }

  /** The frame that is in hand, otherwise the next one. */
  LogPosition position() {
    return inHand instanceof LogEntry.Delivered(LogPosition position, IngestFrame ignored)
        ? position
        : new LogPosition(partition, applied.offset());
  }

  @Override
  public void close() {
    source.reader().close();
  }
}
