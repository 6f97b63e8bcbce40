package io.heliograph.receiver.ingest;

import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Queues new requests while earlier ones need the memory. They start one by one as memory is
 * released, or at the latest after a timeout, when they either fit or are rejected. Thread-safe.
 */
public final class AdmissionQueue {

  /** Exporters time out after 10 s, and the request itself needs most of that time. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final BooleanSupplier hasCapacity;
  private final ConcurrentLinkedQueue<QueuedRequest> waiting = new ConcurrentLinkedQueue<>();

  /** A queued request, which starts at most once. */
  private record QueuedRequest(Runnable begin, Executor executor, AtomicBoolean hasStarted) {

    boolean start() {
      boolean isFirst = hasStarted.compareAndSet(false, true);
      if (isFirst) {
        // Not on this thread, which may hold the locks of a request that it is completing.
        try {
          executor.execute(begin);
        } catch (RejectedExecutionException e) {
          // The server is shutting down and has closed the request's connection.
        }
      }
      return isFirst;
    }
  }

  AdmissionQueue(BooleanSupplier hasCapacity) {
    this.hasCapacity = hasCapacity;
  }

  /**
   * Starts a request immediately if there is room, and otherwise queues it.
   *
   * @param begin a callback that must not block; runs on the calling thread or the timer's
   */
  public void enter(Runnable begin, ScheduledExecutorService timer) {
    if (waiting.isEmpty() && hasCapacity.getAsBoolean()) {
      begin.run();
      return;
    }
    QueuedRequest request = new QueuedRequest(begin, timer, new AtomicBoolean());
    waiting.add(request);
    var _ =
        timer.schedule(
            () -> {
              if (request.start()) {
                waiting.remove(request);
              }
            },
            TIMEOUT.toMillis(),
            TimeUnit.MILLISECONDS);
    next();
  }

  /** Starts the next queued request if there is room. */
  void next() {
    while (!waiting.isEmpty() && hasCapacity.getAsBoolean()) {
      QueuedRequest first = waiting.poll();
      if (first != null && first.start()) {
        return;
      }
    }
  }
}
