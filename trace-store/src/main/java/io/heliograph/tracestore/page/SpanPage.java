package io.heliograph.tracestore.page;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.LevelItems;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.origin.OriginColumns;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnsAhead;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.usage.RowSizes;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.tracestore.tree.SpanParents;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a page of spans. Columns are decoded on first use. Confined to the thread of the page
 * reader.
 */
public final class SpanPage {

  private final PageReader page;
  private @Nullable TraceRows traces;
  private @Nullable SqlDriverSteps driverSteps;
  private @Nullable BytesColumn spanIds;
  private @Nullable RowSet tracesWithSharedIds;
  private ParentColumns.@Nullable Reader parents;
  private final SpanWeights.@Nullable OtherRoots otherRoots;
  private @Nullable SpanWeights stated;
  private @Nullable SpanWeights weights;

  /** Creates a reader whose spans inherit weights only from the roots in the page. */
  public SpanPage(PageReader page) {
    this(page, null);
  }

  public SpanPage(PageReader page, SpanWeights.@Nullable OtherRoots otherRoots) {
    this.page = page;
    this.otherRoots = otherRoots;
  }

  /** The spans that the scan of this page may show. The caller owns the set. */
  public RowSet visibleIn(ScannedPage scanned) {
    return scanned.mask().visibleRows(page);
  }

  PageReader reader() {
    return page;
  }

  public int rowCount() {
    return page.rowCount();
  }

  /** The number of spans that one span represents. */
  public double samplingWeight(int row) {
    return weights().weight(row);
  }

  /** The weight of each row; empty if all are 1. Do not modify. */
  public double[] samplingWeights() {
    return weights().all();
  }

  SpanWeights weights() {
    if (weights == null) {
      weights = statedWeights().inherited(this, otherRoots);
    }
    return weights;
  }

  /** The weights without those of the roots. */
  public SpanWeights statedWeights() {
    if (stated == null) {
      stated = PageWeights.of(this);
    }
    return stated;
  }

  /**
   * Saves {@link #samplingWeights} from decoding the trace states, if the page's summary rules out
   * weights.
   */
  public void assumeSummary(PageSummary summary) {
    if (PageWeights.isUnweighted(summary) && (otherRoots == null || !otherRoots.mayExist())) {
      weights = SpanWeights.NONE;
    }
  }

  /** See {@link PageReader#readAhead}. */
  public ColumnsAhead readAhead() {
    return page.readAhead();
  }

  /** The mapping between traces and rows. */
  public TraceRows traces() {
    if (traces == null) {
      traces = TraceRows.of(page);
    }
    return traces;
  }

  /** The client spans that do not count as calls or as errors. */
  public SqlDriverSteps driverSteps() {
    if (driverSteps == null) {
      driverSteps = new SqlDriverSteps(this);
    }
    return driverSteps;
  }

  /** The span ID of a row, in the numeric form of {@link SpanId}. */
  public long spanId(int row) {
    if (spanIds == null) {
      spanIds = page.bytes(SpanColumns.SPAN_ID);
    }
    return SpanId.valueAt(spanIds.data(), spanIds.start(row));
  }

  /** The span IDs of all rows, concatenated. Do not modify. */
  public byte[] packedSpanIds() {
    return page.bytes(SpanColumns.SPAN_ID).data();
  }

  /** The number of traces. Decodes nothing. */
  public int traceCount() {
    return page.valueCount(SpanColumns.TRACE_SPANS);
  }

  /** Copies the span IDs of the given rows into an array. */
  public void readSpanIds(RowRange rows, long[] target, int at) {
    for (int row = rows.from(); row < rows.to(); row++) {
      target[at + row - rows.from()] = spanId(row);
    }
  }

  /**
   * Copies the parent span IDs of a trace's rows into an array; 0 means no parent.
   *
   * @param spanIds the rows' own span IDs, at the same indexes
   */
  public void readParentSpanIds(RowRange rows, long[] spanIds, long[] target, int at) {
    parents().read(rows, spanIds, target, at);
  }

  /** The parent's span ID of a row, 0 if there is none. */
  public long parentSpanId(int row) {
    return parents().id(row);
  }

  /**
   * Returns each row's parent row, resolved by {@link SpanParents}; negative if the parent is not
   * in the page.
   *
   * @param visible the spans to consider; other spans neither have nor are parents
   */
  public int[] parentRows(RowSet visible) {
    return PageFamily.parentRows(this, parents().rows(), visible);
  }

  /** Whether several of a trace's spans in this page have the same ID. */
  public boolean hasSharedSpanId(int trace) {
    if (tracesWithSharedIds == null) {
      tracesWithSharedIds = SharedSpanIds.traces(this);
    }
    return tracesWithSharedIds.contains(trace);
  }

  /** Saves {@link #hasSharedSpanId} the search, if an earlier reader of the page found no trace. */
  public void assumeDistinctSpanIds() {
    tracesWithSharedIds = RowSet.none(traces().count());
  }

  /** The spans that have a parent ID. The caller owns the set. */
  public RowSet children() {
    return parents().children();
  }

  boolean isRoot(int row) {
    return parents().isRoot(row);
  }

