package io.heliograph.query.call;

import io.heliograph.base.process.LowPriorityThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread pool that replaces each thread whose priority has dropped. Thread-safe.
 *
 * <p>A new thread inherits the priority of the thread that starts it, and only root can raise it.
 * {@code ThreadPoolExecutor} starts threads from its callers and from exiting threads, so it would
 * pass the lowest priority on. Here, one executor of normal priority starts them all.
 */
final class WorkerPool {

  private static final Logger log = LoggerFactory.getLogger(WorkerPool.class);

  private static final long IDLE_NANOS = Duration.ofSeconds(30).toNanos();

  private final int threadsMax;
  private final ThreadFactory factory;
  private final Executor starter;
  private final Runnable backoff;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private int threads;

  /** The threads that are starting, or waiting for a task. */
  private int free;

  private boolean isClosed;

  /**
   * @param starter must accept tasks until this pool is closed
   * @param backoff waits after the operating system has rejected a thread
   */
  WorkerPool(int threadsMax, ThreadFactory factory, Executor starter, Runnable backoff) {
    this.threadsMax = threadsMax;
    this.factory = factory;
    this.starter = starter;
    this.backoff = backoff;
  }

  /** Queues a task; returns false if the pool is closed. */
  synchronized boolean offer(Runnable task) {
    if (isClosed) {
      return false;
    }
    tasks.add(task);
    addThreadIfNeeded();
    notify();
    return true;
  }

  private void addThreadIfNeeded() {
    if (tasks.size() > free && threads < threadsMax) {
      threads++;
      free++;
      if (isClosed) {
        start();
      } else {
        starter.execute(this::start);
      }
    }
  }

  private void start() {
    try {
      factory.newThread(this::work).start();
    } catch (OutOfMemoryError e) {
      log.warn("Cannot start a query thread; check the limit on processes: {}", e.getMessage());
      backoff.run();
      startFailed();
    }
  }

  /** Tries again, unless a running thread has taken the task meanwhile or the pool is closed. */
  private synchronized void startFailed() {
    threads--;
    free--;
    if (!isClosed) {
      addThreadIfNeeded();
    }
  }

  private void work() {
    try {
      while (runNext() && !LowPriorityThreads.hasDropped()) {
        // An interrupt of one task must not reach the next.
        var _ = Thread.interrupted();
        markFree();
      }
    } finally {
      exit();
    }
  }

  /** A method of its own, so that an idle thread does not refer to its last task. */
  private boolean runNext() {
    Runnable task = take();
    if (task != null) {
      task.run();
    }
    return task != null;
  }

  private synchronized void markFree() {
    free++;
  }

  /** Waits for a task; returns null if the thread should exit. */
  private synchronized @Nullable Runnable take() {
    long deadline = System.nanoTime() + IDLE_NANOS;
    try {
      for (long left = IDLE_NANOS;
          tasks.isEmpty() && !isClosed && left > 0;
          left = deadline - System.nanoTime()) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      return tasks.poll();
    } catch (InterruptedException e) {
      return null;
    } finally {
      free--;
    }
  }

  private synchronized void exit() {
    threads--;
    addThreadIfNeeded();
  }

  /** Stops accepting tasks. Those that were accepted still run. */
  synchronized void close() {
    isClosed = true;
    notifyAll();
  }
}
