package io.heliograph.logindex.record;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.logindex.substring.SubstringTerms;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.engine.stripe.StripeRows;
import io.heliograph.storage.filter.ErrorWords;
import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.origin.OriginsBuilder;
import io.heliograph.storage.page.LivePage;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.search.PageSampler;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.log.LogRecordView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The records of a page that is being built.
 *
 * <p>Frames arrive in offset order, and one frame may be split across pages. Confined to the
 * stripe's lane.
 */
public final class RecordRows implements StripeRows {

  /** The name of the page range used to find records by log offset. */
  public static final String LOG_OFFSET_RANGE = "log.offset";

  /**
   * Limits a page's records times its attribute keys. Readers hold one number per cell, so records
   * with many distinct keys are stored in small pages.
   */
  private static final long CELLS_MAX = 8 << 20;

  /** Compression level 3 shrinks bodies at little extra cost. See docs/adr/0004 for figures. */
  static final PageOptions PAGES = new PageOptions(3);

  /** A resource or scope has no row in the page until its first record is added. */
  private static final int UNKNOWN = -1;

  private final PageBuilder page;
  private final OriginsBuilder origins;
  private final RecordColumnsBuilder records;
  private final FramePartsBuilder parts;
  private final LongColumnBuilder serviceSet;
  private final RecordTerms terms;
  private final WireWriter resource = new WireWriter();
  private final WireWriter scope = new WireWriter();
  private int resourceRow = UNKNOWN;
  private int scopeRow = UNKNOWN;
  private int nextServiceSet = PageSampler.MIXED;
  private long sizeBytes;

  /** The next page may need the same resource, so ending a page for its overhead has no use. */
  private long firstOriginBytes;

  private long minTimeUnixNanos;
  private long maxTimeUnixNanos;

  /** The rows as of the last {@link #snapshot}; null if the page has changed since. */
  private @Nullable LiveRecords published;

  private Object keysVersion = new Object();
  private int publishedShapes;

  /**
   * @param page an empty builder, which is closed with these rows
   */
  RecordRows(PageBuilder page, RecordTerms terms) {
    this.page = page;
    this.origins = new OriginsBuilder(page);
    this.records = new RecordColumnsBuilder(page);
    this.parts = new FramePartsBuilder(page);
    this.serviceSet = page.longs(RecordColumns.SERVICE_SET);
    this.terms = terms;
    clearTotals();
  }

  /** Returns a builder that shares no memory with others. */
  public static RecordRows create() {
    return new RecordRows(new PageBuilder(PAGES), new RecordTerms());
  }

  /** Sets the {@linkplain ServiceSets#number service set} of the pages that have no record yet. */
  void serviceSet(int number) {
    nextServiceSet = number;
  }

  /** Sets the frame and the {@code index} of the next record, regardless of the previous one. */
  public void beginAt(long offset, long receivedUnixNanos, int index) {
    if (!parts.isNext(offset, index)) {
      parts.end();
      parts.begin(offset, receivedUnixNanos, index);
    }
  }

  /** Sets the resource of the following records. */
  public void resource(ResourceView view) {
    OriginEntry.write(view, resource.reset());
    resourceRow = UNKNOWN;
  }

  /** Sets the resource of the following records, encoded as an {@link OriginEntry}. */
  void resource(byte[] encoded) {
    resource.reset().raw(encoded, 0, encoded.length);
    resourceRow = UNKNOWN;
  }

  /** Sets the scope of the following records. */
  public void scope(ScopeView view) {
    OriginEntry.write(view, scope.reset());
    scopeRow = UNKNOWN;
  }

  /** Sets the scope of the following records, encoded as an {@link OriginEntry}. */
  void scope(byte[] encoded) {
    scope.reset().raw(encoded, 0, encoded.length);
    scopeRow = UNKNOWN;
  }

  /** Adds the next record of the frame, and returns its order time. */
  @CanIgnoreReturnValue
  public long add(LogRecordView logRecord) {
    long orderTime = TimeForm.orderTime(logRecord, parts.receivedUnixNanos());
    add(logRecord, orderTime);
    return orderTime;
  }

