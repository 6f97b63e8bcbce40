package io.heliograph.query.promql;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.query.call.ParallelParts;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Evaluates the parts of a query ahead on other threads, while the calling thread consumes the
 * results in order. Confined to the calling thread.
 *
 * @param <P> a part
 * @param <R> the result of a part
 */
public final class OrderedParallelEvaluator<P, R> {

  /** How many parts per thread may be in flight, so that no thread idles. */
  static final int PARTS_PER_THREAD = 3;

  /** A worker releases its thread after this many parts, for fairness to other queries. */
  private static final int PARTS_PER_WORKER = 32;

  private final Function<P, R> evaluation;
  private final int threadCount;
  private final Executor threads;
  private final Deque<FutureTask<R>> inFlight = new ArrayDeque<>();

  /** The submitted parts that no thread has claimed yet, oldest first. */
  private final Queue<FutureTask<R>> unclaimed = new ConcurrentLinkedQueue<>();

  private final AtomicInteger workers = new AtomicInteger();

  /** A field, since the executor may refer to it only weakly. */
  private final Runnable worker = this::work;

  private volatile boolean isFinished;

  /**
   * @param evaluation called concurrently
   * @param threadCount the maximum parallelism, including the calling thread
   * @param threads the other threads
   */
  public OrderedParallelEvaluator(Function<P, R> evaluation, int threadCount, Executor threads) {
    this.evaluation = evaluation;
    this.threadCount = threadCount;
    this.threads = threads;
  }

  /** Evaluates all parts. No evaluation is still running when this method returns or throws. */
  public void forEach(Iterable<P> parts, Consumer<R> sink) {
    Iterator<P> next = parts.iterator();
    try {
      while (next.hasNext() || !inFlight.isEmpty()) {
        while (next.hasNext() && inFlight.size() < PARTS_PER_THREAD * threadCount) {
          begin(next.next());
        }
        startWorkers();
        FutureTask<R> oldest = inFlight.element();
        while (!oldest.isDone() && runUnclaimed()) {
          // The calling thread works instead of waiting.
        }
        sink.accept(ParallelParts.resultOf(inFlight.remove()));
      }
    } finally {
      isFinished = true;
      unclaimed.clear();
      inFlight.forEach(OrderedParallelEvaluator::await);
    }
  }

  private void begin(P part) {
    FutureTask<R> task =
        new FutureTask<>(() -> {
          if (isFinished) {
            throw new IllegalStateException("the evaluation has already ended");
          }
          return evaluation.apply(part);
        });
    inFlight.add(task);
    unclaimed.add(task);
  }

  /** One part is left to the calling thread, so a single one needs no other thread. */
  private void startWorkers() {
    int workersNeeded = Math.min(threadCount, unclaimed.size()) - 1;
    for (int running = workers.get(); running < workersNeeded; running++) {
      workers.incrementAndGet();
      threads.execute(worker);
    }
  }

  private void work() {
    int parts = 0;
    while (parts < PARTS_PER_WORKER && runUnclaimed()) {
      parts++;
    }
    workers.decrementAndGet();
  }

  private boolean runUnclaimed() {
    FutureTask<R> task = unclaimed.poll();
    if (task != null) {
      task.run();
    }
    return task != null;
  }

  private static void await(FutureTask<?> task) {
    task.run();
    try {
      Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      // The result is no longer needed.
    }
  }
}
