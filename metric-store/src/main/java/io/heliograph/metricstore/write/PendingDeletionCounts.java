package io.heliograph.metricstore.write;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Deletions that are in effect, but whose series in deferred blocks are not yet counted.
 * Thread-safe.
 */
final class PendingDeletionCounts {

  /** Limits failures per run, because each may wait for a timeout and delays compaction. */
  private static final int FAILURES_PER_RUN_MAX = 3;

  private record Waiting(SeriesCount count, Consumer<DeletedSeries> outcome) {}

  private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

  /** Reports the outcome now if the count is done, otherwise from a later {@link #run}. */
  void report(SeriesCount count, Consumer<DeletedSeries> outcome) {
    if (count.isDone()) {
      outcome.accept(count.result());
    } else {
      waiting.add(new Waiting(count, outcome));
    }
  }

  /** Releases the blocks of all counts, when the store closes. */
  void abandon() {
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      next.count().abandon();
    }
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** Continues each count as far as its objects are readable. Runs on the compaction thread. */
  void run() {
    int failures = 0;
    for (int remaining = waiting.size();
        remaining > 0 && failures < FAILURES_PER_RUN_MAX;
        remaining--) {
      Waiting next = waiting.remove();
      next.count().countDeferred();
      if (next.count().isDone()) {
        next.outcome().accept(next.count().result());
      } else {
        failures++;
        waiting.add(next);
      }
    }
  }
}
