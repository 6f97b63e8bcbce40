package io.heliograph.storage.rollup;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import java.util.List;

/**
 * The pages that a rollup was built from: a prefix of its partition's page file. Readers compare it
 * with the partition, so a deletion or a restored directory cannot produce stale results. For a
 * merged rollup, the offset and the fingerprint are of partitions; see {@link MergeGroup}.
 * Immutable.
 *
 * @param endOffset the covered pages begin below this offset of the page file
 * @param fingerprint the sum of the covered pages' hashes
 * @param revision identifies the rows of a closed partition that is covered whole; otherwise 0. It
 *     also matches the evicted copy, whose pages another server may have written
 */
public record Coverage(long endOffset, long fingerprint, long revision) {

  public static final Coverage NONE = new Coverage(0, 0, 0);

  /** The result of {@link #endOfPages} for a partition that is covered whole. */
  public static final long WHOLE = Long.MAX_VALUE;

  /** Adds the next page of the file. */
  public Coverage with(PageAddress page) {
    return new Coverage(page.offset() + 1, fingerprint + hash(page), 0);
  }

  /** Records that these are all pages of a closed partition. */
  Coverage whole(PartitionState closed) {
    return new Coverage(endOffset, fingerprint, revision(closed, closed.rows()));
  }

  /** The coverage of a frozen rollup once a deletion has removed some rows of its partition. */
  Coverage without(PartitionReader thinned, long deletedRows) {
    return new Coverage(
        endOffset, fingerprint, revision(thinned.state(), thinned.unthinnedRows() - deletedRows));
  }

  /** Whether the page at an offset is covered, provided that the partition still matches. */
  public boolean covers(long pageOffset) {
    return revision != 0 || pageOffset < endOffset;
  }

  /** The offset below which the pages of a partition that {@link #matches} are covered. */
  public long endOfPages() {
    return revision != 0 ? WHOLE : endOffset;
  }

  /** Whether the covered pages are still those of the partition. */
  boolean matches(PartitionPages partition) {
    try {
      return revision != 0
          ? isWhole(partition.partition())
          : isPrefixOf(partition.pages(Candidates.ALL));
    } catch (CorruptFileException e) {
      // The scan that replaces the rollup reports the corrupt index.
      return false;
    }
  }

  /** Whether the partition is closed and all its pages are covered. */
  public boolean isWhole(PartitionReader partition) {
    PartitionState state = partition.state();
    return state.isClosed() && revision == revision(state, partition.unthinnedRows());
  }

  /** Whether the rollup is unfinished, and its pages are the first of the given ones. */
  public boolean isPrefixOf(List<PageAddress> pages) {
    return revision == 0
        && fingerprint
            == pages.stream()
                .filter(page -> page.offset() < endOffset)
                .mapToLong(Coverage::hash)
                .sum();
  }

  /** Each deletion lowers the row count. Thinning keeps the rollups, and so the revision. */
  private static long revision(PartitionState state, long rows) {
    return hash(rows, state.endOffset(), state.frames().maxUnixNanos()) | 1;
  }

  /** Identifies the rollup of a closed partition, also after its thinning or a deletion. */
  static long hash(PartitionReader member, long generation) {
    return hash(
        member.id().startOffset(),
        revision(member.state(), member.state().rows()),
        member.unthinnedRows(),
        member.editOffset(),
        member.isThinned() ? 0 : generation);
  }

  static long hash(PageAddress page) {
    PageSummary rows = page.summary();
    return hash(
        page.offset(),
        page.length(),
        rows.rowCount(),
        rows.minTimeUnixNanos(),
        rows.maxTimeUnixNanos(),
        rows.minLogOffset());
  }

  private static long hash(long... values) {
    long hash = 1;
    for (long value : values) {
      hash = ByteHash.hash(value, hash);
    }
    return hash;
  }
}
