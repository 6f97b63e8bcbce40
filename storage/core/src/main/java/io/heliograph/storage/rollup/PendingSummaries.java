package io.heliograph.storage.rollup;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The summaries of new pages, from the lane that wrote each page until a rollup includes it. A page
 * without one is read from its file, so losing a summary costs only time. Thread-safe, without
 * locks: lanes, updates and queries have different priorities.
 *
 * @param <T> the summary of one page, which must not change or refer to the page's columns
 */
public final class PendingSummaries<T> {

  /** Bounds the memory while updates lag or fail. */
  static final long BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.pendingSummariesBytes();

  /** Every summary is assumed to need this much memory for each row, and for its page. */
  private static final long ROW_BYTES = 16;

  private static final long PAGE_BYTES = 8 << 10;

  /** A deletion or a rollback can put another page at the same offset, which the hash detects. */
  private record Key(Path partition, long offset, long hash) {
    static Key of(Path partition, PageAddress page) {
      return new Key(partition, page.offset(), Coverage.hash(page));
    }
  }

  private record Entry<T>(T summary, PageSummary page, long sizeBytes) {}

  private final Map<Key, Entry<T>> summaries = new ConcurrentHashMap<>();

  /**
   * Computes and keeps the summary of a page, unless too many are pending.
   *
   * @param furtherBytes the further memory that the summary can need
   */
  public void add(NewPage page, Supplier<T> summarizer, ToLongFunction<T> furtherBytes) {
    if (usedShare() < 1) {
      T summary = summarizer.get();
      long sizeBytes =
          PAGE_BYTES
              + ROW_BYTES * page.address().summary().rowCount()
              + furtherBytes.applyAsLong(summary);
      summaries.put(
          Key.of(page.partition(), page.address()),
          new Entry<>(summary, page.address().summary(), sizeBytes));
    }
  }

  public long sizeBytes() {
    return summaries.values().stream().mapToLong(Entry::sizeBytes).sum();
  }

  /** The share of the memory limit that is in use. */
  double usedShare() {
    return (double) sizeBytes() / BYTES_MAX;
  }

  /** A copy that later removals do not affect. */
  PendingSummaries<T> snapshot() {
    PendingSummaries<T> copy = new PendingSummaries<>();
    copy.summaries.putAll(summaries);
    return copy;
  }

  public Optional<T> get(Path partition, PageAddress page) {
    return Optional.ofNullable(summaries.get(Key.of(partition, page))).map(Entry::summary);
  }

  /** Whether a pending page of a partition overlaps a range. */
  boolean overlaps(Path partition, TimeRange range) {
    return summaries.entrySet().stream()
        .filter(entry -> entry.getKey().partition.equals(partition))
        .map(entry -> entry.getValue().page)
        .anyMatch(page -> range.meets(page.minTimeUnixNanos(), page.maxTimeUnixNanos()));
  }

  /** Removes the summaries of a partition's pages that begin at or below an offset. */
  public void removeThrough(Path partition, long offset) {
    summaries.keySet().removeIf(key -> key.offset <= offset && key.partition.equals(partition));
  }

  /** Removes the summaries of all other partitions. */
  public void retain(Set<Path> partitions) {
    summaries.keySet().removeIf(key -> !partitions.contains(key.partition));
  }
}
