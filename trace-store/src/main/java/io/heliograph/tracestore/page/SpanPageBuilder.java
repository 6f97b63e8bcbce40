package io.heliograph.tracestore.page;

import io.heliograph.storage.attribute.AttributeColumnsBuilder;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.Charge;
import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.ColumnBuilder;
import io.heliograph.storage.page.LivePage;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.table.LongNumbers;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.trace.SpanView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds span pages, trace by trace.
 *
 * <p>Add the spans of a trace, then end the trace. A trace may continue in the next page. After the
 * last trace, finish the page, read it and clear it. Confined to one thread.
 */
public final class SpanPageBuilder implements AutoCloseable {

  /** The OTLP status code for errors. */
  public static final int STATUS_ERROR = 2;

  private final PageBuilder page;
  private final PageTerms terms = new PageTerms();
  private final BytesColumnBuilder traceIds;
  private final LongColumnBuilder traceSpans;
  private final BytesColumnBuilder spanIds;
  private final ParentColumns parents;
  private final LongColumnBuilder starts;
  private final LongColumnBuilder durations;
  private final BytesColumnBuilder names;
  private final LongColumnBuilder kinds;
  private final LongColumnBuilder statuses;
  private final OptionalBytes statusMessages;
  private final OptionalLongs statusBare;
  private final OptionalBytes traceStates;
  private final OptionalBytes types;
  private final OptionalLongs flags;
  private final OptionalLongs sentUnits;
  private final OptionalLongs droppedAttributes;
  private final OptionalLongs droppedEvents;
  private final OptionalLongs droppedLinks;
  private final LongColumnBuilder logOffsets;
  private final AttributeColumnsBuilder attributes;
  private final SpanOrigins origins;
  private final EventTable events;
  private final LinkTable links;
  private final SpanSpread spread = new SpanSpread();
  private int traceBegin;
  private boolean hasRoot;
  private long largeOriginBytes;

  public SpanPageBuilder(PageOptions options) {
    page = new PageBuilder(options);
    traceIds = page.fixed(SpanColumns.TRACE_ID, TraceId.BYTES);
    traceSpans = page.longs(SpanColumns.TRACE_SPANS);
    spanIds = page.fixed(SpanColumns.SPAN_ID, SpanId.BYTES);
    parents = new ParentColumns(page);
    starts = page.longs(SpanColumns.START);
    durations = page.longs(SpanColumns.DURATION);
    names = page.adaptive(SpanColumns.NAME);
    kinds = page.longs(SpanColumns.KIND);
    statuses = page.longs(SpanColumns.STATUS);
    statusMessages = new OptionalBytes(page, SpanColumns.STATUS_MESSAGE);
    statusBare = new OptionalLongs(page, SpanColumns.STATUS_BARE);
    traceStates = new OptionalBytes(page, SpanColumns.TRACE_STATE);
    types = new OptionalBytes(page, SpanColumns.TYPE);
    flags = new OptionalLongs(page, SpanColumns.FLAGS);
    sentUnits = new OptionalLongs(page, SpanColumns.SENT_UNITS);
    droppedAttributes = new OptionalLongs(page, SpanColumns.DROPPED_ATTRIBUTES);
    droppedEvents = new OptionalLongs(page, SpanColumns.DROPPED_EVENTS);
    droppedLinks = new OptionalLongs(page, SpanColumns.DROPPED_LINKS);
    logOffsets = page.longs(SpanColumns.LOG_OFFSET);
    attributes = new AttributeColumnsBuilder(page, Level.ITEM);
    origins = new SpanOrigins(page);
    events = new EventTable(page);
    links = new LinkTable(page);
    Stream.of(traceSpans, names, kinds, statuses, durations).forEach(ColumnBuilder::markOftenRead);
  }

  /**
   * Adds a span to the current trace, or starts a new trace. A trace's spans must be added in order
   * of start time.
   *
   * @param resource encoded as an {@link OriginEntry}; must not change until the page is cleared.
   *     Reusing the same array for a resource is fastest
   * @param scope the scope, with the same encoding and constraints as the resource
   * @param logOffset offset of the frame that contained the span
   */
  public void add(SpanView span, byte[] resource, byte[] scope, long logOffset) {
    int row = page.rowCount();
    long duration = span.endUnixNanos() - span.startUnixNanos();
    spanIds.add(span.spanIdBytes());
    starts.add(span.startUnixNanos());
    durations.add(duration);
    var _ = names.add(span.name());
    kinds.add(span.kind());
    addStatus(row, span);
    traceStates.set(row, span.traceState());
    types.set(row, span.type());
    flags.set(row, span.flags() & 0xFFFF_FFFFL);
    sentUnits.set(row, span.sentUnits());
    addDropped(row, span);
    logOffsets.add(logOffset);
    addAttributes(span);
    events.add(row, span);
    links.add(row, span);
    addOrigins(resource, scope);
    parents.add(span.spanId(), span.parentSpanIdBytes());
    hasRoot |= span.parentSpanId() == 0;
    spread.include(span.startUnixNanos(), duration, logOffset);
    page.endRow();
  }

  private void addOrigins(byte[] resource, byte[] scope) {
    long before = page.overheadBytes();
    origins.add(resource, scope);
    if (Math.max(resource.length, scope.length) > OriginEntry.USUAL_BYTES_MAX) {
      largeOriginBytes += page.overheadBytes() - before;
    }
  }

