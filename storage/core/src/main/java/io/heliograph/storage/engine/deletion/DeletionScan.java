package io.heliograph.storage.engine.deletion;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.SearchSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Finds the rows that a deletion would remove, without removing them. */
public final class DeletionScan {

  private DeletionScan() {}

  /**
   * Visits the selected rows of each page that has some, on all cores and roughly newest first.
   *
   * @param edits returns an equal edit for each thread
   * @param visitor called concurrently; may read a page only during the call
   * @return the reasons why rows may have been missed
   */
  public static List<Warning> run(
      SearchSnapshot snapshot,
      Supplier<PageEdit> edits,
      SearchBudget budget,
      BiConsumer<PageReader, RowSet> visitor) {
    // The frames of a gap were never stored, so a deletion does not find their rows either.
    snapshot.ignoreGaps();
    PageEdit first = edits.get();
    List<Warning> reasons = new ArrayList<>();
    try {
      snapshot.sweepByWorker(
          snapshot.scan(
              first.candidates(), DeletionPart.times(first), ScanOrder.NEWEST_FIRST, budget),
          () -> {
            PageEdit edit = edits.get();
            return scanned -> {
              PageReader page = scanned.open();
              RowSet rows = edit.deleted(page, budget);
              if (!rows.isEmpty()) {
                visitor.accept(page, rows);
              }
            };
          });
    } catch (SearchBudgetExceededException e) {
      reasons.add(Warning.of(e));
    }
    reasons.addAll(snapshot.missing());
    return reasons;
  }
}
