package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowRanks;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.tree.SpanParents;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the parents of a page's spans.
 *
 * <p>A parent is nearly always a few rows away in the same page. Its distance takes one byte,
 * whereas its random ID takes eight. Each span therefore has a code: 0 means that no parent was
 * sent; 1 means that the parent's ID is the next value of a second column; 2 and above mean that
 * the parent is {@code zigzag(number - 2)} rows earlier. Confined to the thread of its page
 * builder.
 */
final class ParentColumns {

  private static final int NONE = 0;
  private static final int ELSEWHERE = 1;
  private static final int NEAR = 2;

  /** Traces with up to this many spans use a linear search. */
  private static final int SMALL_TRACE = 16;

  private final LongColumnBuilder codes;
  private final BytesColumnBuilder ids;
  private long[] spanIds = new long[SMALL_TRACE];
  private long[] parentIds = new long[SMALL_TRACE];
  private boolean[] sent = new boolean[SMALL_TRACE];
  private int size;

  ParentColumns(PageBuilder page) {
    codes = page.longs(SpanColumns.PARENT);
    ids = page.fixed(SpanColumns.PARENT_ID, SpanId.BYTES);
    page.onClear(() -> size = 0);
  }

  /**
   * Adds a span of the current trace.
   *
   * @param parentId the parent span ID as sent: either empty or a full span ID
   */
  void add(long spanId, Slice parentId) {
    if (size == spanIds.length) {
      spanIds = Arrays.copyOf(spanIds, 2 * size);
      parentIds = Arrays.copyOf(parentIds, 2 * size);
      sent = Arrays.copyOf(sent, 2 * size);
    }
    spanIds[size] = spanId;
    sent[size] = !parentId.isEmpty();
    parentIds[size] = sent[size] ? SpanId.valueAt(parentId.array(), parentId.offset()) : 0;
    size++;
  }

  /** Ends the trace, after all its spans in this page have been added. */
  void endTrace() {
    if (size <= SMALL_TRACE) {
      for (int span = 0; span < size; span++) {
        encode(span, findNear(parentIds[span]));
      }
    } else {
      encodeLarge();
    }
    size = 0;
  }

  private void encodeLarge() {
    LongMap rows = new LongMap(size);
    for (int span = 0; span < size; span++) {
      rows.putIfAbsent(spanIds[span], span);
    }
    for (int span = 0; span < size; span++) {
      encode(span, rows.get(parentIds[span]));
    }
  }

  private int findNear(long spanId) {
    for (int span = 0; span < size; span++) {
      if (spanIds[span] == spanId) {
        return span;
      }
    }
    return LongMap.ABSENT;
  }

  private void encode(int span, int parent) {
    if (!sent[span]) {
      codes.add(NONE);
    } else if (parent == LongMap.ABSENT) {
      codes.add(ELSEWHERE);
      ids.add(new SpanId(parentIds[span]).toBytes());
    } else {
      int distance = span - parent;
      codes.add(NEAR + ((long) distance << 1 ^ distance >> 31));
    }
  }

  private static int distance(long code) {
    long zigzag = code - NEAR;
    return (int) (zigzag >>> 1 ^ -(zigzag & 1));
  }

  /** The parents of a page's rows. Confined to the thread of the page reader. */
  static final class Reader {
    private final LongColumn codes;
    private final BytesColumn ids;
    private final IntToLongFunction spanIds;
    private @Nullable RowRanks ranksElsewhere;

    /**
     * @param spanIds returns the span ID of a row
     */
    Reader(PageReader page, IntToLongFunction spanIds) {
      this.codes = page.longs(SpanColumns.PARENT);
      this.ids = page.bytes(SpanColumns.PARENT_ID);
      this.spanIds = spanIds;
    }

    /** Whether a parent ID was sent, even if it is all zeros. */
    boolean isSent(int row) {
      return codes.at(row) != NONE;
    }

    /** Whether {@link #id} is 0. Does not decode the span IDs. */
    boolean isRoot(int row) {
      return codes.at(row) < NEAR && id(row) == 0;
    }

    /** The rows whose {@link #id} is not 0. Does not decode the span IDs. */
    RowSet children() {
      RowSet children = codes.between(NONE, NONE);
      children.flip();
      for (int i = 0; i < ids.count(); i++) {
        if (SpanId.valueAt(ids.data(), ids.start(i)) == 0) {
          return children.where(row -> !isRoot(row));
        }
      }
      return children;
    }

    /**
     * Returns, for each row, the first row of its trace with its parent's ID, or {@link
     * SpanParents#ABSENT}.
     */
    int[] rows() {
      int[] rows = codes.toInts();
      for (int row = 0; row < rows.length; row++) {
        rows[row] = rows[row] >= NEAR ? row - distance(rows[row]) : SpanParents.ABSENT;
      }
      return rows;
    }

    /** Returns the parent's ID, or 0 if it was absent or all zeros. */
    long id(int row) {
      long code = codes.at(row);
      if (code >= NEAR) {
        return spanIds.applyAsLong(row - distance(code));
      }
      return code == NONE ? 0 : idElsewhere(row);
    }

    private long idElsewhere(int row) {
      if (ranksElsewhere == null) {
        ranksElsewhere = new RowRanks(codes.between(ELSEWHERE, ELSEWHERE));
      }
      return SpanId.valueAt(ids.data(), ids.start(ranksElsewhere.of(row)));
    }

    /**
     * Bulk version of {@link #id}: copies the parent IDs of all rows of a trace into an array.
     *
     * @param idsOfRows the span IDs of those rows, at the same indexes
     */
    void read(RowRange rows, long[] idsOfRows, long[] target, int at) {
      codes.read(rows.from(), rows.to(), target, at);
      for (int span = at; span < at + rows.size(); span++) {
        long code = target[span];
        if (code >= NEAR) {
          target[span] = idsOfRows[span - distance(code)];
        } else {
          target[span] = code == NONE ? 0 : idElsewhere(rows.from() + span - at);
        }
      }
    }
  }
}