  /** Whether a parent span ID was sent, even if it is all zeros. */
  boolean isParentSent(int row) {
    return parents().isSent(row);
  }

  private ParentColumns.Reader parents() {
    if (parents == null) {
      parents = new ParentColumns.Reader(page, this::spanId);
    }
    return parents;
  }

  /** Unix nanoseconds. */
  public LongColumn starts() {
    return page.longs(SpanColumns.START);
  }

  /** Nanoseconds; negative if the client's clock stepped back. */
  public LongColumn durations() {
    return page.longs(SpanColumns.DURATION);
  }

  public BytesColumn names() {
    return page.bytes(SpanColumns.NAME);
  }

  /** Has no rows if no span of the page has a status message. */
  public BytesColumn statusMessages() {
    return page.bytes(SpanColumns.STATUS_MESSAGE);
  }

  /** OTLP enum numbers. */
  public LongColumn kinds() {
    return page.longs(SpanColumns.KIND);
  }

  /** OTLP enum numbers. */
  public LongColumn statuses() {
    return page.longs(SpanColumns.STATUS);
  }

  /** The {@link io.heliograph.wire.trace.SentUnits} of the times; empty if all are 0. */
  public LongColumn sentUnits() {
    return page.longs(SpanColumns.SENT_UNITS);
  }

  /** OTLP's flags, 32 bits; empty if all are 0. */
  public LongColumn flags() {
    return page.longs(SpanColumns.FLAGS);
  }

  /** How many events each span has; empty if none has any. */
  public LongColumn eventCounts() {
    return page.longs(SpanColumns.EVENT_COUNT);
  }

  /** How many links each span has; empty if none has any. */
  public LongColumn linkCounts() {
    return page.longs(SpanColumns.LINK_COUNT);
  }

  /** The resource of every row: a row of {@link #services()}. */
  public LongColumn resources() {
    return page.longs(OriginColumns.RESOURCE);
  }

  /** The service name of every resource. */
  public BytesColumn services() {
    return page.bytes(SpanColumns.RESOURCE_SERVICE);
  }

  /** The scope of every row. */
  public LongColumn scopes() {
    return page.longs(OriginColumns.SCOPE);
  }

  /** Returns an encoder for the OTLP messages of {@link #resources()} and {@link #scopes()}. */
  public OriginEncoder origins() {
    return new OriginEncoder(page);
  }

  /** The attributes at a level, such as span, resource or event. */
  public AttributeColumns attributes(Level level) {
    return AttributeColumns.of(page, level);
  }

  /**
   * The owners and weights of the rows of a level's table.
   *
   * @param weights one weight per span, followed by a 0
   */
  public LevelItems items(Level level, long[] weights) {
    return switch (level) {
      case ITEM -> LevelItems.each(weights);
      case RESOURCE -> LevelItems.shared(resources(), attributes(level).rowCount(), weights);
      case SCOPE -> LevelItems.shared(scopes(), attributes(level).rowCount(), weights);
      case EVENT -> LevelItems.children(eventCounts(), weights);
      case LINK -> LevelItems.children(linkCounts(), weights);
    };
  }

  /** The attribute keys that some spans have at a level. */
  public List<Bytes> attributeKeys(Level level, RowSet spans) {
    if (spans.isFull()) {
      return attributes(level).keys();
    }
    LevelItems items = items(level, LevelItems.ones(spans));
    Set<Bytes> keys = new LinkedHashSet<>();
    attributes(level)
        .forEach(
            _ -> true,
            (key, _, rows, _) -> {
              if (items.hasWeight(rows)) {
                keys.add(key);
              }
            });
    return List.copyOf(keys);
  }

  /** The estimated stored bytes of each span. A trace's ID counts for its first span. */
  public double[] rowSizes() {
    int[] firstRows = new int[traces().count()];
    Arrays.setAll(firstRows, trace -> traces().rows(trace).from());
    int[] events = ValueRows.parentsOf(eventCounts());
    int[] links = ValueRows.parentsOf(linkCounts());
    return new RowSizes(page)
        .add(firstRows, SpanColumns.TRACE_ID)
        .add(events, SpanColumns.EVENT_TIME, SpanColumns.EVENT_NAME)
        .add(links, SpanColumns.LINK_TRACE, SpanColumns.LINK_SPAN)
        .addAttributes(Level.ITEM, row -> row)
        .addAttributes(Level.EVENT, event -> events[event])
        .addAttributes(Level.LINK, link -> links[link])
        .finish();
  }

  /** Ingest log offset of the frame that contained each row. */
  public LongColumn logOffsets() {
    return page.longs(SpanColumns.LOG_OFFSET);
  }

  /** Returns the rows of a trace; empty if the page has none. */
  public RowRange rowsOf(TraceId traceId) {
    int trace = traces().find(traceId);
    return trace < 0 ? RowRange.NONE : traces().rows(trace);
  }

  /**
   * Consecutive rows of a page.
   *
   * @param from first row, inclusive
   * @param to last row, exclusive
   */
  public record RowRange(int from, int to) {
    public static final RowRange NONE = new RowRange(0, 0);

    public boolean isEmpty() {
      return from == to;
    }

    public int size() {
      return to - from;
    }
  }
}
