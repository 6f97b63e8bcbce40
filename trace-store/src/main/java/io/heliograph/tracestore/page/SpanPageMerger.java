package io.heliograph.tracestore.page;

import io.heliograph.storage.budget.Charge;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.storage.sample.Sampler.Row;
import io.heliograph.tracestore.span.TraceId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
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

  /** The memory of a copied span besides its bytes. */
  private static final int SPAN_BYTES = 160;

  private final SpanPageBuilder builder = new SpanPageBuilder(PAGES);
  private final Map<TraceId, List<Row>> traces = new LinkedHashMap<>();

  /** Each added page has its own arrays of the same resources and scopes. */
  private final Map<ByteBuffer, byte[]> origins = new HashMap<>();

  private final Charge memory = new Charge("pages");
  private final int pageSpans;
  private final PageSink sink;
  private int spanCount;
  private long sizeBytes;
  private long originBytes;

  /**
   * @param pageSpans maximum spans per page, unless an added page has more
   */
  public SpanPageMerger(int pageSpans, PageSink sink) {
    this.pageSpans = pageSpans;
    this.sink = sink;
  }

  @Override
  public void add(PageReader columns, RowSet kept) {
    if (spanCount + kept.count() > pageSpans
        || Math.max(sizeBytes, originBytes) >= PAGE_BYTES_MAX) {
      flush();
    }
    IdentityHashMap<byte[], byte[]> ofPage = new IdentityHashMap<>();
    for (Row span :
        SpanSampler.copy(
            columns, kept.toArray(), origin -> ofPage.computeIfAbsent(origin, this::intern))) {
      traces.computeIfAbsent(SpanSampler.id(span), _ -> new ArrayList<>(1)).add(span);
      spanCount++;
      sizeBytes += span.item().length;
    }
    memory.set(sizeBytes + originBytes + (long) SPAN_BYTES * spanCount);
  }

  private byte[] intern(byte[] origin) {
    byte[] known = origins.putIfAbsent(ByteBuffer.wrap(origin), origin);
    originBytes += known == null ? origin.length : 0;
    return known == null ? origin : known;
  }

  @Override
  public void flush() {
    if (spanCount > 0) {
      traces.values().forEach(spans -> spans.sort(Comparator.comparingLong(Row::timeUnixNanos)));
      List<Row> rest =
          traces.values().stream()
              .sorted(Comparator.comparingLong(spans -> spans.getFirst().timeUnixNanos()))
              .flatMap(List::stream)
              .toList();
      while (!rest.isEmpty()) {
        rest = rest.subList(SpanSampler.build(rest, builder, builder::isFull), rest.size());
        builder.writeTo(sink);
      }
      origins.clear();
      traces.clear();
      spanCount = 0;
      sizeBytes = 0;
      originBytes = 0;
    }
  }

  @Override
  public void close() {
    builder.close();
    memory.close();
  }
}
