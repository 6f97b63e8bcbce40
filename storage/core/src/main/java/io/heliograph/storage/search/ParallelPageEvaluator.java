package io.heliograph.storage.search;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.Tasks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Evaluates upcoming pages of a scan on other threads while the searching thread consumes earlier
 * ones, and returns the results in scan order.
 *
 * <p>Most searches end with their first page, so that page is evaluated alone. Parallelism then
 * doubles with each page, up to one page per core. While pages have no result, as in a search for a
 * rare text, more are queued, so that no core waits for the searching thread. Confined to the
 * searching thread.
 *
 * @param <T> the result for one page
 */
public final class ParallelPageEvaluator<T> {

  /** The maximum number of pages per core that wait for a thread. */
  private static final int QUEUED_PER_CORE = 3;

  private record InFlight<T>(ScannedPage page, FutureTask<Optional<T>> result) {}

  final PageScan scan;
  private final Function<ScannedPage, Optional<T>> evaluation;
  private final int max;
  private final Deque<InFlight<T>> inFlight = new ArrayDeque<>();
  private int pagesAtOnce = 1;
  private int pagesQueued;
  long rowsDone;
  private volatile boolean isOver;

  /**
   * @param evaluation returns empty for an irrelevant page; called concurrently
   * @param max the number of cores to use; with 1 the searching thread evaluates all pages
   */
  ParallelPageEvaluator(PageScan scan, Function<ScannedPage, Optional<T>> evaluation, int max) {
    this.scan = scan;
    this.evaluation = evaluation;
    this.max = max;
  }

  /** The result of the next page that has one, without a time bound. */
  public Optional<T> next() {
    return next(scan.widestBound());
  }

  /**
   * The next result among the pages that {@link PageScan#next(long)} returns for this bound.
   * Corrupt pages are skipped and reported by {@link SearchSnapshot#missing}.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
   */
  public Optional<T> next(long boundUnixNanos) {
    while (hasPage(boundUnixNanos)) {
      Optional<T> result = takePage();
      if (result.isPresent()) {
        return result;
      }
    }
    return Optional.empty();
  }

  boolean hasPage(long boundUnixNanos) {
    begin(boundUnixNanos);
    return !inFlight.isEmpty() && scan.isWithin(inFlight.element().page(), boundUnixNanos);
  }

  /** The result of the page that {@link #hasPage} has found. */
  Optional<T> takePage() {
    rowsDone += inFlight.element().page().summary().rowCount();
    Optional<T> result = result(inFlight.remove().result());
    if (result.isPresent()) {
      pagesQueued = 0;
    } else if (max > 1 && pagesQueued < QUEUED_PER_CORE * max) {
      pagesQueued++;
    }
    return result;
  }

  private void begin(long boundUnixNanos) {
    boolean hasMore = true;
    while (hasMore && inFlight.size() < pagesAtOnce + pagesQueued) {
      Optional<ScannedPage> next = scan.next(boundUnixNanos);
      next.ifPresent(this::begin);
      hasMore = next.isPresent();
    }
    pagesAtOnce = Math.min(2 * pagesAtOnce, max);
  }

  private void begin(ScannedPage page) {
    FutureTask<Optional<T>> task =
        new FutureTask<>(() -> isOver ? Optional.empty() : evaluation.apply(page));
    inFlight.add(new InFlight<>(page, task));
    if (pagesAtOnce > 1) {
      scan.fork(task);
    }
  }

  /** Evaluates the page on this thread, unless another thread has already started it. */
  private Optional<T> result(FutureTask<Optional<T>> task) {
    task.run();
    try {
      return Tasks.resultOf(task);
    } catch (CorruptFileException e) {
      scan.skip(e);
      return Optional.empty();
    }
  }

  /** Waits until no other thread is reading a page, and discards the results. */
  void end() {
    isOver = true;
    for (InFlight<T> page : inFlight) {
      page.result().run();
      // No caller requested this page's result, so its failure is irrelevant.
      Tasks.awaitEnd(page.result());
    }
  }
}