  private void addStatus(int row, SpanView span) {
    statuses.add(span.statusCode());
    statusMessages.set(row, span.statusMessage());
    boolean isBare =
        span.status().isPresent() && span.statusCode() == 0 && span.statusMessage().isEmpty();
    statusBare.set(row, isBare ? 1 : 0);
  }

  private void addDropped(int row, SpanView span) {
    droppedAttributes.set(row, span.droppedAttributesCount());
    droppedEvents.set(row, span.droppedEventsCount());
    droppedLinks.set(row, span.droppedLinksCount());
  }

  private void addAttributes(SpanView span) {
    attributes.addRow(span.attributes());
  }

  /** Ends the current trace, which consists of the spans added since the previous call. */
  public void endTrace(TraceId traceId) {
    traceIds.add(traceId.toBytes());
    traceSpans.add(page.rowCount() - traceBegin);
    traceBegin = page.rowCount();
    parents.endTrace();
  }

  public int rowCount() {
    return page.rowCount();
  }

  /**
   * Whether the spans have so many keys, events, links or resources that the page should end. Large
   * resources and scopes do not count, so the caller must limit them. Otherwise a million spans
   * that alternate between a few such resources would need a page for every few spans.
   */
  public boolean isFull() {
    return page.overheadBytes() - largeOriginBytes >= PageBuilder.OVERHEAD_BYTES_MAX;
  }

  /** Approximate memory used by the spans. Iterates over all columns. */
  public long sizeBytes() {
    return page.sizeBytes() + page.overheadBytes();
  }

  /** Completes the page. Call once, after ending the last trace and before reading the page. */
  public void finish() {
    int rows = page.rowCount();
    assert traceBegin == rows : "spans of no trace: " + (rows - traceBegin);
    statusMessages.finish(rows);
    statusBare.finish(rows);
    traceStates.finish(rows);
    types.finish(rows);
    flags.finish(rows);
    sentUnits.finish(rows);
    droppedAttributes.finish(rows);
    droppedEvents.finish(rows);
    droppedLinks.finish(rows);
    events.finish(rows);
    links.finish(rows);
  }

  /** A view of the finished page. */
  public LivePage snapshot() {
    return page.snapshot();
  }

  /** The finished page's bytes, valid until the next call. */
  public ByteBuffer encode() {
    return page.encode();
  }

  /** The finished page's index terms, valid until the next call. */
  public PageTerms terms() {
    terms.clear();
    addTraceIds(traceIds.entries());
    addEntries(SpanFields.NAME_TERMS, names.entries());
    addEntries(SpanFields.SERVICE_TERMS, origins.services());
    addEntries(SpanFields.EVENT_TERMS, events.names().entries());
    addNumbers(SpanFields.KIND_TERMS, kinds);
    addNumbers(SpanFields.STATUS_TERMS, statuses);
    attributes.collectTerms(terms);
    origins.collectTerms(terms);
    events.attributes().collectTerms(terms);
    links.attributes().collectTerms(terms);
    SpanPage spans = new SpanPage(snapshot());
    SpanFields.INSTANCE.errorWords().collect(new SpanResolver(spans), terms);
    spans.statedWeights().terms(spans).forEach(term -> terms.field(term.field()).add(term.term()));
    return terms;
  }

  /** Indexes the last bytes of each trace ID, as in {@link TraceId#shortBytes()}. */
  private void addTraceIds(BytesDictionary ids) {
    PageTerms.TermSet set = terms.field(SpanFields.TRACE_TERMS);
    int before = TraceId.BYTES - TraceId.SHORT_BYTES;
    for (int trace = 0; trace < ids.size(); trace++) {
      set.add(ids.data(), ids.start(trace) + before, TraceId.SHORT_BYTES);
    }
  }

  private void addEntries(String field, BytesDictionary entries) {
    PageTerms.TermSet set = terms.field(field);
    for (int entry = 0; entry < entries.size(); entry++) {
      set.add(entries.data(), entries.start(entry), entries.length(entry));
    }
  }

  private void addNumbers(String field, LongColumnBuilder column) {
    PageTerms.TermSet numbers = terms.field(field);
    LongNumbers distinct = new LongNumbers();
    for (int row = 0; row < column.count(); row++) {
      var _ = distinct.number(column.at(row));
    }
    for (int i = 0; i < distinct.size(); i++) {
      numbers.add(SpanFields.numberTerm(distinct.key(i)));
    }
  }

  /** The summary of the finished page, which must not be empty. */
  public PageSummary summary() {
    List<PageRange> marks = new ArrayList<>();
    if (new SpanPage(snapshot()).statedWeights().all().length == 0) {
      marks.add(PageWeights.UNWEIGHTED);
    }
    if (!hasRoot) {
      marks.add(SpanFields.ROOTLESS);
    }
    return spread.summary(marks.toArray(PageRange[]::new));
  }

  /** The finished page's span counts per service. */
  public RowCounts tally() {
    return ServiceTally.of(new SpanPage(page.snapshot()));
  }

  /** Passes the finished page to a sink, and removes its spans. */
  public void writeTo(PageSink sink) {
    try (Charge building = new Charge("pages")) {
      building.set(sizeBytes());
      sink.page(encode(), snapshot(), terms(), summary(), tally());
    }
    clear();
  }

  /** Removes all spans. */
  public void clear() {
    page.clear();
    spread.clear();
    traceBegin = 0;
    hasRoot = false;
    largeOriginBytes = 0;
  }

  @Override
  public void close() {
    page.close();
  }
}
