package io.heliograph.tracestore.page;

import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.trace.SpanView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Packs some spans of many pages into full pages, without loss. The fragments of a trace that meet
 * in a page become one. Confined to one thread.
 */
public final class SpanPageMerger implements PageMerger {

  /** The spans are stored for long, and written in the background. */
  private static final PageOptions PAGES = new PageOptions(3);

  /** The size of encoded spans at which a page is full, regardless of their number. */
  private static final long PAGE_BYTES_MAX = 8L << 20;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Span(
      long startUnixNanos, byte[] encoded, byte[] resource, byte[] scope, long logOffset) {}

  private final SpanPageBuilder builder = new SpanPageBuilder(PAGES);
  private final Map<TraceId, List<Span>> traces = new LinkedHashMap<>();
  private final WireWriter encoded = new WireWriter();
  private final WireCursor cursor = new WireCursor();
  private final SpanView view = new SpanView();
  private final int pageSpans;
  private final PageSink sink;
  private int spanCount;
  private long sizeBytes;

  /**
   * @param pageSpans maximum spans per page, unless an added page has more
   */
  public SpanPageMerger(int pageSpans, PageSink sink) {
    this.pageSpans = pageSpans;
    this.sink = sink;
  }

  @Override
  public void add(PageReader columns, RowSet kept) {
    if (spanCount + kept.count() > pageSpans || sizeBytes >= PAGE_BYTES_MAX) {
      flush();
    }
    SpanPage page = new SpanPage(columns);
    SpanEncoder encoder = new SpanEncoder(page, encoded, SpanParts.ALL);
    OriginEncoder origins = page.origins();
    int trace = 0;
    for (int row : kept.toArray()) {
      while (page.traces().rows(trace).to() <= row) {
        trace++;
      }
      TraceId id = page.traces().id(trace);
      encoded.reset();
      encoder.write(id.toBytes().unsafeArray(), row, OtlpTag.ScopeItems.ITEMS);
      traces
          .computeIfAbsent(id, _ -> new ArrayList<>())
          .add(
              new Span(
                  page.starts().at(row),
                  encoded.toByteArray(),
                  origins.resource((int) page.resources().at(row)),
                  origins.scope((int) page.scopes().at(row)),
                  page.logOffsets().at(row)));
      spanCount++;
      sizeBytes += encoded.size();
    }
  }

  @Override
  public void flush() {
    if (spanCount > 0) {
      traces.forEach(this::addTrace);
      builder.finish();
      sink.page(
          builder.encode(),
          builder.snapshot(),
          builder.terms(),
          builder.summary(),
          builder.tally());
      builder.clear();
      traces.clear();
      spanCount = 0;
      sizeBytes = 0;
    }
  }

  private void addTrace(TraceId id, List<Span> spans) {
    spans.sort(Comparator.comparingLong(Span::startUnixNanos));
    for (Span span : spans) {
      boolean isSpan = cursor.reset(span.encoded(), 0, span.encoded().length).nextField();
      assert isSpan : "an encoded span has a tag";
      builder.add(
          view.wrap(cursor.array(), cursor.offset(), cursor.length()),
          span.resource(),
          span.scope(),
          span.logOffset());
    }
    builder.endTrace(id);
  }

  @Override
  public void close() {
    builder.close();
  }
}
