package io.heliograph.storage.search;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntToLongFunction;

/**
 * A scan of several short time ranges. It touches no partition between them, and visits a page once
 * even if it overlaps several, as pages of backfilled data do.
 *
 * @param slices the time ranges in ascending order; must not be empty
 * @param bounds returns, for the index of a slice, the time after which no more of its rows are
 *     needed; may decrease during the scan
 */
public record SliceScan(List<TimeRange> slices, IntToLongFunction bounds) {

  /** Scans the slices to their ends. */
  public SliceScan(List<TimeRange> slices) {
    this(slices, _ -> Long.MAX_VALUE);
  }

  /** The range from the first slice to the last. */
  public TimeRange range() {
    return new TimeRange(slices.getFirst().startUnixNanos(), slices.getLast().endUnixNanos());
  }

  /**
   * Visits the pages, and skips corrupt ones.
   *
   * @param scans starts a scan of one slice, oldest first. All scans must use one snapshot
   */
  public void forEachPage(Function<TimeRange, PageScan> scans, Consumer<ScannedPage> visitor) {
    Set<PageKey> visited = new HashSet<>();
    for (int i = 0; i < slices.size(); i++) {
      TimeRange slice = slices.get(i);
      if (slice.startUnixNanos() == slice.endUnixNanos()) {
        continue;
      }
      PageScan pages = scans.apply(slice);
      Optional<ScannedPage> next = pages.next(bounds.applyAsLong(i));
      while (next.isPresent()) {
        ScannedPage page = next.get();
        if (visited.add(page.key())) {
          pages.read(() -> visitor.accept(page));
        }
        next = pages.next(bounds.applyAsLong(i));
      }
    }
  }
}
