package io.heliograph.storage.aggregate;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs scans into accumulators, one per worker. The calling thread is a worker too, and each worker
 * takes the next page as soon as it is free. Confined to the thread that searches.
 *
 * @param <T> a page as the store presents it
 * @param <A> the partial result
 */
public final class Aggregation<T, A extends Accumulator<T, A>> {

  private final Supplier<A> factory;
  private final Queue<A> accumulators = new ConcurrentLinkedQueue<>();

  /**
   * @param factory creates an empty accumulator; called by any worker
   */
  public Aggregation(Supplier<A> factory) {
    this.factory = factory;
  }

  /**
   * Adds the pages of a scan, and returns or throws only when all workers have stopped. Corrupt
   * pages are skipped and reported by {@link SearchSnapshot#missing}.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
   */
  public void run(SearchSnapshot snapshot, PageScan pages, PageInput<T> input) {
    Queue<A> unused = new ConcurrentLinkedQueue<>(accumulators);
    snapshot.sweepByWorker(pages, () -> worker(acquire(unused), input));
  }

  /**
   * Like {@link #run(SearchSnapshot, PageScan, PageInput)}, for input that tasks compute.
   *
   * @param input passes the input of a task to a sink; called concurrently
   */
  public <S> void run(
      SearchSnapshot snapshot,
      List<S> tasks,
      SearchBudget budget,
      BiConsumer<S, Consumer<T>> input) {
    Queue<A> unused = new ConcurrentLinkedQueue<>(accumulators);
    snapshot.sweepByWorker(
        tasks,
        budget,
        () -> {
          Consumer<T> sink = acquire(unused)::add;
          return task -> input.accept(task, sink);
        });
  }

  private A acquire(Queue<A> unused) {
    A accumulator = unused.poll();
    if (accumulator == null) {
      accumulator = factory.get();
      accumulators.add(accumulator);
    }
    return accumulator;
  }

  private Consumer<ScannedPage> worker(A accumulator, PageInput<T> input) {
    Consumer<T> sink = accumulator::add;
    return page -> {
      boolean mayUseMetadata =
          !page.isSampled() && (page.mask().hidesNothing() || accumulator.supportsScopes());
      if (!mayUseMetadata || !input.isWhole(page) || !accumulator.addMetadata(page)) {
        input.read(page, sink);
      }
    };
  }

  /**
   * Merges and returns the partial results. If {@link #run} ran out of budget, the result covers
   * the pages that were added until then.
   */
  public A merged() {
    Queue<A> partials = new ArrayDeque<>(accumulators);
    accumulators.clear();
    A merged = partials.isEmpty() ? factory.get() : partials.remove();
    partials.forEach(merged::merge);
    return merged;
  }
}
