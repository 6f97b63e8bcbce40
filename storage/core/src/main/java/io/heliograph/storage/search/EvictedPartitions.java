package io.heliograph.storage.search;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.Tasks;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * The evicted partitions that a scan has yet to visit. When the scan reaches the first, it checks
 * all their summaries, which typically leaves a few out of thousands. Index lookups for the next
 * partitions run in parallel with the scan, because each takes several requests. Confined to the
 * searching thread.
 */
final class EvictedPartitions {

  private static final int AHEAD_MAX = 32;

  /** The number of summaries checked between timeout checks. */
  private static final int FILTER_BATCH_SIZE = 64;

  /**
   * An index lookup in one partition.
   *
   * @param pages the lookup; the thread that needs the result runs it if it has not started
   */
  record LookUp(PartitionReader partition, FutureTask<List<PageAddress>> pages) {

    /** Waits for the selected pages, and rethrows any failure of the lookup. */
    List<PageAddress> await() {
      pages.run();
      return Tasks.resultOf(pages);
    }
  }

  private final PageSelector selector;
  private final SearchBudget budget;
  private final MissingParts missing;
  private final Queue<PartitionReader> unfiltered = new ArrayDeque<>();
  private final Queue<PartitionReader> waiting;
  private final Queue<LookUp> inFlight = new ArrayDeque<>();
  private long minTime = Long.MAX_VALUE;
  private long maxTime = Long.MIN_VALUE;
  private final boolean isNewestFirst;
  private int skipped;
  private int taken;

  EvictedPartitions(
      PageSelector selector, ScanOrder order, SearchBudget budget, MissingParts missing) {
    this.selector = selector;
    this.budget = budget;
    this.missing = missing;
    this.isNewestFirst = order == ScanOrder.NEWEST_FIRST;
    Comparator<PartitionReader> first =
        isNewestFirst
            ? Comparator.comparingLong(partition -> ~partition.state().maxTimeUnixNanos())
            : Comparator.comparingLong(partition -> partition.state().minTimeUnixNanos());
    this.waiting = new PriorityQueue<>(first);
  }

  /** Adds a partition. Call before the scan begins. */
  void add(PartitionReader partition) {
    unfiltered.add(partition);
    minTime = Math.min(minTime, partition.state().minTimeUnixNanos());
    maxTime = Math.max(maxTime, partition.state().maxTimeUnixNanos());
  }

  boolean isEmpty() {
    return unfiltered.isEmpty() && waiting.isEmpty() && inFlight.isEmpty();
  }

  /** For an oldest-first scan, the lower time bound of the remaining rows. Some must remain. */
  long minTime() {
    return unfiltered.isEmpty() ? first().state().minTimeUnixNanos() : minTime;
  }

  /** For a newest-first scan, the upper time bound of the remaining rows. */
  long maxTime() {
    return unfiltered.isEmpty() ? first().state().maxTimeUnixNanos() : maxTime;
  }

  /** In any order, a time that no remaining row is after. */
  long latestUnixNanos() {
    if (isEmpty()) {
      return Long.MIN_VALUE;
    }
    return isNewestFirst ? maxTime() : maxTime;
  }

  private PartitionReader first() {
    return inFlight.isEmpty() ? waiting.element() : inFlight.element().partition();
  }

  /** Whether {@link #next} would return a partition whose pages are available without waiting. */
  boolean isNextAvailable() {
    return unfiltered.isEmpty()
        && (inFlight.isEmpty()
            ? !waiting.isEmpty() && !selector.isLookUp()
            : inFlight.element().pages().isDone());
  }

  /**
   * Returns the next partition. The first call only checks the summaries, which changes the time
   * bounds, and returns empty.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the search timed out
   */
  Optional<LookUp> next() {
    if (!unfiltered.isEmpty()) {
      filterBySummary();
      return Optional.empty();
    }
    budget.checkRemote();
    LookUp next = inFlight.isEmpty() ? lookUp(waiting.remove()) : inFlight.remove();
    taken++;
    // A rare term usually needs all its partitions, and a common term only the first.
    int ahead = skipped > waiting.size() ? AHEAD_MAX : Math.min(taken - 1, AHEAD_MAX);
    while (selector.isLookUp() && inFlight.size() < ahead && !waiting.isEmpty()) {
      startInBackground(lookUp(waiting.remove()));
    }
    return Optional.of(next);
  }

  private void filterBySummary() {
    while (!unfiltered.isEmpty()) {
      if (unfiltered.size() % FILTER_BATCH_SIZE == 0) {
        budget.checkTime();
      }
      PartitionReader partition = unfiltered.remove();
      if (canChoose(partition)) {
        waiting.add(partition);
      } else {
        budget.partition();
        skipped++;
      }
    }
  }

  private boolean canChoose(PartitionReader partition) {
    try {
      return selector.canChoose(partition);
    } catch (CorruptFileException e) {
      missing.add(e);
      return false;
    }
  }

  private LookUp lookUp(PartitionReader partition) {
    return new LookUp(partition, new FutureTask<>(() -> selector.pages(partition)));
  }

  private void startInBackground(LookUp lookUp) {
    inFlight.add(lookUp);
    ReadAhead.inBackground(
        lookUp.partition(),
        () -> {
          lookUp.pages().run();
          // A rare term typically hits one page. Prefetch it, so that page reads are parallel too.
          if (lookUp.pages().state() == Future.State.SUCCESS
              && lookUp.pages().resultNow().size() == 1) {
            ReadAhead.fetch(lookUp.partition(), lookUp.pages().resultNow().getFirst());
          }
        });
  }
}
