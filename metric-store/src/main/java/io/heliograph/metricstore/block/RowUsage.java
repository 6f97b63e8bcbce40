package io.heliograph.metricstore.block;

import static io.heliograph.metricstore.block.IndexLayout.FIRST_TIME;
import static io.heliograph.metricstore.block.IndexLayout.TIME_SPAN;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.metricstore.paged.NumberPage;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Attributes the points and bytes of a block file to its rows, using only the indexes. The sizes
 * sum to the file size: the sections are divided equally, and the pages by chunk length and
 * exemplar count.
 *
 * <p>It reads each page of the index once, in order. It does not add them to the cache, where
 * millions of rows would displace the pages of queries. Confined to one thread.
 */
public final class RowUsage {

  /** Receives the rows that overlap a time range. */
  public interface Visitor {

    /**
     * The group of a series; negative if it does not count. Adjacent rows of one group are added
     * together.
     *
     * @param series the row of a sealed block, or the series number in an increment's generation
     */
    int groupOf(int series);

    /**
     * Receives the part of some rows that is inside the range.
     *
     * @param isCut whether it was prorated by time
     */
    void add(int group, double points, double sizeBytes, boolean isCut);
  }

  private final BlockIndex index;
  private final boolean isIncrement;
  private final long startUnixNanos;
  private final long endUnixNanos;
  private final Visitor visitor;

  /** Whether the range covers the block, so that the times of its rows are not needed. */
  private final boolean isWhole;

  /** By page of chunks: the bytes of all chunks before it. The last element is their total. */
  private final long[] pageStarts;

  /** The row of each exemplar, in ascending order. */
  private final int[] exemplarRows;

  private final double bytesPerExemplar;
  private final double sectionBytesPerRow;

  /** Adds time columns, summaries and frame headers to the bytes of chunks and exemplars. */
  private final double overheadFactor;

  private int nextExemplar;

  private RowUsage(PointScan scan, long startUnixNanos, long endUnixNanos, Visitor visitor) {
    this.startUnixNanos = startUnixNanos;
    this.endUnixNanos = endUnixNanos;
    this.visitor = visitor;
    index = scan.index();
    BlockReader block = scan.block();
    isWhole = block.summary().isWithin(startUnixNanos, endUnixNanos);
    isIncrement = block.summary().kind() == BlockKind.INCREMENT;
    long pagesEnd = block.summary().sizeBytes() - block.sectionBytes();
    ExemplarIndex.Places exemplars = block.exemplarPlaces();
    long[] pages = IntStream.range(0, index.pages.size()).mapToLong(index::pageOffset).toArray();
    long[] summaries = IntStream.range(0, pages.length).mapToLong(index::summaryOffset).toArray();
    long[] frames =
        Stream.of(pages, summaries, exemplars.pageOffsets(), new long[] {pagesEnd})
            .flatMapToLong(LongStream::of)
            .sorted()
            .toArray();
    exemplarRows = exemplars.rows();
    long exemplarBytes =
        LongStream.of(exemplars.pageOffsets()).map(page -> frameBytes(frames, page)).sum();
    pageStarts = new long[index.page(index.seriesCount() - 1) + 2];
    for (int page = 0; page + 1 < pageStarts.length; page++) {
      pageStarts[page + 1] =
          pageStarts[page]
              + frameBytes(frames, index.pageOffset(page))
              - BlockLayout.FRAME_HEADER_BYTES;
    }
    bytesPerExemplar = (double) exemplarBytes / Math.max(1, exemplarRows.length);
    sectionBytesPerRow = (double) block.sectionBytes() / index.seriesCount();
    overheadFactor = (double) pagesEnd / (pageStarts[pageStarts.length - 1] + exemplarBytes);
  }

