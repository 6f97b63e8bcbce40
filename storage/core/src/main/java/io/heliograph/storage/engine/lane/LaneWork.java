package io.heliograph.storage.engine.lane;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.storage.file.StorageException;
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
 * The steps that a store's lanes still have to make. They are handed over in batches, since waking
 * a thread costs as much as a few rows; each lane makes its own in order, and lanes may be some
 * batches apart. Once a step has failed no other is made, and every call says so.
 *
 * <p>Confined to the consumer thread. Whatever a lane did is visible there after {@link #await}.
 */
public final class LaneWork {

  /** Most bytes of payloads in one batch, unless a single one has more. */
  private static final int BATCH_BYTES = 1 << 20;

  /** Steps of a batch, of all lanes together, after which it is handed over. */
  private static final int BATCH_STEPS = 1_024;

  /**
   * How far a lane may be behind. A lane of spans cuts pages in bursts, and the others must have
   * enough to do meanwhile.
   */
  private static final long BEHIND_BYTES_MAX = 48 << 20;

  /** A batch that was handed over. */
  private record Batch(CountDownLatch lanesLeft, @Nullable ByteBuffer payloads, long sizeBytes) {}

  private final LaneThreads threads;
  private final List<Executor> executors = new ArrayList<>();
  private final List<List<Runnable>> collected = new ArrayList<>();
  private final Queue<Batch> underWay = new ArrayDeque<>();
  private final Queue<ByteBuffer> freeBuffers = new ArrayDeque<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private @Nullable ByteBuffer payloads;
  private int collectedSteps;
  private long underWayBytes;
  private boolean isInline = true;

  public LaneWork(LaneThreads threads) {
    this.threads = threads;
  }

  /** Whether steps are made at once, by the consumer thread, from now on. Nothing is under way. */
  public void inline(boolean inline) {
    isInline = inline;
  }

  /**
   * The bytes as they can be read by the steps that are added before the next {@link #endFrame}.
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

  /** Adds a step of a lane. */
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

  /** No more steps read what was kept. */
  public void endFrame() {
    if (collectedSteps >= BATCH_STEPS) {
      handOver();
    }
  }

  /** Has the lanes make the steps that were added. Waits if one of them is too far behind. */
  public void handOver() {
    while (!underWay.isEmpty() && (underWayBytes >= BEHIND_BYTES_MAX || isOldestDone())) {
      awaitOldest();
    }
    if (collectedSteps > 0) {
      start();
    }
    requireSound();
  }

  private void start() {
    int lanes = (int) collected.stream().filter(steps -> !steps.isEmpty()).count();
    long sizeBytes = Math.max(BATCH_BYTES, payloads == null ? 0 : payloads.capacity());
    CountDownLatch lanesLeft = new CountDownLatch(lanes);
    underWay.add(new Batch(lanesLeft, payloads, sizeBytes));
    underWayBytes += sizeBytes;
    payloads = null;
    collectedSteps = 0;
    for (int lane = 0; lane < collected.size(); lane++) {
      if (!collected.get(lane).isEmpty()) {
        List<Runnable> steps = collected.set(lane, new ArrayList<>());
        executors.get(lane).execute(() -> make(steps, lanesLeft));
      }
    }
  }

  private void make(List<Runnable> steps, CountDownLatch lanesLeft) {
    try {
      for (int i = 0; i < steps.size() && failure.get() == null; i++) {
        steps.get(i).run();
      }
    } catch (Throwable e) {
      // Thrown on the consumer thread, which knows what to do about each kind.
      failure.compareAndSet(null, e);
    } finally {
      lanesLeft.countDown();
    }
  }

  private boolean isOldestDone() {
    return underWay.element().lanesLeft().getCount() == 0;
  }

  private void awaitOldest() {
    Batch batch = underWay.remove();
    Uninterruptibles.awaitUninterruptibly(batch.lanesLeft());
    underWayBytes -= batch.sizeBytes();
    ByteBuffer buffer = batch.payloads();
    if (buffer != null && buffer.capacity() == BATCH_BYTES) {
      freeBuffers.add(buffer.clear());
    }
  }

  /** Whether all steps were made. */
  public boolean isIdle() {
    return collectedSteps == 0
        && underWay.stream().allMatch(batch -> batch.lanesLeft().getCount() == 0);
  }

  /**
   * Waits until all steps were made.
   *
   * @throws StorageException as a step did
   * @throws LaneFailedException if a step threw what is not the machine's fault
   */
  public void await() {
    if (collectedSteps > 0) {
      start();
    }
    while (!underWay.isEmpty()) {
      awaitOldest();
    }
    requireSound();
  }

  private void requireSound() {
    switch (failure.get()) {
      case null -> {}
      case StorageException e -> throw e;
      case StackOverflowError e -> throw new LaneFailedException(e);
      case Error e -> throw e;
      case Throwable e -> throw new LaneFailedException(e);
    }
  }

  /**
   * Forgets the steps that were not handed over, waits for the others, and begins anew.
   *
   * @return whether one had come upon a bug
   */
  public boolean reset() {
    collected.forEach(List::clear);
    collectedSteps = 0;
    payloads = null;
    while (!underWay.isEmpty()) {
      awaitOldest();
    }
    Throwable failed = failure.getAndSet(null);
    return failed != null && !(failed instanceof StorageException);
  }
}
