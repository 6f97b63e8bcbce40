package io.heliograph.upgrade.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.block.BlockFrames;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.IndexLayout;
import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.block.IndexWriter;
import io.heliograph.metricstore.block.SealedSeriesWriter;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.Spill;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Passes the index of a version 2 block to the store's writer. It has four sections, each in one
 * compressed frame. The terms are not read, because the writer derives them from the parts.
 */
record UnpagedIndex(BlockFrames block, IndexWriter index, Spill spill) {

  // The sections, by their position among the footer's offsets.
  static final int PARTS = 0;
  private static final int SERIES = 1;
  private static final int PAGES = 3;

  /** Copies the series that an increment adds to its generation. */
  void copyDefinitions() {
    if (!isSealed()) {
      index.table(IndexLayout.Bytes.DEFINITIONS).addValue(section(PARTS).array());
    }
  }

  /** Copies everything else. */
  void copyRows() {
    ByteInput series = section(SERIES);
    int rows = series.size();
    if (isSealed()) {
      copySealedSeries(series, rows);
    } else {
      forEachRow(series, rows, 1, row -> index.addNumber(Math.toIntExact(row[0])));
    }
    forEachRow(series, rows, 5, row -> index.addChunk(row[0], row[1], row[2], row[3], row[4]));
    ByteInput pages = section(PAGES);
    forEachRow(pages, pages.size(), 2, index.table(Numbers.PAGES)::add);
    forEachRow(pages, pages.size(), 3, index.table(Numbers.TIME_COLUMNS)::add);
  }

  private void copySealedSeries(ByteInput series, int rows) {
    SealedSeriesWriter writer = new SealedSeriesWriter(spill);
    int[] ordinals = new int[PartKind.COUNT];
    forEachRow(
        series,
        rows,
        PartKind.COUNT,
        row -> {
          Arrays.setAll(ordinals, kind -> Math.toIntExact(row[kind]));
          writer.add(ordinals);
        });
    ByteInput in = section(PARTS);
    List<List<byte[]>> parts =
        PartKind.all().stream()
            .map(_ -> Stream.generate(in::byteString).limit(in.count()).toList())
            .toList();
    writer.finish((kind, ordinal) -> parts.get(kind.index()).get(ordinal), index);
  }

  private boolean isSealed() {
    return block.summary().kind() == BlockKind.SEALED;
  }

  private ByteInput section(int section) {
    return new ByteInput(block.compressedFrame(block.offset(section)));
  }

  private static void forEachRow(
      ByteInput in, int rows, int columnCount, Consumer<long[]> visitor) {
    VectorDecoder decoder = new VectorDecoder();
    long[][] columns = new long[columnCount][];
    Arrays.setAll(columns, _ -> VectorColumns.decode(decoder, in, rows));
    long[] values = new long[columnCount];
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columnCount; column++) {
        values[column] = columns[column][row];
      }
      visitor.accept(values);
    }
  }
}
