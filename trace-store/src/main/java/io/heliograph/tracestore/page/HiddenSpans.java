package io.heliograph.tracestore.page;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.trace.SpanView;

/**
 * Replaces the spans outside a scope with placeholders, which have only their IDs, parent and
 * times.
 */
public final class HiddenSpans {
  /** The name and the service name of a placeholder. */
  public static final String NAME = "(outside your scope)";

  private static final byte[] RESOURCE =
      new WireWriter()
          .begin(OtlpTag.ResourceItems.RESOURCE)
          .begin(OtlpTag.Resource.ATTRIBUTES)
          .string(OtlpTag.KeyValue.KEY, ServiceScope.SERVICE_NAME)
          .begin(OtlpTag.KeyValue.VALUE)
          .string(OtlpTag.AnyValue.STRING_VALUE, NAME)
          .end()
          .end()
          .end()
          .toByteArray();
  private static final byte[] NO_SCOPE = {};

  private HiddenSpans() {}

  /** Returns a page that has only one trace, with its spans in the same order. */
  public static SpanPage replace(SpanPage page, TraceId traceId, RowSet visible, SpanParts parts) {
    try (SpanPageBuilder builder = new SpanPageBuilder(PageOptions.LIVE)) {
      SpanPageCopy copy = new SpanPageCopy(page, builder, parts);
      WireWriter out = new WireWriter();
      SpanView span = new SpanView();
      RowRange rows = page.rowsOf(traceId);
      for (int row = rows.from(); row < rows.to(); row++) {
        if (!copy.add(traceId, new RowRange(row, row + 1), visible)) {
          writePlaceholder(page, row, out);
          builder.add(span.wrap(out.array(), 0, out.size()), RESOURCE, NO_SCOPE, 0);
        }
      }
      builder.endTrace(traceId);
      builder.finish();
      return new SpanPage(builder.snapshot());
    }
  }

  private static void writePlaceholder(SpanPage page, int row, WireWriter out) {
    long start = page.starts().at(row);
    out.reset();
    out.bytes(OtlpTag.Span.SPAN_ID, new SpanId(page.spanId(row)).toBytes().unsafeArray());
    if (page.parentSpanId(row) != 0) {
      out.bytes(
          OtlpTag.Span.PARENT_SPAN_ID, new SpanId(page.parentSpanId(row)).toBytes().unsafeArray());
    }
    out.string(OtlpTag.Span.NAME, NAME);
    out.fixed64(OtlpTag.Span.START_TIME_UNIX_NANO, start);
    out.fixed64(OtlpTag.Span.END_TIME_UNIX_NANO, start + page.durations().at(row));
  }
}
