package io.heliograph.tracestore.rollup;

import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageSelector;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Selects the pages and rows that a query did not get from rollups. Thread-safe once the scan has
 * begun.
 */
final class RestOfPages implements PageSelector {

  private final PageSelector candidates;

  /** By page file, which is all that a scanned page knows of its partition. */
  private final IdentityHashMap<ReadableFile, RollupPlan.Rest> rests = new IdentityHashMap<>();

  /**
   * @param candidates the pages that the query would read without rollups
   */
  RestOfPages(PageSelector candidates) {
    this.candidates = candidates;
  }

  void limit(PartitionReader partition, RollupPlan.Rest rest) {
    rests.put(partition.pageFile(), rest);
  }

  private RollupPlan.Rest rest(ReadableFile pageFile) {
    return rests.getOrDefault(pageFile, RollupPlan.Rest.ALL);
  }

  @Override
  public List<PageAddress> pages(PartitionReader partition) {
    RollupPlan.Rest rest = rest(partition.pageFile());
    return rest.isEmpty()
        ? List.of()
        : candidates.pages(partition).stream().filter(rest::needs).toList();
  }

  @Override
  public boolean canChoose(PartitionReader evicted) {
    return !rest(evicted.pageFile()).isEmpty() && candidates.canChoose(evicted);
  }

  @Override
  public boolean isLookUp() {
    return candidates.isLookUp();
  }

  @Override
  public boolean choose(PartitionReader partition, UncommittedPage page) {
    return rest(partition.pageFile()).needs(page.address()) && candidates.choose(partition, page);
  }

  @Override
  public boolean choose(LiveSource rows) {
    return candidates.choose(rows);
  }

  /** Whether a rollup covers a page. */
  boolean isCovered(ScannedPage page) {
    return page.key() instanceof PageKey.Written(ReadableFile file, long offset)
        && offset < rest(file).endOffset();
  }

  /** Whether a slice has counted a span of a page, provided that it is in the query's range. */
  boolean isInSlice(ScannedPage page, long startUnixNanos) {
    return page.key() instanceof PageKey.Written(ReadableFile file, long offset)
        && offset < rest(file).endOffset()
        && !rest(file).isCut(startUnixNanos);
  }

  /** Whether the query got anything from a rollup. */
  boolean hasRollups() {
    return !rests.isEmpty();
  }

  /** The rows of a selected page that no slice has counted. */
  RowSet rows(ScannedPage page, LongColumn starts) {
    RowSet all = RowSet.all(starts.count());
    if (!(page.key() instanceof PageKey.Written(ReadableFile file, long offset))
        || offset >= rest(file).endOffset()) {
      return all;
    }
    RowSet rows = RowSet.none(starts.count());
    for (TimeRange cut : rest(file).cutsIn(page.summary())) {
      rows.or(starts.between(cut.startUnixNanos(), cut.lastUnixNanos()));
    }
    return rows;
  }
}
