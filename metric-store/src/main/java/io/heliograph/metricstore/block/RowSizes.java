package io.heliograph.metricstore.block;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Attributes the bytes of a block file to its rows, using only the indexes. */
public final class RowSizes {

  private final BlockIndex index;
  private final double[] sizes;

  /** The start offsets of all pages, and the end offset of the last one, in ascending order. */
  private final long[] frames;

  private RowSizes(BlockIndex index, long[] exemplarPages, long pagesEnd) {
    this.index = index;
    this.sizes = new double[index.seriesCount()];
    long[] pages = IntStream.range(0, index.pages.size()).mapToLong(index::pageOffset).toArray();
    long[] summaries = IntStream.range(0, pages.length).mapToLong(index::summaryOffset).toArray();
    this.frames =
        Stream.of(pages, summaries, exemplarPages, new long[] {pagesEnd})
            .flatMapToLong(LongStream::of)
            .sorted()
            .toArray();
  }

  /**
   * Returns the size of each row; the sizes sum to the file size. The sections are divided equally,
   * and the pages by chunk length and exemplar count.
   */
  public static double[] of(PointScan scan) {
    BlockReader block = scan.block();
    long pagesEnd = block.summary().sizeBytes() - block.sectionBytes();
    ExemplarIndex.Places exemplars = block.exemplarPlaces();
    RowSizes rows = new RowSizes(scan.index(), exemplars.pageOffsets(), pagesEnd);
    rows.addChunks();
    rows.addExemplars(exemplars);
    double[] sizes = rows.sizes;
    double unit = pagesEnd / Arrays.stream(sizes).sum();
    Arrays.setAll(sizes, row -> unit * sizes[row] + (double) block.sectionBytes() / sizes.length);
    return sizes;
  }

  /** A chunk ends where the next one begins, or its page ends. */
  private void addChunks() {
    for (int row = 0; row < sizes.length; row++) {
      boolean isLast = row + 1 == sizes.length || index.page(row + 1) != index.page(row);
      long end = isLast ? frameEnd(index.pageOffset(index.page(row))) : chunkOffset(row + 1);
      sizes[row] = (double) (end - chunkOffset(row));
    }
  }

  private void addExemplars(ExemplarIndex.Places exemplars) {
    long bytes = LongStream.of(exemplars.pageOffsets()).map(page -> frameEnd(page) - page).sum();
    for (int row : exemplars.rows()) {
      sizes[row] += (double) bytes / exemplars.rows().length;
    }
  }

  /** The file offset of a row's chunk. */
  private long chunkOffset(int row) {
    return index.pageOffset(index.page(row)) + BlockLayout.FRAME_HEADER_BYTES + index.position(row);
  }

  private long frameEnd(long offset) {
    return frames[Arrays.binarySearch(frames, offset) + 1];
  }
}
