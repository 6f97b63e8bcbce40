package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.tree.SpanParents;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.function.IntToLongFunction;

/**
 * The parents of a page's spans.
 *
 * <p>A parent is nearly always a span of the same trace in the same page, a few rows away: its
 * distance takes a byte where its ID, which is random, takes eight. So each span has a number: 0,
 * no parent was sent; 1, the parent's ID is the next one of a second column; 2 and above, the
 * parent is in the row that is {@code zigzag(number - 2)} above. Confined to the thread of its page
 * builder.
 */
final class ParentColumns implements SpanParents.Spans {

  private static final int NONE = 0;
  private static final int ELSEWHERE = 1;
  private static final int NEAR = 2;

  /** Traces up to this size are searched span by span. */
  private static final int SMALL_TRACE = 16;

  private final LongColumnBuilder codes;
  private final BytesColumnBuilder ids;
  private long[] spanIds = new long[SMALL_TRACE];
  private long[] parentIds = new long[SMALL_TRACE];
  private boolean[] sent = new boolean[SMALL_TRACE];
  private int[] kinds = new int[SMALL_TRACE];
  private int[] services = new int[SMALL_TRACE];
  private int[] parents = new int[SMALL_TRACE];
  private int size;

  ParentColumns(PageBuilder page) {
    codes = page.longs(SpanColumns.PARENT);
    ids = page.fixed(SpanColumns.PARENT_ID, SpanId.BYTES);
    page.onClear(() -> size = 0);
  }

  /**
   * Adds a span of the trace that has begun.
   *
   * @param parentId as sent: empty, or a span ID's length
   * @param service number that its service has in the page
   */
  void add(long spanId, Slice parentId, int kind, int service) {
    if (size == spanIds.length) {
      spanIds = Arrays.copyOf(spanIds, 2 * size);
      parentIds = Arrays.copyOf(parentIds, 2 * size);
      sent = Arrays.copyOf(sent, 2 * size);
      kinds = Arrays.copyOf(kinds, 2 * size);
      services = Arrays.copyOf(services, 2 * size);
      parents = new int[2 * size];
    }
    spanIds[size] = spanId;
    sent[size] = !parentId.isEmpty();
    parentIds[size] = sent[size] ? SpanId.valueAt(parentId.array(), parentId.offset()) : 0;
    kinds[size] = kind;
    services[size] = service;
    size++;
  }

  /**
   * Ends a trace: all of its spans that this page has are there.
   *
   * @return the number of each span's parent among them, as {@link SpanParents} finds it; negative
   *     if it isn't there. Valid until the next span is added
   */
  int[] endTrace() {
    boolean hasRepeatedIds = size <= SMALL_TRACE ? encodeSmall() : encodeLarge();
    if (hasRepeatedIds) {
      SpanParents.placeShared(this, parents);
    }
    size = 0;
    return parents;
  }

  /** Encodes the parents; returns whether several spans have the same ID. */
  private boolean encodeSmall() {
    boolean hasRepeatedIds = false;
    for (int span = 0; span < size; span++) {
      encode(span, findNear(parentIds[span]));
      hasRepeatedIds |= findNear(spanIds[span]) != span;
    }
    return hasRepeatedIds;
  }

  private boolean encodeLarge() {
    LongMap rows = new LongMap(size);
    for (int span = 0; span < size; span++) {
      rows.putIfAbsent(spanIds[span], span);
    }
    for (int span = 0; span < size; span++) {
      encode(span, rows.get(parentIds[span]));
    }
    return rows.size() < size;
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
    parents[span] = sent[span] ? parent : LongMap.ABSENT;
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

  @Override
  public int size() {
    return size;
  }

  @Override
  public long spanId(int span) {
    return spanIds[span];
  }

  @Override
  public long parentSpanId(int span) {
    return parentIds[span];
  }

  @Override
  public int kind(int span) {
    return kinds[span];
  }

  @Override
  public int service(int span) {
    return services[span];
  }

  /** They come so. */
  @Override
  public int byStart(int place) {
    return place;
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
    private final RunningSum elsewhere;

    /**
     * @param spanIds of the page's rows
     */
    Reader(PageReader page, IntToLongFunction spanIds) {
      this.codes = page.longs(SpanColumns.PARENT);
      this.ids = page.bytes(SpanColumns.PARENT_ID);
      this.spanIds = spanIds;
      this.elsewhere = new RunningSum(row -> codes.at(row) == ELSEWHERE ? 1 : 0);
    }

    /** Whether an ID was sent, be it zeros. */
    boolean isSent(int row) {
      return codes.at(row) != NONE;
    }

    /**
     * By row: the first row of its trace that has its parent's ID, or {@link SpanParents#ABSENT}.
     */
    int[] rows() {
      int[] rows = codes.toInts();
      for (int row = 0; row < rows.length; row++) {
        rows[row] = rows[row] >= NEAR ? row - distance(rows[row]) : SpanParents.ABSENT;
      }
      return rows;
    }

    /** The parent's ID; 0 where none was sent, and where zeros were sent. */
    long id(int row) {
      long code = codes.at(row);
      if (code >= NEAR) {
        return spanIds.applyAsLong(row - distance(code));
      }
      return code == NONE ? 0 : SpanId.valueAt(ids.data(), ids.start(elsewhere.before(row)));
    }

    /**
     * Writes the parents' IDs of some rows, all of a trace, into an array; the same as {@link #id}.
     *
     * @param idsOfRows has the span IDs of those rows, at the same place
     */
    void read(RowRange rows, long[] idsOfRows, long[] target, int at) {
      int next = elsewhere.before(rows.from());
      codes.read(rows.from(), rows.to(), target, at);
      for (int span = at; span < at + rows.size(); span++) {
        long code = target[span];
        if (code >= NEAR) {
          target[span] = idsOfRows[span - distance(code)];
        } else {
          target[span] = code == NONE ? 0 : SpanId.valueAt(ids.data(), ids.start(next++));
        }
      }
    }
  }
}