  /** Visits the rows that may have points in {@code [startUnixNanos, endUnixNanos)}. */
  public static void forEach(
      PointScan scan, long startUnixNanos, long endUnixNanos, Visitor visitor) {
    if (scan.index().seriesCount() > 0) {
      new RowUsage(scan, startUnixNanos, endUnixNanos, visitor).visitAll();
    }
  }

  private void visitAll() {
    int count = index.seriesCount();
    NumberPage chunks = index.chunks.uncachedPageOf(0, !isWhole);
    for (int from = 0; from < count; from += NumberPage.ENTRIES) {
      int to = Math.min(count, from + NumberPage.ENTRIES);
      NumberPage next = to < count ? index.chunks.uncachedPageOf(to, !isWhole) : chunks;
      visitPage(from, to, chunks, next);
      chunks = next;
    }
  }

  /**
   * Visits the rows of one page of the index, in runs with the same group and times. The series of
   * one scrape have the same times.
   *
   * @param next the page that has the row {@code to}, if there is such a row
   */
  private void visitPage(int from, int to, NumberPage chunks, NumberPage next) {
    NumberPage numbers = isIncrement ? index.numbers.uncachedPageOf(from, false) : null;
    for (int row = from; row < to; ) {
      int first = row;
      int group = groupOf(numbers, first);
      long points = 0;
      do {
        points += chunks.intAt(IndexLayout.COUNT, row++);
      } while (row < to && groupOf(numbers, row) == group && hasSameOverlap(chunks, first, row));
      int exemplars = takeExemplarsBefore(row);
      double overlap = isWhole ? 1 : overlap(chunks, first);
      if (group >= 0 && overlap > 0) {
        long chunkBytes = chunkStart(row < to ? chunks : next, row) - chunkStart(chunks, first);
        double sizeBytes =
            overheadFactor * (chunkBytes + bytesPerExemplar * exemplars)
                + sectionBytesPerRow * (row - first);
        visitor.add(group, overlap * points, overlap * sizeBytes, overlap < 1);
      }
    }
  }

  private int groupOf(@Nullable NumberPage numbers, int row) {
    return visitor.groupOf(numbers == null ? row : numbers.intAt(0, row));
  }

  private boolean hasSameOverlap(NumberPage chunks, int row, int other) {
    return isWhole
        || (chunks.longAt(FIRST_TIME, row) == chunks.longAt(FIRST_TIME, other)
            && chunks.longAt(TIME_SPAN, row) == chunks.longAt(TIME_SPAN, other));
  }

  /** The fraction of a row's time that is inside the range. */
  private double overlap(NumberPage chunks, int row) {
    long first = chunks.longAt(FIRST_TIME, row);
    long last = first + chunks.longAt(TIME_SPAN, row);
    return first >= endUnixNanos || last < startUnixNanos
        ? 0
        : (Math.min(last, endUnixNanos - 1) - Math.max(first, startUnixNanos) + 1.0)
            / (last - first + 1.0);
  }

  /** The bytes of all chunks before a row, which may be the number of rows. */
  private long chunkStart(NumberPage chunks, int row) {
    if (row == index.seriesCount()) {
      return pageStarts[pageStarts.length - 1];
    }
    int page = chunks.intAt(IndexLayout.PAGE, row);
    if (page < 0 || page + 1 >= pageStarts.length) {
      throw index.chunks.corrupt(new CorruptBytesException("page out of order: " + page));
    }
    return pageStarts[page] + chunks.intAt(IndexLayout.POSITION, row);
  }

  /** The number of exemplars before a row that no earlier call has counted. */
  private int takeExemplarsBefore(int row) {
    int first = nextExemplar;
    while (nextExemplar < exemplarRows.length && exemplarRows[nextExemplar] < row) {
      nextExemplar++;
    }
    return nextExemplar - first;
  }

  /**
   * @param frames the offsets of all frames, and the end of the last one, in ascending order
   */
  private static long frameBytes(long[] frames, long offset) {
    return frames[Arrays.binarySearch(frames, offset) + 1] - offset;
  }
}
