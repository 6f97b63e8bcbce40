package io.heliograph.logindex.record;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.storage.engine.shard.ShardRows;
import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.storage.origin.OriginsBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.view.LiveRows;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.log.LogRecordView;
import java.util.List;
import java.util.function.Supplier;

/**
 * The records of a shard that are in no page yet: the page being collected.
 *
 * <p>Frames come in the order of their offsets; one may be cut in two by a page. Confined to the
 * shard's lane.
 */
public final class RecordRows implements ShardRows {

  /** Range of a page by which a record's place in the log is found. */
  public static final String LOG_OFFSET_RANGE = "log.offset";

  /**
   * Records times attribute keys of a page. Readers hold a number for each of them, and columns
   * cost whatever their length; records whose keys are all different make small pages.
   */
  private static final long CELLS_MAX = 8 << 20;

  /** Level 3: bodies gain by it, and it takes hardly longer; docs/adr/0004 has the figures. */
  private static final PageOptions PAGES = new PageOptions(3);

  /** A resource or scope gets its row in the page with the first record that has it. */
  private static final int UNKNOWN = -1;

  private final PageBuilder page = new PageBuilder(PAGES);
  private final OriginsBuilder origins = new OriginsBuilder(page);
  private final RecordColumnsBuilder records = new RecordColumnsBuilder(page);
  private final FramePartsBuilder parts = new FramePartsBuilder(page);
  private final RecordTerms terms;
  private final WireWriter resource = new WireWriter();
  private final WireWriter scope = new WireWriter();
  private int resourceRow = UNKNOWN;
  private int scopeRow = UNKNOWN;
  private long sizeBytes;
  private long minTimeUnixNanos;
  private long maxTimeUnixNanos;

  private RecordRows(RecordTerms terms) {
    this.terms = terms;
    clearTotals();
  }

  /** Makes the rows of all shards of one lane, which share the memory for terms. */
  public static Supplier<RecordRows> supplier() {
    RecordTerms terms = new RecordTerms();
    return () -> new RecordRows(terms);
  }

  /** The records that follow are of this frame, from its first on. */
  public void begin(long offset, long receivedUnixNanos) {
    parts.begin(offset, receivedUnixNanos, 0);
  }

  /** The record that follows is the {@code index}-th of this frame, whatever came before it. */
  void beginAt(long offset, long receivedUnixNanos, int index) {
    if (!parts.isNext(offset, index)) {
      parts.end();
      parts.begin(offset, receivedUnixNanos, index);
    }
  }

  /** The records that follow are of this resource. */
  public void resource(ResourceView view) {
    OriginEntry.write(view, resource.reset());
    resourceRow = UNKNOWN;
  }

  /** The records that follow are of this resource, as {@link OriginEntry} has it. */
  void resource(byte[] encoded) {
    resource.reset().raw(encoded, 0, encoded.length);
    resourceRow = UNKNOWN;
  }

  /** The records that follow are of this scope. */
  public void scope(ScopeView view) {
    OriginEntry.write(view, scope.reset());
    scopeRow = UNKNOWN;
  }

  /** The records that follow are of this scope, as {@link OriginEntry} has it. */
  void scope(byte[] encoded) {
    scope.reset().raw(encoded, 0, encoded.length);
    scopeRow = UNKNOWN;
  }

  /** Adds the next record of the frame, and returns the time by which queries find it. */
  @CanIgnoreReturnValue
  public long add(LogRecordView logRecord) {
    long orderTime = records.add(logRecord, parts.receivedUnixNanos());
    addOrigin();
    minTimeUnixNanos = Math.min(minTimeUnixNanos, orderTime);
    maxTimeUnixNanos = Math.max(maxTimeUnixNanos, orderTime);
    sizeBytes += logRecord.message().length();
    parts.record();
    page.endRow();
    return orderTime;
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

  /** The frame has no more records. */
  public void end() {
    parts.end();
  }

  /** Whether the page should be cut before another record is added. */
  public boolean isFull(int pageRows, long pageBytes) {
    return page.rowCount() >= pageRows
        || sizeBytes >= pageBytes
        || (long) page.rowCount() * records.keyCount() >= CELLS_MAX;
  }

  @Override
  public int rowCount() {
    return page.rowCount();
  }

  /** The records' length as sent, which is about what they take here. */
  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public List<LiveRows> snapshot() {
    if (isEmpty()) {
      return List.of();
    }
    parts.end();
    return List.of(new LiveRows(page.snapshot(), summary()));
  }

  @Override
  public void cut(PageSink sink) {
    if (!isEmpty()) {
      parts.end();
      sink.page(
          page.encode(),
          terms.collect(records, origins),
          summary(),
          RecordServices.of(new RecordPage(page.snapshot())));
    }
  }

  private PageSummary summary() {
    return new PageSummary(
        page.rowCount(),
        minTimeUnixNanos,
        maxTimeUnixNanos,
        parts.minOffset(),
        parts.maxOffset(),
        List.of(new PageRange(LOG_OFFSET_RANGE, parts.minOffset(), parts.maxOffset())));
  }

  @Override
  public void clear() {
    page.clear();
    resourceRow = UNKNOWN;
    scopeRow = UNKNOWN;
    clearTotals();
  }

  private void clearTotals() {
    sizeBytes = 0;
    minTimeUnixNanos = Long.MAX_VALUE;
    maxTimeUnixNanos = Long.MIN_VALUE;
  }

  @Override
  public void close() {
    page.close();
  }
}
