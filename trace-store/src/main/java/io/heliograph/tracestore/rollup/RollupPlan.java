package io.heliograph.tracestore.rollup;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the spans of a rollup for one query: the slices that lie within a step, and the times
 * that must be scanned because a boundary cuts a slice without parts. Immutable once constructed.
 */
final class RollupPlan {

  /** The cells of a slice, in memory, and the step that contains the slice. */
  record Whole(int step, Cells cells) {}

  private final List<RedKey> keys;
  private final long endOffset;
  private final List<Whole> wholes = new ArrayList<>();
  private final List<TimeRange> cuts = new ArrayList<>();

  /**
   * Reads all needed cells, so that a corrupt file is noticed before anything is counted.
   *
   * @param endOffset the offset below which the rollup covers the partition; see {@link
   *     Coverage#endIn}
   */
  RollupPlan(Rollup rollup, long endOffset, RedTable table, Steps steps) {
    this.keys = rollup.keys();
    this.endOffset = endOffset;
    divide(rollup.hours(), table, steps);
  }

  private void divide(List<TimeSlice> slices, RedTable table, Steps steps) {
    TimeRange range = steps.range();
    for (TimeSlice slice : slices) {
      if (!range.meets(slice.firstUnixNanos(), slice.lastUnixNanos())) {
        continue;
      }
      int step = steps.of(slice.firstUnixNanos());
      if (step != Steps.NONE && step == steps.of(slice.lastUnixNanos())) {
        wholes.add(new Whole(step, table.of(slice).load()));
      } else if (slice.parts().isEmpty()) {
        cuts.add(TimeRange.closed(slice.firstUnixNanos(), slice.lastUnixNanos()));
      } else {
        divide(slice.parts(), table, steps);
      }
    }
  }

  List<RedKey> keys() {
    return keys;
  }

  List<Whole> wholes() {
    return wholes;
  }

  /** The rest of the plan, which is small enough to keep during the scan. */
  Rest rest() {
    return new Rest(endOffset, List.copyOf(cuts));
  }

  /**
   * The spans of a partition that the query must scan.
   *
   * @param endOffset the offset from which all spans of the pages must be scanned
   * @param cuts the spans of earlier pages that start in these ranges
   */
  record Rest(long endOffset, List<TimeRange> cuts) {

    /** For a partition without a rollup. */
    static final Rest ALL = new Rest(0, List.of());

    boolean isEmpty() {
      return endOffset == Coverage.WHOLE && cuts.isEmpty();
    }

    boolean needs(PageAddress page) {
      return page.offset() >= endOffset || !cutsIn(page.summary()).isEmpty();
    }

    boolean isCut(long unixNanos) {
      for (TimeRange cut : cuts) {
        if (cut.contains(unixNanos)) {
          return true;
        }
      }
      return false;
    }

    List<TimeRange> cutsIn(PageSummary page) {
      return cuts.stream()
          .filter(cut -> cut.meets(page.minTimeUnixNanos(), page.maxTimeUnixNanos()))
          .toList();
    }
  }
}
