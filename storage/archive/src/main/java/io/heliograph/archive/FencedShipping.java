package io.heliograph.archive;

import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.LogShipper;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs the uploads of the log one at a time, and only while the archive is this server's.
 * Thread-safe.
 */
final class FencedShipping implements AutoCloseable {
  static final String TASK = "shipping the log";

  /** How long a deletion waits for an object store that does not respond. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ObjectStore store;
  private final Timeline timeline;
  private final Optional<RunClaim> claim;
  private final TaskErrors errors;
  private final ReentrantLock lock = new ReentrantLock(true);
  private final ExecutorService onDemand =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("log-backup").daemon().factory());
  private volatile boolean isSuperseded;

  /**
   * @param claim empty in a cluster, whose servers all write
   */
  FencedShipping(
      ObjectStore store, Timeline timeline, Optional<RunClaim> claim, TaskErrors errors) {
    this.claim = claim;
    this.store = store;
    this.timeline = timeline;
    this.errors = errors;
  }

  /** The result of the last check. */
  boolean isSuperseded() {
    return isSuperseded;
  }

  void requireOwnership() throws IOException {
    isSuperseded =
        Timelines.isSuperseded(store, timeline) || (claim.isPresent() && !claim.get().isHeld());
    if (isSuperseded) {
      throw Timelines.foreign(store);
    }
  }

  /** Runs an upload, and returns whether it succeeded. */
  boolean attempt(TaskErrors.Work upload) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      return errors.attempt(
          TASK,
          Remedy.CHECK_OBJECT_STORE,
          () -> {
            requireOwnership();
            upload.run();
          });
    } finally {
      lock.unlock();
    }
  }

  /** Uploads the whole log now, and returns whether a recovery would find it. */
  boolean shipNow(LogShipper log) {
    FutureTask<Boolean> upload = new FutureTask<>(() -> shipAll(log));
    try {
      onDemand.execute(upload);
      return upload.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      upload.cancel(false);
    }
  }

  private boolean shipAll(LogShipper log) throws InterruptedException {
    AtomicBoolean isWhole = new AtomicBoolean();
    return attempt(() -> {
      // A full disk makes the log release frames, which the shipper then skips.
      isWhole.set(log.shipAll() && log.wholeFromOffset() < log.shippedOffset());
      // A server that took over during the upload has not read it.
      requireOwnership();
    })
        && isWhole.get();
  }

  /** Ends the uploads on demand. */
  @Override
  public void close() {
    onDemand.shutdownNow();
  }
}
