package io.heliograph.storage.engine.stripe;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the long periods in which a partition has no row, so that its loss marks only the queries
 * that would have found something. Confined to one thread.
 *
 * <p>Example: a partition has Monday's spans, and one that a phone dated next year. By its first
 * and last time, all queries from Monday on would be incomplete. With the gap from Tuesday to next
 * year, only those over Monday or over that span are.
 */
final class TimeGaps {
  /** Shorter gaps are ignored. The rows of a page that spans less are not read. */
  private static final long GAP_NANOS_MIN = Duration.ofMinutes(30).toNanos();

  /** The longest ones are kept. */
  private static final int GAPS_MAX = 16;

  /** The partitions of a snapshot have no entry, and reading all of them would delay the start. */
  private static final long ORDINARY_NANOS = Duration.ofDays(1).toNanos();

  private final RangeSet<Long> gaps = TreeRangeSet.create();

  private TimeGaps() {}

  /**
   * @param earlier the partition's last entry, which saves reading the pages that it describes
   */
  static ImmutableRangeSet<Long> of(
      PartitionReader partition,
      Optional<Entry> earlier,
      Optional<Function<PageReader, LongColumn>> times) {
    PartitionState state = partition.state();
    long first = state.minTimeUnixNanos();
    long last = state.maxTimeUnixNanos();
    boolean isNewClosed = earlier.isEmpty() && state.isClosed();
    if (!isLonger(first, last, isNewClosed ? ORDINARY_NANOS : GAP_NANOS_MIN)) {
      return ImmutableRangeSet.of();
    }
    TimeGaps found = new TimeGaps();
    found.gaps.add(Range.closedOpen(first, last));
    earlier
        .map(Entry::content)
        .ifPresent(known -> {
          found.fill(known.firstUnixNanos(), known.lastUnixNanos());
          found.gaps.addAll(known.gaps().subRangeSet(Range.closedOpen(first, last)));
        });
    long knownOffset = earlier.map(Entry::endOffset).orElse(0L);
    if (knownOffset < state.endOffset() && !found.fillPages(partition, knownOffset, times)) {
      return ImmutableRangeSet.of();
    }
    return ImmutableRangeSet.unionOf(
        found.gaps.asRanges().stream()
            .filter(gap -> isLonger(gap.lowerEndpoint(), gap.upperEndpoint(), GAP_NANOS_MIN))
            .sorted(
                Comparator.comparingDouble(
                    gap -> (double) gap.lowerEndpoint() - gap.upperEndpoint()))
            .limit(GAPS_MAX)
            .toList());
  }

  /** Returns false if the pages cannot be read locally. */
  private boolean fillPages(
      PartitionReader partition,
      long fromOffset,
      Optional<Function<PageReader, LongColumn>> times) {
    if (partition.isEvicted()) {
      return false;
    }
    try {
      for (PageAddress page : partition.pages()) {
        PageSummary summary = page.summary();
        if (summary.maxLogOffset() < fromOffset) {
          continue;
        }
        if (times.isPresent()
            && isLonger(summary.minTimeUnixNanos(), summary.maxTimeUnixNanos(), GAP_NANOS_MIN)) {
          fill(times.get().apply(partition.open(page, DecodeMeter.NONE)).toArray());
        } else {
          fill(summary.minTimeUnixNanos(), summary.maxTimeUnixNanos());
        }
      }
      return true;
    } catch (StorageException e) {
      // Queries report the corruption.
      return false;
    }
  }

  private void fill(long[] times) {
    long[] sorted = times.clone();
    Arrays.sort(sorted);
    int start = 0;
    for (int i = 1; i <= sorted.length; i++) {
      if (i == sorted.length || isLonger(sorted[i - 1], sorted[i], GAP_NANOS_MIN)) {
        fill(sorted[start], sorted[i - 1]);
        start = i;
      }
    }
  }

  /** Both bounds are inclusive. A partition without rows has them reversed. */
  private void fill(long first, long last) {
    if (first <= last) {
      gaps.remove(
          last == Long.MAX_VALUE ? Range.atLeast(first) : Range.closedOpen(first, last + 1));
    }
  }

  private static boolean isLonger(long first, long last, long nanos) {
    return first < last && Long.compareUnsigned(last - first, nanos) > 0;
  }
}
