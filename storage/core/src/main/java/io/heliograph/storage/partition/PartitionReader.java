package io.heliograph.storage.partition;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.budget.ThinnedRange;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.EncodedPage;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.partition.format.Thinned;
import io.heliograph.storage.summary.TermProbe;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads the pages of a partition as of one commit. Reference-counted: each user retains and
 * releases it, and the last release closes its files. Thread-safe.
 */
public final class PartitionReader {

  private final Path directory;
  private final PartitionId id;
  private final PartitionState state;
  private final ReadableFile pages;
  private final PartitionIndex index;
  private final RefCount leases;
  private final ThinnedParts thinned;

  /**
   * @param onLastRelease runs after the last release, to close files and do any other cleanup
   */
  PartitionReader(
      Path directory,
      PartitionId id,
      PartitionState state,
      ReadableFile pages,
      PartitionIndex index,
      ThinnedParts thinned,
      Runnable onLastRelease) {
    this.directory = directory;
    this.id = id;
    this.state = state;
    this.pages = pages;
    this.index = index;
    this.thinned = thinned;
    this.leases = new RefCount(onLastRelease);
  }

  public Path directory() {
    return directory;
  }

  public PartitionId id() {
    return id;
  }

  /** The partition's state at this commit. */
  public PartitionState state() {
    return state;
  }

  /** Bytes of the page file, the index and any frozen rollups, as of the commit. */
  public long sizeBytes() {
    return state.pageFileLength() + index.sizeBytes() + thinned.localBytes();
  }

  /** Whether retention rules have removed rows. */
  public boolean isThinned() {
    return thinned.removedRows() > 0;
  }

  /** The number of rows, including those that retention rules have removed. */
  public long unthinnedRows() {
    return state.rows() + thinned.removedRows();
  }

  /** See {@link Thinned#editOffset}. */
  public long editOffset() {
    return thinned.editOffset();
  }

  /** The part of a range, with inclusive bounds, in which retention rules have removed rows. */
  public Optional<ThinnedRange> thinnedIn(long minTime, long maxTime) {
    return thinned.range().flatMap(range -> range.within(minTime, maxTime));
  }

  /** The names of the rollups that were stored with the partition when it was thinned. */
  public List<String> frozenNames() {
    return (isEvicted() ? ThinnedParts.of(evictedIndex().packedManifest()) : thinned).localNames();
  }

  /** Opens one of {@link #frozenNames}. The caller must close it. */
  public ReadableFile openFrozen(String name) throws IOException {
    String file = Thinned.ROLLUPS + "/" + name;
    if (!isEvicted()) {
      return ReadableFile.openGrowing(directory.resolve(file));
    }
    EvictedIndex evicted = evictedIndex();
    return evicted.converted(requireNonNull(evicted.files(Thinned.ROLLUPS + "/").get(name), file));
  }

  /** Keeps the reader usable until {@link #release()}; the caller must already hold a reference. */
  public void retain() {
    leases.retain();
  }

  /** Retains the reader without holding a reference; returns false if it is already closed. */
  public boolean tryRetain() {
    return leases.tryRetain();
  }

  public void release() {
    leases.release();
  }

  /** Whether its pages are in an object store, so that reading may wait for the network. */
  public boolean isEvicted() {
    return index instanceof EvictedIndex;
  }

  /** Whether any page can contain a match; true if in doubt. Makes no object store request. */
  public boolean canMatch(TermProbe probe) {
    return index.canMatch(probe);
  }

  /**
   * The committed pages that can contain a match and have event times in [min, max], both
   * inclusive, in no particular order.
   */
  public List<PageAddress> candidates(Candidates candidates, long minTime, long maxTime) {
    return index.candidates(candidates, minTime, maxTime);
  }

  /**
   * Sums the tallies of the committed pages that {@code isWhole} accepts.
   *
   * @param tallies receives tallies, each the sum of many pages
   * @return the other pages with event times in [min, max], and those without a tally, in no
   *     particular order
   */
  public List<PageAddress> tally(
      long minTime, long maxTime, Predicate<PageSummary> isWhole, Consumer<RowCounts> tallies) {
    return index.tally(minTime, maxTime, isWhole, tallies);
  }

  /**
   * A thread-safe look-up of the tallies of single committed pages, for the duration of one scan.
   * It gives {@link RowCounts#NONE} for a page without a tally, and for all pages once evicted.
   */
  public Function<PageAddress, RowCounts> pageTallies() {
    return index instanceof LocalIndex local ? local.pageTallies() : _ -> RowCounts.NONE;
  }

  /** All committed pages, in no particular order. */
  public List<PageAddress> pages() {
    return candidates(Candidates.ALL, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /** The index of an evicted partition. */
  public EvictedIndex evictedIndex() {
    return (EvictedIndex) index;
  }

  /** The index of a partition that is not evicted. The caller must close it. */
  LocalIndex.Lease index() {
    return ((LocalIndex) index).lease();
  }

  /** The page file. All readers of it share this object, and its pages never change. */
  public ReadableFile pageFile() {
    return pages;
  }

  /** The bytes of a page. */
  ByteBuffer bytes(PageAddress page) {
    byte[] bytes = new byte[page.length()];
    pages.read(page.offset() + PageFileLayout.FRAME_HEADER_LENGTH, bytes, 0, bytes.length);
    return ByteBuffer.wrap(bytes);
  }

  /** Reads a page and discards the bytes, to warm the cache. */
  public void fetch(PageAddress page) throws IOException {
    long offset = page.offset() + PageFileLayout.FRAME_HEADER_LENGTH;
    var _ = FileChunks.read(new FilePart(pages, offset, page.length()), (chunk, length) -> {});
  }

  /** Opens a page of the page file, committed or not. */
  public EncodedPage open(PageAddress page, DecodeMeter meter) {
    return open(page, meter, ColumnCache.NONE);
  }

  /** Opens a page through a column cache. */
  public EncodedPage open(PageAddress page, DecodeMeter meter, ColumnCache cache) {
    long offset = page.offset() + PageFileLayout.FRAME_HEADER_LENGTH;
    return EncodedPage.open(pages, offset, page.length(), meter, cache);
  }
}
