package io.heliograph.analysis.errors.scan;

import com.google.common.base.Suppliers;
import com.google.common.math.LongMath;
import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.search.RunningSpans;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads exceptions from span events, and from the attributes of spans. Immutable. */
enum SpanExceptions implements ExceptionStore {
  INSTANCE;

  /** Rust's {@code tracing} gives each event a level. See also {@link LogExceptions}. */
  private static final Set<Bytes> DEBUG_LEVELS = Set.of(Bytes.utf8("DEBUG"), Bytes.utf8("TRACE"));

  private static final Filter PAGES =
      new Filter.Or(
          ExceptionAttributes.KEYS.stream()
              .map(key -> Filter.exists(new Field.Attribute(Set.of(Level.ITEM, Level.EVENT), key)))
              .toList());

  @Override
  public Rollups rollups(LocalShard shard) {
    return shard.traces().rollups();
  }

  @Override
  public Candidates pages() {
    return CandidateDerivation.derive(SpanFilter.bind(PAGES), SpanFields.INSTANCE);
  }

  @Override
  public LongColumn rowTimes(PageReader page) {
    return new SpanPage(page).starts();
  }

  @Override
  public TimeRange rowRange(TimeRange range, SearchSnapshot snapshot) {
    return new TimeRange(
        RunningSpans.earliestStart(snapshot, pages(), range.startUnixNanos()),
        range.endUnixNanos());
  }

  @Override
  public void read(PageReader reader, Consumer<ExceptionRow> found) {
    SpanPage page = new SpanPage(reader);
    Rows rows = new Rows(reader, page, found);
    ExceptionColumns eventColumns = new ExceptionColumns(page.attributes(Level.EVENT));
    ExceptionColumns spanColumns = new ExceptionColumns(page.attributes(Level.ITEM));
    if (!eventColumns.isEmpty()) {
      int[] spanOfEvent = ValueRows.parentsOf(page.eventCounts());
      LongColumn offsets = eventOffsets(page);
      TextAttribute levels = new TextAttribute(page.attributes(Level.EVENT), "level");
      for (int event = 0; event < spanOfEvent.length; event++) {
        if (eventColumns.has(event) && !DEBUG_LEVELS.contains(levels.at(event))) {
          int span = spanOfEvent[event];
          rows.add(eventColumns, event, span, offsets.at(event), spanColumns.customKey(span));
        }
      }
    }
    if (!spanColumns.isEmpty()) {
      for (int span : RowSet.all(page.rowCount()).where(spanColumns::has).toArray()) {
        rows.add(spanColumns, span, span, Long.MAX_VALUE, "");
      }
    }
  }

  private static LongColumn eventOffsets(SpanPage page) {
    List<Values> times =
        new SpanResolver(page).resolve(Field.intrinsic(SpanField.EVENT_TIME.label()));
    return ((Values.Longs) times.getFirst()).column();
  }

  /** The exceptions of one page. */
  private static final class Rows {
    private final Consumer<ExceptionRow> found;
    private final SpanPage page;
    private final Supplier<Origins> origins;
    private final Supplier<int[]> traceOfSpan;

    Rows(PageReader reader, SpanPage page, Consumer<ExceptionRow> found) {
      this.page = page;
      this.found = found;
      origins = Suppliers.memoize(() -> new Origins(reader, page.attributes(Level.RESOURCE)));
      traceOfSpan = Suppliers.memoize(() -> page.traces().firstValues(page.traces().count()));
    }

    /**
     * @param offsetNanos the exception's offset from the span's start; limited to the span's
     *     duration
     * @param spanKey the span's fingerprint attribute, which applies to an event that has none
     */
    void add(ExceptionColumns columns, int row, int span, long offsetNanos, String spanKey) {
      if (page.driverSteps().isSkipped(span)) {
        return;
      }
      ParsedException parsed = columns.at(row);
      ParsedException exception =
          parsed.customKey().isEmpty() ? parsed.withCustomKey(spanKey) : parsed;
      long offset = Math.max(0, Math.min(offsetNanos, page.durations().at(span)));
      TraceId trace = page.traces().id(traceOfSpan.get()[span]);
      found.accept(
          new ExceptionRow(
              span,
              origins.get().at((int) page.resources().at(span), (int) page.scopes().at(span)),
              exception,
              LongMath.saturatedAdd(page.starts().at(span), offset),
              offset,
              new ExceptionRow.Context(
                  trace.high(), trace.low(), page.spanId(span), false, page.samplingWeight(span)),
              () -> columns.stackTrace(row)));
    }
  }
}
