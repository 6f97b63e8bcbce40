package io.heliograph.tracestore.extract;

import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.HashFilter;
import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.span.SpanId;
import java.util.List;

/** A set of span IDs, for probing whole pages in which few spans have one. Immutable. */
public final class SpanIdSet {

  /** The greatest memory per ID. */
  public static final int ID_BYTES = 52;

  private static final int FILTER_BITS_PER_ID = 16;

  private final HashFilter filter;
  private final LongMap ids;

  SpanIdSet(List<long[]> parts) {
    int count = parts.stream().mapToInt(part -> part.length).sum();
    filter = new HashFilter(FILTER_BITS_PER_ID * Math.min(count, 1 << 24));
    ids = new LongMap(count);
    for (long[] part : parts) {
      for (long id : part) {
        filter.add(id);
        ids.putIfAbsent(id, 0);
      }
    }
  }

  public boolean contains(long id) {
    return filter.mayContain(id) && ids.get(id) != LongMap.ABSENT;
  }

  /** The spans of a page that have one of the IDs. */
  public RowSet rowsOf(SpanPage page) {
    byte[] packed = page.packedSpanIds();
    RowSet rows = RowSet.none(page.rowCount());
    for (int row = 0; row < rows.size(); row++) {
      if (contains(SpanId.valueAt(packed, row * SpanId.BYTES))) {
        rows.add(row);
      }
    }
    return rows;
  }
}
