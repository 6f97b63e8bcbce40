package io.heliograph.tracestore.page;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.HashFilter;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The traces of a page, each with its consecutive rows. As {@link ValueRows}, it maps per-trace
 * values to rows. Immutable.
 */
public final class TraceRows implements ValueRows {

  private static final int FILTER_BITS_PER_TRACE = 16;

  /** The concatenated IDs, which are decompressed on first use. */
  private final Supplier<byte[]> ids;

  private final int[] firstRows;

  private TraceRows(Supplier<byte[]> ids, int[] firstRows) {
    this.ids = ids;
    this.firstRows = firstRows;
  }

  static TraceRows of(PageReader page) {
    BytesColumn ids = page.bytes(SpanColumns.TRACE_ID);
    long[] sizes = page.longs(SpanColumns.TRACE_SPANS).toArray();
    int[] firstRows = new int[ids.count() + 1];
    for (int trace = 0; trace < ids.count(); trace++) {
      firstRows[trace + 1] = Math.addExact(firstRows[trace], Math.toIntExact(sizes[trace]));
    }
    return new TraceRows(ids::data, firstRows);
  }

  /** Returns a copy that stays valid when the page's builder is cleared. */
  TraceRows copy() {
    byte[] copy = Arrays.copyOf(ids.get(), count() * TraceId.BYTES);
    return new TraceRows(() -> copy, firstRows);
  }

  public int count() {
    return firstRows.length - 1;
  }

  public TraceId id(int trace) {
    return TraceId.at(ids.get(), trace * TraceId.BYTES);
  }

  public RowRange rows(int trace) {
    return new RowRange(firstRows[trace], firstRows[trace + 1]);
  }

  /** The trace's number in the page, or -1. */
  public int find(TraceId traceId) {
    byte[] data = ids.get();
    for (int trace = 0; trace < count(); trace++) {
      if (TraceId.at(data, trace * TraceId.BYTES).equals(traceId)) {
        return trace;
      }
    }
    return -1;
  }

  /** Passes each trace in {@code wanted} to the visitor, with its rows. */
  public void forEachOf(Set<TraceId> wanted, BiConsumer<TraceId, RowRange> visitor) {
    // A set costs ten times as much per trace as this filter, which pays for a few wanted traces.
    HashFilter filter =
        wanted.size() < count() ? new HashFilter(FILTER_BITS_PER_TRACE * wanted.size()) : null;
    if (filter != null) {
      wanted.forEach(traceId -> filter.add(traceId.low()));
    }
    byte[] data = ids.get();
    for (int trace = 0; trace < count(); trace++) {
      long low = SpanId.valueAt(data, trace * TraceId.BYTES + Long.BYTES);
      if ((filter == null || filter.mayContain(low)) && wanted.contains(id(trace))) {
        visitor.accept(id(trace), rows(trace));
      }
    }
  }

  /** Returns the rows of the traces that pass a test. */
  public RowSet rowsWhere(Test test) {
    byte[] data = ids.get();
    RowSet rows = RowSet.none(firstRows[count()]);
    for (int trace = 0; trace < count(); trace++) {
      int at = trace * TraceId.BYTES;
      if (test.contains(SpanId.valueAt(data, at), SpanId.valueAt(data, at + Long.BYTES))) {
        rows.add(firstRows[trace], firstRows[trace + 1]);
      }
    }
    return rows;
  }

  /** A set of traces that takes the halves of an ID, so that a scan creates no objects. */
  public interface Test {
    boolean contains(long high, long low);
  }

  @Override
  public RowSet of(RowSet traces) {
    RowSet rows = RowSet.none(firstRows[count()]);
    for (int trace = traces.next(0); trace >= 0; trace = traces.next(trace + 1)) {
      rows.add(firstRows[trace], firstRows[trace + 1]);
    }
    return rows;
  }

  @Override
  public int[] carry(int[] carried) {
    int[] byRow = new int[firstRows[count()]];
    for (int trace = 0; trace < count(); trace++) {
      Arrays.fill(byRow, firstRows[trace], firstRows[trace + 1], carried[trace]);
    }
    return byRow;
  }
}
