package io.heliograph.storage.engine.lane;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.budget.Charge;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The pending steps of a store's lanes. Steps are submitted in batches, because waking a thread
 * costs as much as indexing a few rows. Each lane runs its steps in order, and lanes may be several
 * batches apart. After a step fails, no further steps run and later calls throw.
 *
 * <p>Confined to the consumer thread. The effects of all lanes are visible to it after {@link
 * #await}.
 */
public final class LaneWork {

  /** The maximum payload bytes in one batch, unless a single payload is larger. */
  private static final int BATCH_BYTES = 1 << 20;

  /** A batch is submitted once it has this many steps across all lanes. */
  private static final int BATCH_STEPS = 1_024;

  /**
   * The maximum lag of a lane. Span lanes write pages in bursts, and the other lanes need enough
   * queued work during a burst.
   */
  private static final long LAG_BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.laneQueueBytes();

  /** A submitted batch. */
  private record Batch(CountDownLatch lanesLeft, @Nullable ByteBuffer payloads, long sizeBytes) {}

  private final LaneThreads threads;
  private final List<Executor> executors = new ArrayList<>();
  private final List<List<Runnable>> collected = new ArrayList<>();
  private final Queue<Batch> inFlight = new ArrayDeque<>();
  private final Queue<ByteBuffer> freeBuffers = new ArrayDeque<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private @Nullable ByteBuffer payloads;
  private int collectedSteps;
  private long inFlightBytes;
  private final Charge memory = new Charge("lanes");
  private boolean isInline = true;

  public LaneWork(LaneThreads threads) {
    this.threads = threads;
  }

  /** Sets whether steps run immediately on the consumer thread. No step may be in progress. */
  public void inline(boolean inline) {
    isInline = inline;
  }

  /**
   * Returns the bytes in a buffer that is valid for the steps added before the next {@link
   * #endFrame}.
   */
  public ByteBuffer keep(byte[] source, int offset, int length) {
    if (isInline) {
      return ByteBuffer.wrap(source, offset, length);
    }
    ByteBuffer buffer = payloads;
    if (buffer == null || buffer.remaining() < length) {
      if (buffer != null) {
        handOver();
      }
      ByteBuffer free = length <= BATCH_BYTES ? freeBuffers.poll() : null;
      buffer = free == null ? ByteBuffer.allocate(Math.max(length, BATCH_BYTES)) : free;
      payloads = buffer;
    }
    int start = buffer.position();
    return ByteBuffer.wrap(buffer.put(source, offset, length).array(), start, length);
  }

  /** Adds a step to a lane. */
  public void add(int lane, Runnable step) {
    if (isInline) {
      step.run();
      return;
    }
    while (collected.size() <= lane) {
      collected.add(new ArrayList<>());
      executors.add(threads.newIndexing());
    }
    collected.get(lane).add(step);
    collectedSteps++;
  }

  /** Ends the current frame. Steps added later must not read its buffers. */
  public void endFrame() {
    if (collectedSteps >= BATCH_STEPS) {
      handOver();
    }
  }

  /** Submits the added steps to the lanes. Blocks if a lane lags too far behind. */
  public void handOver() {
    while (!inFlight.isEmpty() && (inFlightBytes >= LAG_BYTES_MAX || isOldestDone())) {
      awaitOldest();
    }
    if (collectedSteps > 0) {
      start();
    }
    checkHealthy();
  }

  private void start() {
    int lanes = (int) collected.stream().filter(steps -> !steps.isEmpty()).count();
    long sizeBytes = Math.max(BATCH_BYTES, payloads == null ? 0 : payloads.capacity());
    CountDownLatch lanesLeft = new CountDownLatch(lanes);
    inFlight.add(new Batch(lanesLeft, payloads, sizeBytes));
    inFlightBytes += sizeBytes;
    memory.set(inFlightBytes);
    payloads = null;
    collectedSteps = 0;
    for (int lane = 0; lane < collected.size(); lane++) {
      if (!collected.get(lane).isEmpty()) {
        List<Runnable> steps = collected.set(lane, new ArrayList<>());
        executors.get(lane).execute(() -> runSteps(steps, lanesLeft));
      }
    }
  }

  private void runSteps(List<Runnable> steps, CountDownLatch lanesLeft) {
    try {
      for (int i = 0; i < steps.size() && failure.get() == null; i++) {
        steps.get(i).run();
      }
    } catch (Throwable e) {
      // Rethrown on the consumer thread, which handles each kind of failure.
      failure.compareAndSet(null, e);
    } finally {
      lanesLeft.countDown();
    }
  }

  private boolean isOldestDone() {
    return inFlight.element().lanesLeft().getCount() == 0;
  }

  private void awaitOldest() {
    Batch batch = inFlight.remove();
    Uninterruptibles.awaitUninterruptibly(batch.lanesLeft());
    inFlightBytes -= batch.sizeBytes();
    memory.set(inFlightBytes);
    ByteBuffer buffer = batch.payloads();
    if (buffer != null && buffer.capacity() == BATCH_BYTES) {
      freeBuffers.add(buffer.clear());
    }
  }

  /** Whether all steps have finished. */
  public boolean isIdle() {
    return collectedSteps == 0
        && inFlight.stream().allMatch(batch -> batch.lanesLeft().getCount() == 0);
  }

  /**
   * Waits until all steps have finished.
   *
   * @throws StorageException if a step threw it
   * @throws LaneFailedException if a step failed because of a bug
   */
  public void await() {
    if (collectedSteps > 0) {
      start();
    }
    while (!inFlight.isEmpty()) {
      awaitOldest();
    }
    checkHealthy();
  }

  private void checkHealthy() {
    switch (failure.get()) {
      case null -> {}
      case StorageException e -> throw e;
      case StackOverflowError e -> throw new LaneFailedException(e);
      case Error e -> throw e;
      case Throwable e -> throw new LaneFailedException(e);
    }
  }

  /**
   * Discards unsubmitted steps, waits for the submitted ones, and clears any failure.
   *
   * @return whether a step had failed because of a bug
   */
  public boolean reset() {
    collected.forEach(List::clear);
    collectedSteps = 0;
    payloads = null;
    while (!inFlight.isEmpty()) {
      awaitOldest();
    }
    Throwable failed = failure.getAndSet(null);
    return failed != null && !(failed instanceof StorageException);
  }
}
