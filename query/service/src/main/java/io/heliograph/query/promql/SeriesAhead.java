package io.heliograph.query.promql;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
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

  private final Function<P, R> evaluation;
  private final int most;
  private final Executor threads;
  private final Deque<FutureTask<R>> begun = new ArrayDeque<>();
  private volatile boolean isOver;

  /**
   * @param evaluation called by several threads at once
   * @param most parts at once; with 1 the calling thread evaluates them
   * @param threads the others
   */
  public SeriesAhead(Function<P, R> evaluation, int most, Executor threads) {
    this.evaluation = evaluation;
    this.most = most;
    this.threads = threads;
  }

  /** Evaluates all parts. When it returns or throws, no other thread is at it any more. */
  public void forEach(Iterable<P> parts, Consumer<R> sink) {
    Iterator<P> next = parts.iterator();
    try {
      while (next.hasNext() || !begun.isEmpty()) {
        while (next.hasNext() && begun.size() < most) {
          begin(next.next());
        }
        sink.accept(result(begun.remove()));
      }
    } finally {
      isOver = true;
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
    if (most > 1) {
      threads.execute(task);
    }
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
