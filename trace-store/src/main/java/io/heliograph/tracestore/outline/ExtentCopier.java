package io.heliograph.tracestore.outline;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.PageSelector;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import io.heliograph.tracestore.copy.CopiedExtents;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Describes a store's traces to a shard that is another home of some of them. The destination keeps
 * a log offset, which is the same on all replicas, so each span is described about once. Confined
 * to the reading thread, except for {@link #extents}.
 */
public final class ExtentCopier {

  /** Spans that are read for one response. Bounds its size and the work lost at a timeout. */
  private static final long ROWS_PER_RESPONSE = 1 << 20;

  /** Evicted partitions are downloaded only up to this total size. */
  private static final long EVICTED_BYTES_MAX = 16L << 20;

  private final long fromOffset;
  private final Predicate<TraceId> isShared;

  private ExtentCopier(long fromOffset, Predicate<TraceId> isShared) {
    this.fromOffset = fromOffset;
    this.isShared = isShared;
  }

  /**
   * Returns the extents of the next spans from a log offset on.
   *
   * @param shard the number of this shard
   * @param isShared whether the destination is a home of a trace; called concurrently
   * @throws SearchBudgetExceededException if more than {@code rowsMax} spans remain, or some of
   *     them cannot be read. The destination then looks up its traces one batch at a time
   */
  public static CopiedExtents copy(
      TraceReads reads, int shard, long fromOffset, long rowsMax, Predicate<TraceId> isShared) {
    SearchSnapshot snapshot = reads.snapshot();
    PagesFrom selector = new PagesFrom(fromOffset);
    require(
        selector.evictedBytes(snapshot) <= EVICTED_BYTES_MAX,
        "too many spans are evicted to the object store");
    PageScan scan = snapshot.scan(selector, TimeRange.ALL, ScanOrder.OLDEST_FIRST, reads.budget());
    List<ScannedPage> pages = scan.rest();
    require(
        pages.stream().mapToLong(page -> page.summary().rowCount()).sum() <= rowsMax,
        "too many spans");
    pages.sort(Comparator.comparingLong(page -> page.summary().minLogOffset()));
    int count = countForResponse(pages, fromOffset);

    List<long[]> extents = new ArrayList<>();
    ExtentCopier copier = new ExtentCopier(fromOffset, isShared);
    reads.evaluateAll(scan.again(pages.subList(0, count)), copier::extents, extents::add);
    // The destination never requests these spans again, so it must get all of them or none.
    snapshot.ignoreGaps();
    require(snapshot.missing().isEmpty(), "some spans are unreadable");
    long end = snapshot.applied().end(0);
    long next =
        count < pages.size() ? Math.min(end, pages.get(count).summary().minLogOffset()) : end;
    return new CopiedExtents(shard, extents, Math.max(fromOffset, next), next < end);
  }

  private static void require(boolean condition, String reason) {
    if (!condition) {
      throw new SearchBudgetExceededException(
          Warning.other("cannot list the traces of a shard's spans: " + reason));
    }
  }

  /** Includes all pages that begin at or before the offset, so that the destination advances. */
  private static int countForResponse(List<ScannedPage> pages, long fromOffset) {
    int count = 0;
    for (long rows = 0; count < pages.size(); count++) {
      PageSummary page = pages.get(count).summary();
      if (rows >= ROWS_PER_RESPONSE && page.minLogOffset() > fromOffset) {
        break;
      }
      rows += page.rowCount();
    }
    return count;
  }

  private Optional<long[]> extents(ScannedPage scanned) {
    SpanPage page = new SpanPage(scanned.open());
    RowSet unseen = RowSet.all(page.rowCount());
    if (scanned.summary().minLogOffset() < fromOffset) {
      unseen = page.logOffsets().between(fromOffset, Long.MAX_VALUE);
    }
    LongStream.Builder extents = LongStream.builder();
    TraceRows traces = page.traces();
    for (int trace = 0; trace < traces.count(); trace++) {
      TraceId id = traces.id(trace);
      Envelope times =
          isShared.test(id) ? Envelope.of(page, traces.rows(trace), unseen) : Envelope.NONE;
      if (!times.equals(Envelope.NONE)) {
        extents.add(id.high()).add(id.low()).add(times.startUnixNanos()).add(times.endUnixNanos());
      }
    }
    return Optional.of(extents.build().toArray()).filter(all -> all.length > 0);
  }

  /** Selects the pages with a span at or above a log offset. */
  private record PagesFrom(long offset) implements PageSelector {

    long evictedBytes(SearchSnapshot snapshot) {
      return snapshot.partitions().stream()
          .filter(partition -> partition.isEvicted() && canChoose(partition))
          .mapToLong(PartitionReader::sizeBytes)
          .sum();
    }

    @Override
    public boolean canChoose(PartitionReader partition) {
      PartitionState state = partition.state();
      return !state.isClosed() || state.endOffset() > offset;
    }

    @Override
    public List<PageAddress> pages(PartitionReader partition) {
      return canChoose(partition)
          ? partition.candidates(Candidates.ALL, Long.MIN_VALUE, Long.MAX_VALUE).stream()
              .filter(page -> page.summary().maxLogOffset() >= offset)
              .toList()
          : List.of();
    }

    @Override
    public boolean choose(PartitionReader partition, UncommittedPage page) {
      return page.summary().maxLogOffset() >= offset;
    }

    @Override
    public boolean choose(LiveSource rows) {
      return rows.summary().maxLogOffset() >= offset;
    }
  }
}
