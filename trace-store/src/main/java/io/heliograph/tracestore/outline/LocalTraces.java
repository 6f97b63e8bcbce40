package io.heliograph.tracestore.outline;

import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.TraceReads;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * The traces that are known to have all their spans in one page, so that a scan of whole traces
 * need not look them up in the index. Thread-safe.
 */
public final class LocalTraces {

  public static final LocalTraces UNKNOWN = new LocalTraces(Map.of());

  /** Building outlines for this many rows costs less than looking up the traces of one row. */
  private static final int ROWS_PER_SCANNED_ROW_MAX = 16;

  /** Fraction of the budget for outlines. Finished outlines are cached for the next query. */
  private static final double SHARE = 0.4;

  private final Map<PageKey, PageOutline> outlines;

  private LocalTraces(Map<PageKey, PageOutline> outlines) {
    this.outlines = outlines;
  }

  /**
   * Returns false for a sample, and if building the outlines would require downloading evicted
   * pages.
   */
  public static boolean canBeKnown(TraceReads reads) {
    return !reads.snapshot().isSample()
        && reads.snapshot().partitions().stream().noneMatch(PartitionReader::isEvicted);
  }

  /**
   * Uses the outlines of all pages if a scan covers enough of them. Requires {@link #canBeKnown}.
   *
   * @param scanned the pages of the scan
   */
  public static LocalTraces of(
      TraceReads reads, List<ScannedPage> scanned, Supplier<TenantOutlines> cache) {
    long rows = scanned.stream().mapToLong(page -> page.summary().rowCount()).sum();
    if (rows * ROWS_PER_SCANNED_ROW_MAX <= reads.snapshot().storageTotals().rows()) {
      return UNKNOWN;
    }
    return reads
        .attempt(
            SHARE,
            () ->
                new LocalTraces(
                    cache.get().of(reads, TimeRange.ALL, rows * ROWS_PER_SCANNED_ROW_MAX)))
        .orElse(UNKNOWN);
  }

  /** Returns a test of whether a trace, given by its number in the page, is local. */
  public IntPredicate in(ScannedPage page) {
    PageOutline outline = outlines.get(page.key());
    return trace -> outline != null && !outline.isSplit(trace);
  }

  /**
   * Whether a page is known to have no duplicate spans. Only the first scan of a page reads its
   * span IDs for that.
   */
  public boolean lacksDuplicates(ScannedPage scanned, SpanPage page) {
    PageOutline outline = outlines.get(scanned.key());
    boolean isDistinct = outline != null && outline.hasDistinctSpanIds(page);
    if (isDistinct) {
      page.assumeDistinctSpanIds();
    }
    return isDistinct;
  }
}
