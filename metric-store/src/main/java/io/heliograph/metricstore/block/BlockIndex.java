package io.heliograph.metricstore.block;

import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.paged.ByteTable;
import io.heliograph.metricstore.paged.NumberPage;
import io.heliograph.metricstore.paged.NumberTable;
import io.heliograph.metricstore.paged.PageCache;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A block's series index: the chunk location and time range of each series, and for a sealed block
 * also its parts and their terms. Thread-safe.
 *
 * <p>Pages load on demand, so the caller must hold a reference to the block, and any method may
 * throw a {@link io.heliograph.base.file.CorruptFileException}.
 */
public final class BlockIndex implements SeriesIndex, PageCache.Page {

  final IndexTables tables;
  final NumberTable pages;
  final NumberTable timeColumns;
  final NumberTable chunks;
  final NumberTable numbers;
  private final NumberTable rows;
  private final NumberTable ordinals;
  private final NumberTable partEnds;
  private final NumberTable partRows;
  private final ByteTable parts;
  private final List<BlockTerms> terms;

  BlockIndex(IndexTables tables) {
    this.tables = tables;
    pages = tables.table(Numbers.PAGES);
    timeColumns = tables.table(Numbers.TIME_COLUMNS);
    chunks = tables.table(Numbers.CHUNKS);
    numbers = tables.table(Numbers.NUMBERS);
    rows = tables.table(Numbers.ROWS);
    ordinals = tables.table(Numbers.SERIES);
    partEnds = tables.table(Numbers.PART_ENDS);
    partRows = tables.table(Numbers.PART_ROWS);
    parts = tables.table(Bytes.PARTS);
    terms = PartKind.all().stream().map(kind -> new BlockTerms(kind, tables)).toList();
  }

  /** The approximate memory that a holder of the index retains. It excludes the cached pages. */
  @Override
  public long sizeBytes() {
    return tables.sizeBytes();
  }

  /** Loads pages until they take {@code bytesMax}, and returns their memory. */
  public long load(long bytesMax) {
    return tables.load(bytesMax);
  }

  @Override
  public int seriesCount() {
    return chunks.size();
  }

  @Override
  public int seriesCount(PartKind kind, int ordinal) {
    int part = tables.entryOf(kind, ordinal);
    return endOfRows(part) - endOfRows(part - 1);
  }

  /** Tests the rows in ascending order. */
  @Override
  public boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    int part = tables.entryOf(kind, ordinal);
    int end = endOfRows(part);
    for (int at = endOfRows(part - 1); at < end; at++) {
      // Rows are sorted by metric, so PART_ROWS starts with 0, 1, 2 and so on.
      if (test.test(kind == PartKind.METRIC ? at : partRows.intAt(0, at))) {
        return true;
      }
    }
    return false;
  }

  private int endOfRows(int part) {
    return part < 0 ? 0 : partEnds.intAt(0, part);
  }

  @Override
  public boolean isSorted() {
    return true;
  }

  @Override
  public boolean isDefined(int series) {
    return true;
  }

  @Override
  public int partCount(PartKind kind) {
    return tables.partCount(kind);
  }

  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return true;
  }

  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return parts.key(tables.entryOf(kind, ordinal));
  }

  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    return parts.keyHash(tables.entryOf(kind, ordinal));
  }

  @Override
  public TermLookup terms(PartKind kind) {
    return terms.get(kind.index());
  }

  /** Loads no page of rows for a metric: a selection rejects most of a pod's rows by that alone. */
  @Override
  public int ordinal(PartKind kind, int series) {
    NumberPage page =
        kind == PartKind.METRIC ? ordinals.cachedPageOf(series) : ordinals.pageOf(series);
    return page == null ? searchMetric(series) : page.intAt(kind.index(), series);
  }

  @Override
  public void ordinals(PartKind kind, int from, int to, int[] into) {
    for (int row = from; row < to; ) {
      int end = Math.min(to, row - row % NumberPage.ENTRIES + NumberPage.ENTRIES);
      NumberPage page = ordinals.pageOf(row);
      for (; row < end; row++) {
        into[row - from] = page.intAt(kind.index(), row);
      }
    }
  }

  private int searchMetric(int row) {
    int low = 0;
    int high = partCount(PartKind.METRIC) - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (endOfRows(middle) <= row) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns an increment's row for a series number of its generation; negative if it has none. */
  public int rowOf(int number) {
    return number < rows.size() ? rows.intAt(0, number) - 1 : -1;
  }

  /** The number of an increment's series in its generation. */
  public int number(int row) {
    return numbers.intAt(0, row);
  }

  /** Adds the numbers of an increment's series. */
  public void addNumbers(BitSet target) {
    for (int row = 0; row < numbers.size(); row++) {
      target.set(number(row));
    }
  }

  /** The number of the page that has a row's chunk. */
  int page(int row) {
    return chunks.intAt(IndexLayout.PAGE, row);
  }

  /** The position of a row's chunk in its page. */
  int position(int row) {
    return chunks.intAt(IndexLayout.POSITION, row);
  }

  long pageOffset(int page) {
    return pages.longAt(IndexLayout.PAGE_OFFSET, page);
  }

  /** The offset of a page's summaries; 0 if it has none. */
  long summaryOffset(int page) {
    return pages.longAt(IndexLayout.SUMMARY_OFFSET, page);
  }

  /** The number of chunks before a series' chunk in its page. */
  int chunkInPage(int row) {
    int first = row;
    while (position(first) > 0) {
      first--;
    }
    return row - first;
  }

  public int pointCount(int row) {
    return chunks.intAt(IndexLayout.COUNT, row);
  }

  public long firstTime(int row) {
    return chunks.longAt(IndexLayout.FIRST_TIME, row);
  }

  public long lastTime(int row) {
    return firstTime(row) + chunks.longAt(IndexLayout.TIME_SPAN, row);
  }

  /** Whether the time range of a row's points overlaps {@code [startUnixNanos, endUnixNanos)}. */
  public boolean overlaps(int row, long startUnixNanos, long endUnixNanos) {
    NumberPage page = chunks.pageOf(row);
    long first = page.longAt(IndexLayout.FIRST_TIME, row);
    return first < endUnixNanos
        && first + page.longAt(IndexLayout.TIME_SPAN, row) >= startUnixNanos;
  }
}
