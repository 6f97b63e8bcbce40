package io.heliograph.query.call;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.heliograph.storage.budget.LowPriorityThreads;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads that execute queries. A query can use a CPU for seconds without blocking, so each
 * runs on a platform thread and the operating system schedules it. Query threads have lower
 * priority than ingest threads, and long-running queries have the lowest. Thread-safe.
 */
public final class QueryThreads implements AutoCloseable {

  /** More concurrency would only use more memory, mainly at the expense of recent spans. */
  private static final int CALLS_PER_CORE = 2;

  private static final int IDLE_SECONDS = 30;

  private final int callsAtOnce;
  private final ThreadPoolExecutor calls;
  private final ThreadPoolExecutor unqueued;
  private final ThreadPoolExecutor parts;

  private QueryThreads(int cores) {
    RejectedExecutionHandler reject =
        (call, pool) -> {
          throw Status.UNAVAILABLE
              .withDescription("the server is shutting down")
              .asRuntimeException();
        };
    this.callsAtOnce = CALLS_PER_CORE * cores;
    this.calls = threads(callsAtOnce, new LinkedBlockingQueue<>(), "query-", reject);
    this.unqueued = threads(0, new SynchronousQueue<>(), "query-unqueued-", reject);
    this.parts =
        threads(cores, new LinkedBlockingQueue<>(), "query-part-", (part, pool) -> part.run());
  }

  /** Creates the pools. Threads start on demand and stop when idle. */
  public static QueryThreads open() {
    return new QueryThreads(Runtime.getRuntime().availableProcessors());
  }

  /**
   * @param count the number of threads before tasks are offered to the queue
   */
  private static ThreadPoolExecutor threads(
      int count,
      BlockingQueue<Runnable> queue,
      String name,
      RejectedExecutionHandler rejectionHandler) {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            count,
            count == 0 ? Integer.MAX_VALUE : count,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            queue,
            new LowPriorityThreads(name),
            rejectionHandler) {
          @Override
          protected void afterExecute(Runnable task, @Nullable Throwable failure) {
            LowPriorityThreads.endIfYieldingToAll();
          }
        };
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  /** How many calls may run at a time; the caller enforces it. */
  int callsAtOnce() {
    return callsAtOnce;
  }

  /** A call's work. */
  @FunctionalInterface
  interface Work {
    void run() throws InterruptedException;
  }

  /** Runs the work on a query thread, waits for it and rethrows its failure. */
  void run(Work work) throws InterruptedException {
    run(calls, work);
  }

  /**
   * Like {@link #run(Work)}, but starts a thread if none is idle. The caller limits their number.
   */
  void runUnqueued(Work work) throws InterruptedException {
    run(unqueued, work);
  }

  private static void run(ThreadPoolExecutor pool, Work work) throws InterruptedException {
    Future<?> done =
        pool.submit(() -> {
          work.run();
          return null;
        });
    try {
      done.get();
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      Throwables.throwIfInstanceOf(cause, InterruptedException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }

  /** Runs part of a search in parallel with its call, on a pool with one thread per core. */
  public void part(Runnable part) {
    parts.execute(part);
  }

  /** Stops accepting work. Running work is not interrupted. */
  @Override
  public void close() {
    calls.shutdown();
    unqueued.shutdown();
    parts.shutdown();
  }
}
