package io.heliograph.tracestore.search;

import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.aggregate.PageInput;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.outline.LocalTraces;
import io.heliograph.tracestore.outline.TenantOutlines;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Presents the spans of a scan to an aggregation, page by page, so that each is counted once.
 *
 * <p>An aggregation over single spans gets each stored page as it is. One that needs whole traces,
 * for example for a condition on a span's parent, is harder to serve: a trace can have spans in
 * several pages, which different threads read. A trace that lies in one page is emitted in place.
 * {@link LocalTraces} identifies them without an index lookup, if the scan is large enough for that
 * to pay. The first thread that finds one of the other traces copies all its spans into a temporary
 * page, and {@link SplitTraces} makes the other threads skip it.
 *
 * <p>Example: page 1 has all 5 spans of trace A and 3 spans of trace B, and page 2 has B's other 2.
 * A scan of spans emits the two pages with 8 and 2 spans. A scan of traces emits page 1 with only
 * A's 5 spans, and a temporary page with B's 5. It emits nothing for page 2.
 *
 * <p>Thread-safe.
 */
public final class SpanScanner implements PageInput<SpanRows> {

  private final TraceReads reads;
  private final SpanScan scan;
  private final MatchedRows rows;
  private final Optional<RequiredSpans> required;
  private final LocalTraces local;

  private final SplitTraces seen;

  /**
   * Creates a scanner for a filter that matches every span that is counted.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  SpanScanner(TraceReads reads, SpanScan scan) {
    this(
        reads,
        scan,
        new MatchedRows(reads, scan.filter(), scan.range()),
        Optional.empty(),
        LocalTraces.UNKNOWN,
        true);
  }

  private SpanScanner(
      TraceReads reads,
      SpanScan scan,
      MatchedRows rows,
      Optional<RequiredSpans> required,
      LocalTraces local,
      boolean isOwnSpansOnly) {
    this.reads = reads;
    this.scan = scan;
    this.rows = rows;
    this.required = required;
    this.local = local;
    this.seen = new SplitTraces(isOwnSpansOnly);
  }

  /**
   * Adds each span once to an accumulator of the aggregation. An accumulator must not retain whole
   * traces after it returns.
   *
   * @param outlines the outlines of the snapshot's tenant
   * @throws IllegalArgumentException if the filter is malformed
   */
  public static ReadOutcome aggregate(
      TraceReads reads,
      SpanScan scan,
      Supplier<TenantOutlines> outlines,
      Aggregation<SpanRows, ?> aggregation) {
    MatchedRows rows = new MatchedRows(reads, scan.filter(), scan.range());
    reads.run(() -> {
      Plan plan =
          plan(reads, scan, rows, Optional.empty(), rows.scan(ScanOrder.OLDEST_FIRST), outlines);
      aggregation.run(reads.snapshot(), plan.pages, plan.scanner);
    });
    return reads.outcome();
  }

  /** The pages of a scan, and the scanner that reads them. */
  record Plan(PageScan pages, SpanScanner scanner) {}

  /**
   * Prepares a scan, and keeps the order of its pages.
   *
   * @param required if present, only whole traces that also have one of these spans are emitted
   */
  static Plan plan(
      TraceReads reads,
      SpanScan scan,
      MatchedRows rows,
      Optional<RequiredSpans> required,
      PageScan pages,
      Supplier<TenantOutlines> outlines) {
    if (scan.extent() == SpanScan.Extent.SPANS || !LocalTraces.canBeKnown(reads)) {
      return new Plan(
          pages, new SpanScanner(reads, scan, rows, required, LocalTraces.UNKNOWN, false));
    }
    List<ScannedPage> listed = pages.rest();
    LocalTraces local = LocalTraces.of(reads, listed, outlines);
    return new Plan(
        pages.again(listed), new SpanScanner(reads, scan, rows, required, local, false));
  }

  /** The pages that can have a match. */
  PageScan pages() {
    return rows.scan(ScanOrder.OLDEST_FIRST);
  }

  /**
   * Always false for a scan of whole traces. Such a scan drops duplicate spans, so the row count in
   * a page's metadata would be too high for it. Metadata also lacks the weights that spans inherit.
   */
  @Override
  public boolean isWhole(ScannedPage page) {
    return scan.extent() == SpanScan.Extent.SPANS
        && scan.range().covers(page.summary())
        && rows.hasArrived(page)
        && !reads.roots().mayApply(TimeRange.of(page.summary()));
  }

  @Override
  public void read(ScannedPage scanned, Consumer<SpanRows> sink) {
    switch (scan.extent()) {
      case SPANS -> emitSpans(scanned, sink);
      case TRACES -> rows.evaluate(scanned).ifPresent(matched -> emitTraces(matched, sink));
    }
  }

  private void emitSpans(ScannedPage scanned, Consumer<SpanRows> sink) {
    if (!rows.mayMatch(scanned)) {
      return;
    }
    SpanPage page = reads.roots().open(scanned);
    RowSet visible = rows.visible(scanned, page);
    RowSet inRange = visible;
    PageSummary summary = scanned.summary();
    if (!scan.range().covers(summary)) {
      inRange = visible.copy();
      scan.range().retain(inRange, page.starts());
    }
    if (!inRange.isEmpty()) {
      page.assumeSummary(summary);
      sink.accept(new SpanRows(page, visible, inRange, false, TimeRange.of(summary)));
    }
  }

  private void emitTraces(MatchedRows.MatchedPage matched, Consumer<SpanRows> sink) {
    new WholeTraces(reads, rows, scan.parts()).show(matched, required, local, seen, sink);
  }
}
