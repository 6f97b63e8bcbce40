package io.heliograph.tracestore.live;

import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.tracestore.page.SpanPageBuilder;
import io.heliograph.wire.Prefetcher;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Builds pages from live traces. It splits the spans that it is given of one trace only if they
 * exceed a page's span, byte or memory limit. Confined to one lane.
 */
public final class PageFlusher implements AutoCloseable {

  /** Size of encoded spans at which a page is full, regardless of their number. */
  private static final long PAGE_BYTES_MAX = 8L << 20;

  private static final int PREFETCHED_SPANS = 32;

  private final Prefetcher prefetcher = new Prefetcher();
  private final SpanPageBuilder page = new SpanPageBuilder(PageOptions.LIVE);
  private final SpanReader spans = new SpanReader();
  private final int pageSpans;
  private long pageBytes;

  /** The spans of the previous page of the current cut; 0 before the first. */
  private int previousSpans;

  /**
   * @param pageSpans maximum spans per page
   */
  public PageFlusher(int pageSpans) {
    this.pageSpans = pageSpans;
  }

  int pageSpans() {
    return pageSpans;
  }

  /**
   * Writes the chosen traces.
   *
   * @param mayKeepRest whether traces that would not fill a further page are removed from {@code
   *     chosen} instead. Much of a page's cost on disk and in queries is independent of its size
   */
  void cut(
      LiveTable.View table, LiveTraces traces, BitSet chosen, boolean mayKeepRest, PageSink sink) {
    reset();
    int[] rows = traces.rowsByTrace(chosen, table);
    int traceBegin = 0;
    while (traceBegin < rows.length) {
      int traceEnd = traceEnd(traces, rows, traceBegin);
      if (page.rowCount() + (traceEnd - traceBegin) > pageSpans) {
        flush(sink);
      }
      if (mayKeepRest && page.rowCount() == 0 && rows.length - traceBegin < previousSpans) {
        Arrays.stream(rows, traceBegin, rows.length).map(traces::traceOf).forEach(chosen::clear);
        return;
      }
      flushTrace(table, rows, traceBegin, traceEnd, sink);
      traceBegin = traceEnd;
    }
    flush(sink);
  }

  /**
   * Writes groups of rows to separate pages. The pages of a group have about the same size.
   *
   * @param groups in each, the rows of a trace are consecutive and sorted by start
   */
  void cutGroups(LiveTable.View table, LiveTraces traces, List<int[]> groups, PageSink sink) {
    reset();
    for (int[] rows : groups) {
      int evenSpans = Math.ceilDiv(rows.length, Math.ceilDiv(rows.length, pageSpans));
      int traceBegin = 0;
      while (traceBegin < rows.length) {
        int traceEnd = traceEnd(traces, rows, traceBegin);
        if (page.rowCount() >= evenSpans || page.rowCount() + (traceEnd - traceBegin) > pageSpans) {
          flush(sink);
        }
        flushTrace(table, rows, traceBegin, traceEnd, sink);
        traceBegin = traceEnd;
      }
      flush(sink);
    }
  }

  private void reset() {
    page.clear();
    pageBytes = 0;
    previousSpans = 0;
  }

  private static int traceEnd(LiveTraces traces, int[] rows, int traceBegin) {
    int end = traceBegin + 1;
    while (end < rows.length && traces.traceOf(rows[end]) == traces.traceOf(rows[traceBegin])) {
      end++;
    }
    return end;
  }

  private void flushTrace(
      LiveTable.View table, int[] rows, int traceBegin, int traceEnd, PageSink sink) {

    for (int i = traceBegin; i < traceEnd; i++) {
      if (i % PREFETCHED_SPANS == 0) {
        for (int next = i; next < Math.min(rows.length, i + PREFETCHED_SPANS); next++) {
          table.prefetch(rows[next], prefetcher);
        }
      }
      table.addTo(page, rows[i], spans);
      pageBytes += table.length(rows[i]);
      boolean isFull = page.rowCount() >= pageSpans || pageBytes >= PAGE_BYTES_MAX || page.isFull();
      if (isFull || i + 1 == traceEnd) {
        page.endTrace(table.traceId(rows[i]));
      }
      if (isFull) {
        flush(sink);
      }
    }
  }

  private void flush(PageSink sink) {
    if (page.rowCount() > 0) {
      previousSpans = page.rowCount();
      page.finish();
      page.writeTo(sink);
      pageBytes = 0;
    }
  }

  @Override
  public void close() {
    page.close();
  }
}
