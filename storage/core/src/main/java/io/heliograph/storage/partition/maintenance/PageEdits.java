package io.heliograph.storage.partition.maintenance;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The pages of a partition that lose rows, with the rows that they keep. Confined to one thread.
 */
public final class PageEdits {

  private final PartitionReader reader;
  private final PageEdit edit;
  private final Map<PageAddress, RowSet> kept = new HashMap<>();
  private long deletedRows;

  PageEdits(PartitionReader reader, PageEdit edit) {
    this.reader = reader;
    this.edit = edit;
  }

  /**
   * Finds all rows to delete in the frames below an offset.
   *
   * @param progress runs before each page, and may throw to cancel
   */
  public static PageEdits of(
      PartitionReader reader, PageEdit edit, long belowOffset, Runnable progress) {
    PageEdits edits = new PageEdits(reader, edit);
    for (PageAddress page : candidates(reader, edit, belowOffset)) {
      progress.run();
      edits.scan(page);
    }
    return edits;
  }

  public PartitionReader partition() {
    return reader;
  }

  public PageEdit edit() {
    return edit;
  }

  /** The pages of frames below an offset that may contain rows to delete. */
  static List<PageAddress> candidates(PartitionReader reader, PageEdit edit, long belowOffset) {
    return reader
        .candidates(edit.candidates(), edit.minTimeUnixNanos(), edit.maxTimeUnixNanos())
        .stream()
        .filter(page -> page.summary().maxLogOffset() < belowOffset)
        .toList();
  }

  /** Finds the rows to delete in a page. */
  void scan(PageAddress page) {
    RowSet rows;
    try (SearchBudget budget =
        SearchBudget.unlimited(ProcessBudget.MEMORY.chargingPart(), System::nanoTime)) {
      rows = edit.deleted(open(page), budget);
    }
    if (!rows.isEmpty()) {
      deletedRows += rows.count();
      rows.flip();
      kept.put(page, rows);
    }
  }

  private EncodedPage open(PageAddress page) {
    return reader.open(page, DecodeMeter.NONE);
  }

  /** The pages that lose rows. */
  Set<PageAddress> pages() {
    return kept.keySet();
  }

  public long deletedRows() {
    return deletedRows;
  }

  /** Passes each page that loses rows to a visitor, with those rows. */
  public void forEachDeleted(BiConsumer<PageReader, RowSet> visitor) {
    kept.forEach((page, rows) ->
        visitor.accept(
            open(page), RowSet.all(page.summary().rowCount()).where(row -> !rows.contains(row))));
  }

  /** Passes each page that loses some but not all rows to a visitor, in log order. */
  void forEachKept(BiConsumer<PageReader, RowSet> visitor) {
    kept.entrySet().stream()
        .filter(page -> !page.getValue().isEmpty())
        .sorted(
            Map.Entry.comparingByKey(
                Comparator.comparingLong((PageAddress page) -> page.summary().minLogOffset())
                    .thenComparingLong(PageAddress::offset)))
        .forEach(page -> visitor.accept(open(page.getKey()), page.getValue()));
  }

  /** Writes the kept rows to another partition. */
  void write(LivePartition target) {
    forEachKept((page, rows) -> edit.rewrite(page, rows, target.sink()));
  }
}
