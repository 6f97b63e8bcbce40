package io.heliograph.storage.rollup;

import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.index.PageAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The summaries of new pages, from the lane that wrote each page until a rollup includes it. A page
 * without one is read from its file, so losing a summary costs only time. Thread-safe, without
 * locks: lanes, updates and queries have different priorities.
 *
 * @param <T> the summary of one page, which must not change or refer to the page's columns
 */
public final class PendingSummaries<T> {

  /** Bounds the memory while updates lag or fail. */
  private static final long ROWS_MAX = 1 << 20;

  /** A small page takes about as much memory as one with this many rows. */
  private static final int PAGE_ROWS_MIN = 512;

  /** A deletion or a rollback can put another page at the same offset, which the hash detects. */
  private record Key(Path partition, long offset, long hash, int rows) {
    static Key of(Path partition, PageAddress page) {
      return new Key(
          partition,
          page.offset(),
          Coverage.hash(page),
          Math.max(PAGE_ROWS_MIN, page.summary().rowCount()));
    }
  }

  private final Map<Key, T> summaries = new ConcurrentHashMap<>();

  /** Computes and keeps the summary of a page, unless too many are pending. */
  public void add(NewPage page, Supplier<T> summary) {
    if (summaries.keySet().stream().mapToLong(Key::rows).sum() < ROWS_MAX) {
      summaries.put(Key.of(page.partition(), page.address()), summary.get());
    }
  }

  public Optional<T> get(Path partition, PageAddress page) {
    return Optional.ofNullable(summaries.get(Key.of(partition, page)));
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
