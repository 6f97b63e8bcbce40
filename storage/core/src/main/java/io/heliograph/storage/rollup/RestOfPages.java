package io.heliograph.storage.rollup;

import com.google.common.collect.Range;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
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
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Selects the pages and rows that a query did not get from rollups. Thread-safe once the scan has
 * begun.
 */
public final class RestOfPages implements PageSelector {

  /**
   * The rows of a partition that the query must scan.
   *
   * @param endOffset the offset from which all rows of the pages must be scanned
   * @param cuts the rows of earlier pages in these ranges
   * @param isFrozen whether the rollup is that of a thinned partition
   */
  private record Rest(long endOffset, List<TimeRange> cuts, boolean isFrozen) {

    /** For a partition without a rollup. */
    static final Rest ALL = new Rest(0, List.of(), false);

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

  private final Candidates wanted;
  private final TimeRange range;
  private final PageSelector candidates;

  /** By page file, which is all that a scanned page knows of its partition. */
  private final IdentityHashMap<ReadableFile, Rest> rests = new IdentityHashMap<>();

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

  /** Leaves out the rows of a partition's pages below an offset, except in some closed ranges. */
  void limit(PartitionReader partition, long endOffset, Collection<Range<Long>> cuts) {
    List<TimeRange> times =
        cuts.stream()
            .map(cut -> TimeRange.closed(cut.lowerEndpoint(), cut.upperEndpoint()))
            .toList();
    rests.put(partition.pageFile(), new Rest(endOffset, times, partition.isThinned()));
  }

  /** Whether slices have counted all rows of a partition. */
  boolean isCounted(PartitionReader partition) {
    return rest(partition.pageFile()).isEmpty();
  }

  /**
   * The rows of a partition's selected pages, at most. Of a partition that is being written, a
   * rollup lacks only the last few pages.
   */
  public long rowCount(PartitionReader partition) {
    return partition.isEvicted() || rest(partition.pageFile()).equals(Rest.ALL)
        ? partition.state().rows()
        : pages(partition).stream().mapToLong(page -> page.summary().rowCount()).sum();
  }

  private Rest rest(ReadableFile pageFile) {
    return rests.getOrDefault(pageFile, Rest.ALL);
  }

  @Override
  public List<PageAddress> pages(PartitionReader partition) {
    Rest rest = rest(partition.pageFile());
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
