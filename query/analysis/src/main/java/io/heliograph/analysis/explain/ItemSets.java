package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.analysis.explain.compare.PackedCounts;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.Optional;

/**
 * The two sets that are compared, for one scan: their ranges overlap, or one is empty. Thread-safe.
 *
 * @param baseline the set to compare with; if absent, all other items in the selection's range
 */
record ItemSets<P extends ItemPage>(ItemSet<P> selection, Optional<ItemSet<P>> baseline) {

  /** The range that contains both sets. */
  TimeRange range() {
    return selection.range().span(baseline.orElse(selection).range());
  }

  /** Matches the items of both sets. */
  Filter candidates() {
    return baseline
        .map(set -> Filter.or(selection.candidates(), set.candidates()))
        .orElse(Filter.ALL);
  }

  /**
   * Determines which sets each item of a page belongs to.
   *
   * @param wanted the mask of the sets to consider
   * @return {@link PackedCounts} for each row, followed by one 0
   */
  long[] weights(P page, long wanted) {
    long[] weights = new long[page.rows().size() + 1];
    boolean areInRange = baseline.stream().allMatch(set -> set.range().equals(selection.range()));
    boolean isBaselineWanted = (wanted & PackedCounts.BASELINE) != 0;
    if (baseline.isPresent() && isBaselineWanted) {
      add(baseline.get().among(page, areInRange), PackedCounts.ONE_OF_BASELINE, weights);
    }
    if (baseline.isEmpty() || (wanted & PackedCounts.SELECTION) != 0) {
      RowSet selected = selection.among(page, areInRange);
      add(selected, PackedCounts.ONE_OF_SELECTION & wanted, weights);
      if (baseline.isEmpty() && isBaselineWanted) {
        selected.flip();
        selected.and(page.rows());
        add(selected, PackedCounts.ONE_OF_BASELINE, weights);
      }
    }
    return weights;
  }

  private static void add(RowSet rows, long increment, long[] weights) {
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      weights[row] += increment;
    }
  }
}