  /** Adds a copy of a stored record. It keeps its order time, by which rollups have counted it. */
  void add(LogRecordView logRecord, long orderTime) {
    if (isEmpty() && nextServiceSet != PageSampler.MIXED) {
      serviceSet.add(nextServiceSet);
    }
    records.add(logRecord, orderTime);
    long before = page.overheadBytes();
    addOrigin();
    long originOverheadBytes = page.overheadBytes() - before;
    minTimeUnixNanos = Math.min(minTimeUnixNanos, orderTime);
    maxTimeUnixNanos = Math.max(maxTimeUnixNanos, orderTime);
    sizeBytes += logRecord.message().length();
    if (isEmpty()) {
      firstOriginBytes = originOverheadBytes;
    }
    parts.record();
    page.endRow();
    published = null;
  }

  private void addOrigin() {
    if (resourceRow == UNKNOWN) {
      resourceRow = origins.resource(resource.array(), resource.size());
    }
    if (scopeRow == UNKNOWN) {
      scopeRow = origins.scope(scope.array(), scope.size());
    }
    origins.add(resourceRow, scopeRow);
  }

  /** Whether the page should be flushed before another record is added. */
  public boolean isFull(int pageRows, long pageBytes) {
    return page.rowCount() >= pageRows
        || sizeBytes >= pageBytes
        || page.overheadBytes() - firstOriginBytes >= PageBuilder.OVERHEAD_BYTES_MAX
        || (long) page.rowCount() * records.keyCount() >= CELLS_MAX;
  }

  @Override
  public int rowCount() {
    return page.rowCount();
  }

  /** The records' size as sent, which approximates their memory use. */
  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  /** See {@link PageBuilder#overheadBytes}. */
  long overheadBytes() {
    return page.overheadBytes();
  }

  @Override
  public List<LiveRecords> snapshot() {
    if (isEmpty()) {
      return List.of();
    }
    if (published == null) {
      parts.end();
      LivePage columns = page.snapshot();
      published = new LiveRecords(columns, summary(), keysVersion(columns));
    }
    return List.of(published);
  }

  /** A new key, or a new type of a key, always comes with a new shape. */
  private Object keysVersion(LivePage columns) {
    int shapes =
        RecordPage.LEVELS.stream()
            .mapToInt(level -> AttributeColumns.shapeCount(columns, level))
            .sum();
    if (shapes != publishedShapes) {
      publishedShapes = shapes;
      keysVersion = new Object();
    }
    return keysVersion;
  }

  @Override
  public void cut(PageSink sink) {
    if (!isEmpty()) {
      // Readers of the rows in memory must not see the columns that describe the encoded page.
      LivePage snapshot = snapshot().getFirst().page();
      RecordPage columns = new RecordPage(snapshot);
      records.bodies().order(RecordServices.groups(columns));
      ByteBuffer encoded = page.encode();
      PageTerms pageTerms = terms.collect(records, origins, columns, encoded.remaining());
      sink.page(encoded, snapshot, pageTerms, summary(), RecordServices.of(columns));
    }
  }

  private PageSummary summary() {
    List<PageRange> ranges =
        new ArrayList<>(
            List.of(
                new PageRange(LOG_OFFSET_RANGE, parts.minOffset(), parts.maxOffset()),
                ErrorWords.INDEXED,
                SubstringTerms.INDEXED));
    if (serviceSet.count() > 0) {
      ranges.add(PageSampler.mark((int) serviceSet.at(0)));
    }
    return new PageSummary(
        page.rowCount(),
        minTimeUnixNanos,
        maxTimeUnixNanos,
        parts.minOffset(),
        parts.maxOffset(),
        ranges);
  }

  @Override
  public void clear() {
    page.clear();
    resourceRow = UNKNOWN;
    scopeRow = UNKNOWN;
    clearTotals();
  }

  private void clearTotals() {
    published = null;
    publishedShapes = 0;
    sizeBytes = 0;
    firstOriginBytes = 0;
    minTimeUnixNanos = Long.MAX_VALUE;
    maxTimeUnixNanos = Long.MIN_VALUE;
  }

  @Override
  public void close() {
    page.close();
  }
}
