package io.heliograph.query.call;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.heliograph.storage.budget.YieldingThreads;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads that queries compute on. A query takes seconds of a processor without a pause, so
 * each has a platform thread: the system divides the processors among them, and gives them little
 * while the ingest threads need them, and least to queries that take long. Thread-safe.
 */
public final class QueryThreads implements AutoCloseable {

  /** More at a time would only take more memory, above all from spans just received. */
  private static final int CALLS_PER_CORE = 2;

  private static final int IDLE_SECONDS = 30;

  private final int callsAtOnce;
  private final ThreadPoolExecutor calls;
  private final ThreadPoolExecutor parts;

  private QueryThreads(int callsAtOnce, ThreadPoolExecutor calls, ThreadPoolExecutor parts) {
    this.callsAtOnce = callsAtOnce;
    this.calls = calls;
    this.parts = parts;
  }

  /** Begins without threads; they come and go with the work. */
  public static QueryThreads open() {
    int cores = Runtime.getRuntime().availableProcessors();
    int callsAtOnce = CALLS_PER_CORE * cores;
    return new QueryThreads(
        callsAtOnce,
        threads(
            callsAtOnce,
            "query-",
            (call, pool) -> {
              throw Status.UNAVAILABLE.withDescription("shutting down").asRuntimeException();
            }),
        threads(cores, "query-part-", (part, pool) -> part.run()));
  }

  private static ThreadPoolExecutor threads(
      int count, String name, RejectedExecutionHandler whenClosed) {
    ThreadPoolExecutor threads =
        new ThreadPoolExecutor(
            count,
            count,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new YieldingThreads(name),
            whenClosed) {
          @Override
          protected void afterExecute(Runnable task, @Nullable Throwable failure) {
            YieldingThreads.endIfYieldingToAll();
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

  /** Does a call's work on a thread of its own, and returns or fails as that does. */
  void run(Work work) throws InterruptedException {
    Future<?> done =
        calls.submit(() -> {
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

  /** Runs a part of a search beside its call, as one of as many parts as there are cores. */
  public void part(Runnable part) {
    parts.execute(part);
  }

  /** Takes no more; running work ends by itself. */
  @Override
  public void close() {
    calls.shutdown();
    parts.shutdown();
  }
}
