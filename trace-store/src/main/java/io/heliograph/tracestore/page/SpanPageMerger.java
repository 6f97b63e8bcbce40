package io.heliograph.tracestore.page;

import com.google.common.collect.Sets;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.storage.sample.Sampler.Row;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Packs some spans of many pages into full pages, without loss. The fragments of a trace that meet
 * in a page become one. Confined to one thread.
 */
public final class SpanPageMerger implements PageMerger {

  /** The spans are stored for long, and written in the background. */
  private static final PageOptions PAGES = new PageOptions(3);

  /** The size of encoded spans at which a page is full, regardless of their number. */
  private static final long PAGE_BYTES_MAX = 8L << 20;

  private final SpanPageBuilder builder = new SpanPageBuilder(PAGES);
  private final Map<TraceId, List<Row>> traces = new LinkedHashMap<>();
  private final Set<byte[]> origins = Sets.newIdentityHashSet();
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
    for (Row span : SpanSampler.INSTANCE.copy(columns, kept.toArray())) {
      traces.computeIfAbsent(SpanSampler.id(span), _ -> new ArrayList<>()).add(span);
      spanCount++;
      sizeBytes += span.item().length;
      for (byte[] origin : List.of(span.resource(), span.scope())) {
        originBytes += origins.add(origin) ? origin.length : 0;
      }
    }
  }

  @Override
  public void flush() {
    if (spanCount > 0) {
      traces.values().forEach(spans -> spans.sort(Comparator.comparingLong(Row::timeUnixNanos)));
      List<Row> rest = traces.values().stream().flatMap(List::stream).toList();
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
  }
}
