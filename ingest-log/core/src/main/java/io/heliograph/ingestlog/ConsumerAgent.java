package io.heliograph.ingestlog;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.storage.file.CapacityExceededException;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.file.StoreSnapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that reads one partition for one consumer, from the consumer's checkpoint on, and
 * hands it the frames in order. Agents are independent: a consumer that is slow, stalled or broken
 * holds up nobody else, except that the log must keep its frames.
 *
 * <p>Thread-safe; the consumer is confined to the agent's thread.
 */
public final class ConsumerAgent implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ConsumerAgent.class);

  /** How often a snapshot is begun whose files are replaced while they are linked. */
  private static final int SNAPSHOT_ATTEMPTS = 40;

  /** Between two of them: ingest goes on, and a partition that is being renamed gets its name. */
  private static final Duration SNAPSHOT_PAUSE = Duration.ofMillis(50);

  /**
   * How an agent paces itself.
   *
   * @param tickInterval longest time between two calls of {@link LogConsumer#tick}
   * @param retryInterval pause before a refused frame is handed over again
   */
  public record Options(Duration tickInterval, Duration retryInterval) {

    public static final Options DEFAULT =
        new Options(Duration.ofMillis(100), Duration.ofSeconds(1));

    public Options {
      if (!tickInterval.isPositive() || !retryInterval.isPositive()) {
        throw new IllegalArgumentException(
            "intervals: " + tickInterval + ", " + retryInterval + " (expected: > 0)");
      }
    }
  }

  private final LogConsumer consumer;
  private final FrameDelivery delivery;
  private final int partition;
  private final Options options;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;
  private volatile AgentState state = new AgentState.Running();

  private ConsumerAgent(
      LogConsumer consumer, FrameDelivery delivery, int partition, Options options) {
    this.consumer = consumer;
    this.delivery = delivery;
    this.partition = partition;
    this.options = options;
    this.thread =
        Thread.ofPlatform()
            .name("consumer-" + consumer.name() + "-" + partition)
            .unstarted(this::run);
  }

  /**
   * Opens a reader at the consumer's checkpoint and starts the agent's thread.
   *
   * @param checkpoints what the consumer is registered with
   * @param nanoTime monotonic clock that paces the ticks
   * @throws IllegalArgumentException if the consumer is ahead of the log
   */
  public static ConsumerAgent start(
      IngestLog log,
      int partition,
      LogConsumer consumer,
      Checkpoints checkpoints,
      Options options,
      LongSupplier nanoTime) {
    FrameDelivery delivery =
        FrameDelivery.open(log, partition, consumer, checkpoints, options.tickInterval(), nanoTime);
    ConsumerAgent agent = new ConsumerAgent(consumer, delivery, partition, options);
    agent.thread.start();
    return agent;
  }

  public String name() {
    return consumer.name();
  }

  public int partition() {
    return partition;
  }

  /** Every frame below this offset has been applied, or is not for this consumer. */
  public long appliedOffset() {
    return delivery.appliedOffset();
  }

  /** Whether readers see everything that had been acknowledged when the agent was started. */
  public boolean hasCaughtUp() {
    return delivery.hasCaughtUp();
  }

  /** The warning that answers carry until then. */
  public static String behindWarning(String consumer) {
    return consumer
        + " may be missing: the server still reads what it had received before it started";
  }

  public long checkpointedOffset() {
    return consumer.checkpointedOffset(partition);
  }

  public AgentState state() {
    return state;
  }

  /**
   * Waits until every frame below {@code endOffset} has been applied and readers see it.
   *
   * @return whether it has been; false after the time-out, and at once when the agent has stopped
   */
  public boolean awaitApplied(long endOffset, Duration timeout) throws InterruptedException {
    return delivery.awaitVisible(endOffset, timeout);
  }

  /** Has the consumer begin to make durable what it has applied. */
  public void wantCheckpoint() {
    delivery.wantCheckpoint();
  }

  /**
   * Links the consumer's files as of a checkpoint. Frames wait only during {@link
   * StoreSnapshot#capture}.
   *
   * @param patience how long to wait for the frame that is being applied
   * @throws IOException if the disk refuses, or the consumer does not get between two frames
   * @throws StorageException if the consumer knows its files to be damaged
   */
  public void snapshot(FileLinks links, Duration patience)
      throws IOException, InterruptedException {
    StoreSnapshot snapshot = consumer.snapshot(links);
    for (int attempt = 1; ; attempt++) {
      try {
        snapshot.prepare();
        capture(snapshot, patience);
        snapshot.finish();
        return;
      } catch (TimeoutException e) {
        throw new IOException(
            name() + ": busy for " + patience + " (expected: a moment between two frames)", e);
      } catch (IOException e) {
        if (attempt == SNAPSHOT_ATTEMPTS
            || closing.await(SNAPSHOT_PAUSE.toNanos(), TimeUnit.NANOSECONDS)) {
          throw e;
        }
      }
    }
  }

  private void capture(StoreSnapshot snapshot, Duration patience)
      throws IOException, InterruptedException, TimeoutException {
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          snapshot.capture();
          return true;
        });
    delivery.submit(task);
    try {
      try {
        task.get(patience.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException | InterruptedException e) {
        if (!delivery.withdraw(task)) {
          // It has begun: the caller must not delete what it still adds to.
          Uninterruptibles.getUninterruptibly(task);
        }
        throw e;
      }
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException("snapshot of " + name() + " failed", e);
    }
  }

  private void run() {
    try (delivery) {
      while (!isClosing()) {
        step();
      }
      state = new AgentState.Closed();
    } catch (Throwable e) {
      // The outermost loop of the thread: whatever the consumer threw ends this agent only.
      fail(e);
    } finally {
      delivery.endWaits();
    }
  }

  private void step() {
    try {
      delivery.step(options.tickInterval());
      if (!delivery.holdsFrame() && !delivery.hasPollFailed()) {
        resume();
      }
    } catch (StorageUnavailableException | CapacityExceededException e) {
      stall(e);
    }
  }

  private void resume() {
    if (state instanceof AgentState.Stalled) {
      state = new AgentState.Running();
      LOG.info("consumer resumed: {} at {}", name(), delivery.position());
    }
  }

  private void stall(StorageException cause) {
    if (!(state instanceof AgentState.Stalled)) {
      LOG.warn("consumer stalled: {} at {}", name(), delivery.position(), cause);
    }
    state = new AgentState.Stalled(delivery.position(), cause);
    try {
      boolean ignored = closing.await(options.retryInterval().toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted: " + thread.getName() + " (expected: never)", e);
    }
  }

  private void fail(Throwable cause) {
    state = new AgentState.Failed(delivery.position(), cause);
    LOG.error("consumer failed: {} at {}", name(), delivery.position(), cause);
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  /**
   * Stops the agent after the call that is under way. What was applied and not checkpointed is left
   * to the consumer's own closing. Idempotent.
   */
  @Override
  public void close() {
    closing.countDown();
    delivery.wakeUp();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
