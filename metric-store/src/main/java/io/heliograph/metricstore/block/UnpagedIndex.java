package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.metricstore.block.BlockLayout.Section;
import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.MemoryFrames;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.paged.Spill;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Reads the index of a version 2 block. Confined to one thread.
 *
 * <p>Each of its sections is one compressed frame, so nothing can seek in it, and a query over many
 * blocks cannot hold them all decoded. They are therefore converted, one at a time, into the
 * compressed tables of the current version. Those stay in memory, and the file is not changed.
 */
final class UnpagedIndex {

  /** A term with more parts has a Roaring bitmap instead of a list. */
  private static final int LIST_MAX = 16;

  private final IndexWriter index;
  private final VectorDecoder decoder = new VectorDecoder();

  private UnpagedIndex(Spill spill) {
    index = new IndexWriter(spill, Effort.FAST);
  }

  static IndexTables convert(BlockReader block, PageCache cache) {
    MemoryFrames frames = new MemoryFrames(block.path());
    try (Spill spill = Spill.inMemory()) {
      long root =
          block.decode(
              block.ends().offset(Section.SERIES),
              () -> new UnpagedIndex(spill).copy(block, frames));
      return IndexTables.open(frames, root, cache);
    }
  }

  private long copy(BlockReader block, MemoryFrames frames) {
    boolean isSealed = block.summary().kind() == BlockKind.SEALED;
    if (isSealed) {
      copyParts(block.section(Section.PARTS));
      copyTerms(block.section(Section.TERMS));
    }
    copySeries(block.section(Section.SERIES), isSealed);
    ByteInput pages = block.section(Section.PAGES);
    forEachRow(pages, pages.size(), 2, index.table(Numbers.PAGES)::add);
    forEachRow(pages, pages.size(), 3, index.table(Numbers.TIME_COLUMNS)::add);
    return index.finish(frames);
  }

  private void copyParts(ByteInput in) {
    for (PartKind kind : PartKind.all()) {
      for (int remaining = in.count(); remaining > 0; remaining--) {
        index.addPart(kind, in.byteString());
      }
    }
  }

  private void copySeries(ByteInput in, boolean isSealed) {
    int rows = in.size();
    if (isSealed) {
      forEachRow(in, rows, PartKind.COUNT, index.table(Numbers.SERIES)::add);
    } else {
      forEachRow(in, rows, 1, row -> index.addNumber(Math.toIntExact(row[0])));
    }
    forEachRow(in, rows, 5, row -> index.addChunk(row[0], row[1], row[2], row[3], row[4]));
  }

  private void forEachRow(ByteInput in, int rows, int columnCount, Consumer<long[]> visitor) {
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

  private void copyTerms(ByteInput section) {
    for (PartKind kind : PartKind.all()) {
      int length = section.size();
      copyTerms(
          new ByteInput(section.array(), section.skip(length), length),
          new TermWriter(kind, index));
    }
  }

  private static void copyTerms(ByteInput in, TermWriter terms) {
    for (int groups = in.count(); groups > 0; groups--) {
      in.varint();
    }
    byte[] term = {};
    while (in.remaining() > 0) {
      int shared = in.size("shared bytes", term.length);
      int rest = in.count();
      term = Arrays.copyOf(term, shared + rest);
      System.arraycopy(in.array(), in.skip(rest), term, shared, rest);
      terms.add(term, postings(in));
    }
    terms.finish();
  }

  private static Postings postings(ByteInput in) {
    Postings postings = new Postings();
    int count = in.size();
    if (count > LIST_MAX) {
      bitmap(in).forEach((int part) -> postings.add(part));
      return postings;
    }
    int part = 0;
    for (int i = 0; i < count; i++) {
      part += in.size();
      postings.add(part);
    }
    return postings;
  }

  private static RoaringBitmap bitmap(ByteInput in) {
    int size = in.size();
    RoaringBitmap parts = new RoaringBitmap();
    try {
      parts.deserialize(ByteBuffer.wrap(in.array(), in.skip(size), size));
    } catch (IOException e) {
      throw new CorruptBytesException(
          "cannot decode the bitmap of an index term: " + e.getMessage());
    }
    return parts;
  }
}
