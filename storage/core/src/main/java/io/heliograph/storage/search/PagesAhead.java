package io.heliograph.storage.search;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.storage.file.CorruptFileException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Evaluates the next pages of a scan on other threads while the searching thread has the earlier
 * ones, and gives the results in the order of the scan.
 *
 * <p>Most searches end with their first page. So that is evaluated alone, and with every further
 * one twice as many are begun, up to one for each core. Confined to the thread that searches.
 *
 * @param <T> what a page is evaluated to
 */
public final class PagesAhead<T> {

  private record Begun<T>(ScannedPage page, FutureTask<Optional<T>> result) {}

  private final PageScan scan;
  private final Function<ScannedPage, Optional<T>> evaluation;
  private final int most;
  private final Deque<Begun<T>> begun = new ArrayDeque<>();
  private int pagesAtOnce = 1;
  private long rowsDone;
  private volatile boolean isOver;

  /**
   * @param evaluation empty if nothing of the page matters; called by several threads at once
   * @param most pages at once; with 1 the reading thread evaluates them
   */
  PagesAhead(PageScan scan, Function<ScannedPage, Optional<T>> evaluation, int most) {
    this.scan = scan;
    this.evaluation = evaluation;
    this.most = most;
  }

  /** The result of the next page that has one, whatever its times. */
  public Optional<T> next() {
    return next(scan.widestBound());
  }

  /**
   * The same of the pages that {@link PageScan#next(long)} gives for this bound. What is damaged is
   * left out, and {@link SearchSnapshot#missing} says so.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
   */
  public Optional<T> next(long boundUnixNanos) {
    begin(boundUnixNanos);
    while (!begun.isEmpty() && scan.isWithin(begun.element().page(), boundUnixNanos)) {
      rowsDone += begun.element().page().summary().rowCount();
      Optional<T> result = result(begun.remove().result());
      if (result.isPresent()) {
        return result;
      }
      begin(boundUnixNanos);
    }
    return Optional.empty();
  }

  /** Takes what came of the pages of some scans until it has enough of each. */
  public interface Taker<T> {

    /** Whether another page is wanted of the scan with this number. */
    boolean wantsMore(int scan);

    /**
     * Takes what came of a page.
     *
     * @param share of the scan's rows that were looked at until now, above 0 to 1
     */
    void take(int scan, T result, double share);
  }

  /**
   * Reads some scans in turn, a page of each. Where pages are scattered, the same ones come in the
   * same order each time.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
   */
  public static <T> void takeInTurn(List<PagesAhead<T>> scans, Taker<T> taker) {
    Queue<Integer> open = new ArrayDeque<>(IntStream.range(0, scans.size()).boxed().toList());
    while (!open.isEmpty()) {
      int scan = open.remove();
      PagesAhead<T> pages = scans.get(scan);
      Optional<T> result = taker.wantsMore(scan) ? pages.next() : Optional.empty();
      if (result.isPresent()) {
        taker.take(scan, result.get(), pages.share());
        open.add(scan);
      }
    }
  }

  private double share() {
    return (double) rowsDone / scan.rows();
  }

  private void begin(long boundUnixNanos) {
    boolean hasMore = true;
    while (hasMore && begun.size() < pagesAtOnce) {
      Optional<ScannedPage> next = scan.next(boundUnixNanos);
      next.ifPresent(this::begin);
      hasMore = next.isPresent();
    }
    pagesAtOnce = Math.min(2 * pagesAtOnce, most);
  }

  private void begin(ScannedPage page) {
    FutureTask<Optional<T>> task =
        new FutureTask<>(() -> isOver ? Optional.empty() : evaluation.apply(page));
    begun.add(new Begun<>(page, task));
    if (pagesAtOnce > 1) {
      scan.fork(task);
    }
  }

  /** Evaluates the page here unless another thread has begun with it. */
  private Optional<T> result(FutureTask<Optional<T>> task) {
    task.run();
    try {
      return Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      if (cause instanceof CorruptFileException damage) {
        scan.skip(damage);
        return Optional.empty();
      }
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }

  /** Returns when no other thread reads a page any more; what it finds is of no interest. */
  void end() {
    isOver = true;
    for (Begun<T> page : begun) {
      page.result().run();
      try {
        var _ = Uninterruptibles.getUninterruptibly(page.result());
      } catch (ExecutionException e) {
        // A caller that asked for the page's result would have been told.
      }
    }
  }
}
