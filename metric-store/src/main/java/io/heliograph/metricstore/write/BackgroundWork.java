package io.heliograph.metricstore.write;

import io.heliograph.base.file.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one kind of background work, on one thread at a time. A storage failure is reported until
 * the work succeeds again; a bug is reported permanently. Thread-safe.
 */
final class BackgroundWork {

  private static final Logger LOG = LoggerFactory.getLogger(BackgroundWork.class);

  private final String name;
  private final Executor executor;
  private final Object startLock = new Object();
  private volatile CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
  private volatile String failure = "";
  private volatile @Nullable Throwable bug;

  /**
   * @param name used in messages, such as "checkpoint"
   */
  BackgroundWork(String name, Executor executor) {
    this.name = name;
    this.executor = executor;
  }

  boolean isIdle() {
    return last.isDone();
  }

  /**
   * Starts the work unless work is already in progress.
   *
   * @return a future that completes with the work, exceptionally on failure; null if it was not
   *     started
   */
  @Nullable CompletableFuture<Void> start(Runnable work) {
    CompletableFuture<Void> started = new CompletableFuture<>();
    synchronized (startLock) {
      if (!isIdle()) {
        return null;
      }
      last = started;
    }
    try {
      executor.execute(() -> run(work, started));
      return started;
    } catch (RejectedExecutionException e) {
      // The store is closing. The remaining work is done after the next start.
      started.complete(null);
      return null;
    }
  }

  /** Waits until idle, then runs the work on the calling thread. Exceptions propagate. */
  void runHere(Runnable work) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    boolean isStarted = false;
    while (!isStarted) {
      await();
      synchronized (startLock) {
        if (isIdle()) {
          last = done;
          isStarted = true;
        }
      }
    }
    try {
      work.run();
    } finally {
      done.complete(null);
    }
  }

  /** The top-level exception handler of the background work. */
  private void run(Runnable work, CompletableFuture<Void> outcome) {
    try {
      work.run();
      if (!failure.isEmpty()) {
        LOG.info("{} recovered", name);
        failure = "";
      }
      outcome.complete(null);
    } catch (StorageException e) {
      if (failure.isEmpty()) {
        LOG.error("{} failed", name, e);
      }
      failure = String.valueOf(e.getMessage());
      outcome.completeExceptionally(e);
    } catch (RuntimeException | Error e) {
      LOG.error("{} stopped", name, e);
      failure = String.valueOf(e);
      bug = e;
      outcome.completeExceptionally(e);
    }
  }

  /** Waits for the work in progress. The other methods report its failures. */
  void await() {
    last.handle((done, thrown) -> thrown).join();
  }

  /** Why the last run failed; empty if it succeeded. */
  String failure() {
    return failure;
  }

  /** Whether no bug has stopped the work. */
  boolean isHealthy() {
    return bug == null;
  }

  /**
   * Throws if a bug has stopped the work.
   *
   * @throws IllegalStateException with the bug as its cause
   */
  void checkHealthy() {
    Throwable found = bug;
    if (found != null) {
      throw new IllegalStateException(name + " stopped", found);
    }
  }
}
