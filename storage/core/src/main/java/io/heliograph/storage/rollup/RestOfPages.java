package io.heliograph.storage.rollup;

import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.CandidatePages;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageSelector;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.summary.TermProbe;
import io.heliograph.storage.view.LiveSource;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Selects the pages and rows that a query did not get from rollups. Thread-safe once the scan has
 * begun.
 */
public final class RestOfPages implements PageSelector {

  private final Candidates wanted;
  private final TimeRange range;
  private final PageSelector candidates;

  /** By page file, which is all that a scanned page knows of its partition. */
  private final IdentityHashMap<ReadableFile, RollupPlan.Rest> rests = new IdentityHashMap<>();

  /**
   * @param candidates the pages that the query would read without rollups
   */
  public RestOfPages(Candidates candidates, TimeRange range) {
    this.wanted = candidates;
    this.range = range;
    this.candidates = new CandidatePages(new TermProbe(candidates), range);
  }

  /** The same rows, restricted to the pages that are also among other candidates. */
  @Override
  public RestOfPages among(Candidates other) {
    RestOfPages fewer = new RestOfPages(Candidates.allOf(List.of(wanted, other)), range);
    fewer.rests.putAll(rests);
    return fewer;
  }

  /** Leaves out the rows of the slices that the query has counted by a plan. */
  public void limit(PartitionReader partition, RollupPlan<?, ?> plan) {
    rests.put(partition.pageFile(), plan.rest());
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
  public boolean missesThinnedRows(PartitionReader thinned) {
    return !rest(thinned.pageFile()).isEmpty() && candidates.missesThinnedRows(thinned);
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

  /** Whether a page was counted from the frozen rollup of a thinned partition. */
  public boolean isFrozen(ScannedPage page) {
    return page.key() instanceof PageKey.Written(ReadableFile file, _) && rest(file).isFrozen();
  }

  /** Whether a rollup covers a page. */
  public boolean isCovered(ScannedPage page) {
    return page.key() instanceof PageKey.Written(ReadableFile file, long offset)
        && offset < rest(file).endOffset();
  }

  /** Whether a slice has counted a row of a page, provided that it is in the query's range. */
  public boolean isInSlice(ScannedPage page, long unixNanos) {
    return page.key() instanceof PageKey.Written(ReadableFile file, long offset)
        && offset < rest(file).endOffset()
        && !rest(file).isCut(unixNanos);
  }

  /** Whether the query got anything from a rollup. */
  public boolean hasRollups() {
    return !rests.isEmpty();
  }

  /** The rows of a selected page that no slice has counted. */
  public RowSet rows(ScannedPage page, LongColumn times) {
    RowSet all = RowSet.all(times.count());
    if (!(page.key() instanceof PageKey.Written(ReadableFile file, long offset))
        || offset >= rest(file).endOffset()) {
      return all;
    }
    RowSet rows = RowSet.none(times.count());
    for (TimeRange cut : rest(file).cutsIn(page.summary())) {
      rows.or(times.between(cut.startUnixNanos(), cut.lastUnixNanos()));
    }
    return rows;
  }
}
