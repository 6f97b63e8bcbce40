package io.heliograph.query.promql;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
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
 * Evaluates the next parts of a query on other threads while the calling one takes what came of
 * those before, in their order. Confined to the calling thread.
 *
 * @param <P> a part
 * @param <R> what it is evaluated to
 */
public final class SeriesAhead<P, R> {

  /** So many parts per thread may be begun before the oldest is taken, so that no thread idles. */
  private static final int PARTS_PER_THREAD = 3;

  /** A worker gives its thread back after so many parts, so that other queries get their turn. */
  private static final int PARTS_PER_WORKER = 32;

  private final Function<P, R> evaluation;
  private final int threadCount;
  private final Executor threads;
  private final Deque<FutureTask<R>> begun = new ArrayDeque<>();

  /** The begun parts that no thread has taken yet, oldest first. */
  private final Queue<FutureTask<R>> unclaimed = new ConcurrentLinkedQueue<>();

  private final AtomicInteger workers = new AtomicInteger();

  /** A field, since the executor may refer to it only weakly. */
  private final Runnable worker = this::work;

  private volatile boolean isOver;

  /**
   * @param evaluation called by several threads at once
   * @param threadCount most threads at once, the calling one included
   * @param threads the others
   */
  public SeriesAhead(Function<P, R> evaluation, int threadCount, Executor threads) {
    this.evaluation = evaluation;
    this.threadCount = threadCount;
    this.threads = threads;
  }

  /** Evaluates all parts. When it returns or throws, no other thread is at it any more. */
  public void forEach(Iterable<P> parts, Consumer<R> sink) {
    Iterator<P> next = parts.iterator();
    try {
      while (next.hasNext() || !begun.isEmpty()) {
        while (next.hasNext() && begun.size() < PARTS_PER_THREAD * threadCount) {
          begin(next.next());
        }
        startWorkers();
        FutureTask<R> oldest = begun.element();
        while (!oldest.isDone() && runUnclaimed()) {
          // The calling thread works instead of waiting.
        }
        sink.accept(result(begun.remove()));
      }
    } finally {
      isOver = true;
      unclaimed.clear();
      begun.forEach(SeriesAhead::await);
    }
  }

  private void begin(P part) {
    FutureTask<R> task =
        new FutureTask<>(() -> {
          if (isOver) {
            throw new IllegalStateException("evaluation: over");
          }
          return evaluation.apply(part);
        });
    begun.add(task);
    unclaimed.add(task);
  }

  /** One part is left to the calling thread, so a single one needs no other thread. */
  private void startWorkers() {
    int wanted = Math.min(threadCount, unclaimed.size()) - 1;
    for (int running = workers.get(); running < wanted; running++) {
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

  /** Evaluates the part here unless another thread has begun with it. */
  private static <R> R result(FutureTask<R> task) {
    task.run();
    try {
      return Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }

  private static void await(FutureTask<?> task) {
    task.run();
    try {
      Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      // Nobody wants its result any more.
    }
  }
}
