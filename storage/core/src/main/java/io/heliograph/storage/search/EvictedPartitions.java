package io.heliograph.storage.search;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * The evicted partitions that a scan has before it. When it comes to the first, their summaries are
 * asked, which leaves few of thousands; the indexes of the next ones are asked beside the scan,
 * since each takes several requests. Confined to the thread that searches.
 */
final class EvictedPartitions {

  private static final int AHEAD_MAX = 32;

  /** Summaries that are asked between two looks at the time. */
  private static final int SIFTED_AT_ONCE = 64;

  /**
   * A partition whose turn has come.
   *
   * @param pages is run by the thread that needs them, unless that has begun
   */
  record LookUp(PartitionReader partition, FutureTask<List<PageAddress>> pages) {

    /** The chosen pages; throws what asking for them has. */
    List<PageAddress> await() {
      pages.run();
      try {
        return Uninterruptibles.getUninterruptibly(pages);
      } catch (ExecutionException e) {
        Throwable cause = requireNonNull(e.getCause(), "cause");
        Throwables.throwIfUnchecked(cause);
        throw new IllegalStateException(cause);
      }
    }
  }

  private final PageChoice choice;
  private final SearchBudget budget;
  private final MissingParts missing;
  private final Queue<PartitionReader> unsifted = new ArrayDeque<>();
  private final Queue<PartitionReader> waiting;
  private final Queue<LookUp> begun = new ArrayDeque<>();
  private long minTime = Long.MAX_VALUE;
  private long maxTime = Long.MIN_VALUE;
  private int passedBy;
  private int taken;

  EvictedPartitions(PageChoice choice, ScanOrder order, SearchBudget budget, MissingParts missing) {
    this.choice = choice;
    this.budget = budget;
    this.missing = missing;
    Comparator<PartitionReader> first =
        order == ScanOrder.NEWEST_FIRST
            ? Comparator.comparingLong(partition -> ~partition.state().maxTimeUnixNanos())
            : Comparator.comparingLong(partition -> partition.state().minTimeUnixNanos());
    this.waiting = new PriorityQueue<>(first);
  }

  /** Before the scan begins. */
  void add(PartitionReader partition) {
    unsifted.add(partition);
    minTime = Math.min(minTime, partition.state().minTimeUnixNanos());
    maxTime = Math.max(maxTime, partition.state().maxTimeUnixNanos());
  }

  boolean isEmpty() {
    return unsifted.isEmpty() && waiting.isEmpty() && begun.isEmpty();
  }

  /** In a scan from the oldest, no row that is left is before this time. There is some. */
  long minTime() {
    return unsifted.isEmpty() ? first().state().minTimeUnixNanos() : minTime;
  }

  /** In one from the newest, none is after this one. */
  long maxTime() {
    return unsifted.isEmpty() ? first().state().maxTimeUnixNanos() : maxTime;
  }

  private PartitionReader first() {
    return begun.isEmpty() ? waiting.element() : begun.element().partition();
  }

  /** Whether {@link #next} would give a partition for whose pages nobody has to wait. */
  boolean isNextAtHand() {
    return unsifted.isEmpty()
        && (begun.isEmpty()
            ? !waiting.isEmpty() && !choice.isLookUp()
            : begun.element().pages().isDone());
  }

  /**
   * The first partition; empty the first time, when the summaries are asked, after which the times
   * are others.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   */
  Optional<LookUp> next() {
    if (!unsifted.isEmpty()) {
      sift();
      return Optional.empty();
    }
    LookUp next = begun.isEmpty() ? lookUp(waiting.remove()) : begun.remove();
    taken++;
    // A term that few partitions have is mostly wanted of all; a common one of the first alone.
    int ahead = passedBy > waiting.size() ? AHEAD_MAX : Math.min(taken - 1, AHEAD_MAX);
    while (choice.isLookUp() && begun.size() < ahead && !waiting.isEmpty()) {
      begin(lookUp(waiting.remove()));
    }
    return Optional.of(next);
  }

  private void sift() {
    while (!unsifted.isEmpty()) {
      if (unsifted.size() % SIFTED_AT_ONCE == 0) {
        budget.checkTime();
      }
      PartitionReader partition = unsifted.remove();
      if (canChoose(partition)) {
        waiting.add(partition);
      } else {
        budget.partition();
        passedBy++;
      }
    }
  }

  private boolean canChoose(PartitionReader partition) {
    try {
      return choice.canChoose(partition);
    } catch (CorruptFileException e) {
      missing.add(e);
      return false;
    }
  }

  private LookUp lookUp(PartitionReader partition) {
    return new LookUp(partition, new FutureTask<>(() -> choice.pages(partition)));
  }

  private void begin(LookUp lookUp) {
    begun.add(lookUp);
    ReadAhead.beside(
        lookUp.partition(),
        () -> {
          lookUp.pages().run();
          // The usual find of a rare term: the partitions' pages are then fetched side by side,
          // too.
          if (lookUp.pages().state() == Future.State.SUCCESS
              && lookUp.pages().resultNow().size() == 1) {
            ReadAhead.fetch(lookUp.partition(), lookUp.pages().resultNow().getFirst());
          }
        });
  }
}
