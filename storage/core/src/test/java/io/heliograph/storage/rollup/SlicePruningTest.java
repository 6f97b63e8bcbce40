package io.heliograph.storage.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlicePruningTest {
  /** A slice of 10 kB that has all its parts, and some rows per 10 s. */
  private static TimeSlice slice(int level, long first, int rows) {
    Duration width = TimeSlice.WIDTHS.get(level);
    List<TimeSlice> parts = new ArrayList<>();
    if (level + 1 < TimeSlice.WIDTHS.size()) {
      for (long at = 0; at < width.toNanos(); at += TimeSlice.WIDTHS.get(level + 1).toNanos()) {
        parts.add(slice(level + 1, first + at, rows));
      }
    }
    SliceTable table = new SliceTable(10_000, () -> new byte[10_000]);
    return new TimeSlice(
        first,
        first + width.toNanos() - 1,
        rows * width.toSeconds() / 10,
        List.of(table),
        parts,
        0);
  }

  /** The widths of an hour's narrowest slices in seconds, oldest first. */
  private static String widths(SlicePruning pruning, int rows) {
    Multiset<Long> widths = LinkedHashMultiset.create();
    pruning
        .apply(new Rollup<>(Coverage.NONE, 0, List.of(slice(0, 0, rows))))
        .hours()
        .getFirst()
        .leaves()
        .forEach(
            leaf -> widths.add((leaf.lastUnixNanos() + 1 - leaf.firstUnixNanos()) / 1_000_000_000));
    return widths.toString();
  }

  @Test
  void largeParts_stayIfTheyAreAmongTheNewestOfTheirWidth() {
    assertThat(widths(new SlicePruning(1, 0.5, 30), 1_000))
        .isEqualTo("[300 x 6, 60 x 25, 10 x 30]");
  }

  @Test
  void largePartsOfFewRows_areDropped() {
    assertThat(widths(new SlicePruning(1, 0.5, 400), 999)).isEqualTo("[60 x 60]");
  }

  @Test
  void smallParts_alwaysStay() {
    assertThat(widths(new SlicePruning(1, 0.5, 0), 30_000)).isEqualTo("[10 x 360]");
    assertThat(widths(SlicePruning.ofNarrowest(0.5), 30_000)).isEqualTo("[10 x 360]");
  }
}
