package io.heliograph.storage.rollup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decides which slices of a rollup keep their parts. Queries scan the rows of the others where a
 * bound or a step cuts them. Used once, by one thread.
 *
 * <p>Parts that are small compared with their rows always stay. With many keys, none is small: 600
 * services that send 5,000 spans in 10 s need about 10 bytes per span. Without such parts, a chart
 * of the last hour would scan two million spans. Narrow steps are mostly needed for recent times,
 * so the newest large parts of each width stay too. With 400 of each, those of 10 s cover the last
 * hour, and those of a minute a whole partition.
 */
final class SlicePruning {
  /** The number of large parts of each width that stay, if memory allows. */
  static final int LARGE_PARTS_MAX = 400;

  /** A large part must save the scan of this many rows. */
  private static final int LARGE_PART_ROWS_MIN = 1_000;

  private final long keptSince;
  private final double bytesPerRow;

  /** The number of large parts that may still stay, by the level of their slice. */
  private final int[] largeParts = new int[TimeSlice.WIDTHS.size()];

  /**
   * @param keptSince slices that were updated at or after this offset keep their parts in any case
   * @param bytesPerRow parts above this size are large
   * @param largePartCount the number of large parts of each width that stay
   */
  SlicePruning(long keptSince, double bytesPerRow, int largePartCount) {
    this.keptSince = keptSince;
    this.bytesPerRow = bytesPerRow;
    Arrays.fill(largeParts, largePartCount);
  }

  /** Drops only the large parts of the narrowest width. */
  static SlicePruning ofNarrowest(double bytesPerRow) {
    SlicePruning pruning = new SlicePruning(Long.MAX_VALUE, bytesPerRow, Integer.MAX_VALUE);
    pruning.largeParts[TimeSlice.WIDTHS.size() - 2] = 0;
    return pruning;
  }

  <H> Rollup<H> apply(Rollup<H> rollup) {
    return new Rollup<>(rollup.coverage(), rollup.header(), prune(rollup.hours(), 0));
  }

  private List<TimeSlice> prune(List<TimeSlice> slices, int level) {
    List<TimeSlice> newestFirst = new ArrayList<>();
    for (TimeSlice slice : slices.reversed()) {
      List<TimeSlice> parts =
          keepsParts(slice, level) ? prune(slice.parts(), level + 1) : List.of();
      newestFirst.add(slice.with(slice.tables(), parts));
    }
    return newestFirst.reversed();
  }

  private boolean keepsParts(TimeSlice slice, int level) {
    long partBytes = slice.parts().stream().mapToLong(TimeSlice::ownBytes).sum();
    if ((double) partBytes <= bytesPerRow * (double) slice.rowCount()) {
      return true;
    }
    int count = slice.parts().size();
    if (largeParts[level] > 0 && slice.rowCount() >= (long) LARGE_PART_ROWS_MIN * count) {
      largeParts[level] -= count;
      return true;
    }
    return !slice.isSummed() || slice.updatedAt() >= keptSince;
  }
}
