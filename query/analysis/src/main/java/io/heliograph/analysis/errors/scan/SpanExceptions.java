package io.heliograph.analysis.errors.scan;

import com.google.common.base.Suppliers;
import com.google.common.math.LongMath;
import io.heliograph.analysis.errors.fingerprint.Fingerprinter;
import io.heliograph.analysis.errors.fingerprint.GroupedException;
import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Reads exceptions from span events, and from the attributes of spans. Immutable. */
enum SpanExceptions implements ExceptionStore<SpanRows> {
  INSTANCE;

  /** Pages are selected by span start, so a scan begins this long before its range. */
  private static final long SPAN_NANOS_MAX = Duration.ofHours(1).toNanos();

  private static final Filter PAGES =
      new Filter.Or(
          ExceptionAttributes.KEYS.stream()
              .map(key -> Filter.exists(new Field.Attribute(Set.of(Level.ITEM, Level.EVENT), key)))
              .toList());

  @Override
  public <A extends Accumulator<SpanRows, A>> Scanned<A> scan(
      LocalShard shard, Call call, TimeRange range, Supplier<A> accumulators) {
    TimeRange starts =
        new TimeRange(
            LongMath.saturatedSubtract(range.startUnixNanos(), SPAN_NANOS_MAX),
            range.endUnixNanos());
    Aggregation<SpanRows, A> aggregation = new Aggregation<>(accumulators);
    SpanScan scan = new SpanScan(starts, PAGES, SpanScan.Extent.SPANS);
    ReadOutcome outcome = shard.traces().aggregate(call.tenant(), scan, call.budget(), aggregation);
    return new Scanned<>(aggregation.merged(), outcome.warnings());
  }

  @Override
  public SpanRows whole(ScannedPage scanned) {
    SpanPage page = new SpanPage(scanned.open());
    RowSet all = RowSet.all(page.rowCount());
    return new SpanRows(page, all, all, false, TimeRange.of(scanned.summary()));
  }

  @Override
  public List<ExceptionRow> read(SpanRows spans, Fingerprinter fingerprinter) {
    SpanPage page = spans.page();
    Rows rows = new Rows(page);
    ExceptionColumns eventColumns =
        new ExceptionColumns(page.attributes(Level.EVENT), fingerprinter);
    if (!eventColumns.isEmpty()) {
      int[] spanOfEvent = ValueRows.parentsOf(page.eventCounts());
      LongColumn offsets = eventOffsets(page);
      for (int event = 0; event < spanOfEvent.length; event++) {
        if (eventColumns.has(event) && spans.inRange().contains(spanOfEvent[event])) {
          rows.add(eventColumns, event, spanOfEvent[event], offsets.at(event));
        }
      }
    }
    ExceptionColumns spanColumns = new ExceptionColumns(page.attributes(Level.ITEM), fingerprinter);
    if (!spanColumns.isEmpty()) {
      for (int span : spans.inRange().where(spanColumns::has).toArray()) {
        rows.add(spanColumns, span, span, Long.MAX_VALUE);
      }
    }
    return rows.found;
  }

  private static LongColumn eventOffsets(SpanPage page) {
    List<Values> times =
        new SpanResolver(page).resolve(Field.intrinsic(SpanField.EVENT_TIME.label()));
    return ((Values.Longs) times.getFirst()).column();
  }

  /** The exceptions of one page. */
  private static final class Rows {
    final List<ExceptionRow> found = new ArrayList<>();
    private final SpanPage page;
    private final Supplier<ResourceColumns> resources;
    private final Supplier<int[]> traceOfSpan;

    Rows(SpanPage page) {
      this.page = page;
      resources = Suppliers.memoize(() -> new ResourceColumns(page.attributes(Level.RESOURCE)));
      traceOfSpan = Suppliers.memoize(() -> page.traces().firstValues(page.traces().count()));
    }

    /**
     * @param offsetNanos the exception's offset from the span's start; limited to the span's
     *     duration
     */
    void add(ExceptionColumns columns, int row, int span, long offsetNanos) {
      GroupedException exception = columns.at(row);
      long offset = Math.max(0, Math.min(offsetNanos, page.durations().at(span)));
      TraceId trace = page.traces().id(traceOfSpan.get()[span]);
      found.add(
          new ExceptionRow(
              resources.get().source(exception, (int) page.resources().at(span)),
              exception,
              LongMath.saturatedAdd(page.starts().at(span), offset),
              new ExceptionRow.Context(trace.high(), trace.low(), page.spanId(span), false),
              () -> columns.stackTrace(row)));
    }
  }
}
