package io.heliograph.upgrade.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.JoinedFiles;
import io.heliograph.base.file.MemoryFile;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.metricstore.block.BlockFrames;
import io.heliograph.metricstore.block.BlockLayout;
import io.heliograph.metricstore.block.BlockLayout.Section;
import io.heliograph.metricstore.block.IndexWriter;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.paged.Spill;
import io.heliograph.upgrade.FileConversion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Converts a metric block of version 2. Its pages stay where they are, and get a new index:
 *
 * <pre>
 *   old   header | pages | parts | series | terms | locations | exemplars | footer
 *   new   header | pages | tables of the index | root         | exemplars | footer
 * </pre>
 */
final class UnpagedBlocks implements FileConversion {

  static final int VERSION = 2;

  /** The new index also lists the rows of each part, and a series has four parts. */
  private static final long LOOKUP_BYTES_PER_SERIES = 4L * Integer.BYTES;

  private static final int EMPTY_INDEX_BYTES = 2 << 10;

  @Override
  public boolean isOld(ReadableFile file) {
    return versionOf(file) == VERSION;
  }

  /** 0 if the file is missing, or is no block. */
  static int versionOf(Path path) throws IOException {
    if (!Files.isRegularFile(path)) {
      return 0;
    }
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      return versionOf(file);
    }
  }

  private static int versionOf(ReadableFile file) {
    if (file.sizeBytes() < BlockLayout.HEADER_BYTES) {
      return 0;
    }
    ByteInput header = new ByteInput(file.read(0, BlockLayout.HEADER_BYTES));
    return header.u32() == BlockLayout.MAGIC ? (short) header.u32() : 0;
  }

  /** An upper bound of a local block's size after its conversion. */
  static long sizeAfter(Path path) throws IOException {
    try (ReadableFile old = ReadableFile.openGrowing(path)) {
      BlockFrames block = BlockFrames.of(withCurrentHeader(old));
      long sectionBytes = old.sizeBytes() - block.offset(UnpagedIndex.PARTS);
      return old.sizeBytes()
          + sectionBytes
          + LOOKUP_BYTES_PER_SERIES * block.summary().seriesCount()
          + EMPTY_INDEX_BYTES;
    } catch (CorruptFileException e) {
      return Files.size(path) + EMPTY_INDEX_BYTES;
    }
  }

  @Override
  public ReadableFile convert(ReadableFile old) {
    ReadableFile file = withCurrentHeader(old);
    BlockFrames block = BlockFrames.of(file);
    Tail tail = new Tail(file, block.offset(UnpagedIndex.PARTS));
    long root =
        tail.putIndex(
            block,
            index -> {
              index.copyDefinitions();
              index.copyRows();
            });
    long exemplars = tail.putFrame(block.frame(block.offset(Section.EXEMPLARS.index())));
    long footer = file.sizeBytes() - BlockLayout.FOOTER_BYTES;
    return tail.finish(file.read(footer, BlockLayout.FOOTER_SECTIONS), root, exemplars);
  }

  /**
   * Converts a corrupt block so that the store quarantines it, and keeps all its bytes. The new
   * footer has no points, so it does not match the manifest. The new index has only an increment's
   * definitions, if they are intact, because later increments need them.
   */
  static ReadableFile convertCorrupt(ReadableFile old) {
    ReadableFile file = withCurrentHeader(old);
    Tail tail = new Tail(file, file.sizeBytes());
    byte[] noPoints = new byte[BlockLayout.FOOTER_SECTIONS];
    try {
      long root = tail.putIndex(BlockFrames.of(file), UnpagedIndex::copyDefinitions);
      return tail.finish(noPoints, root, 0);
    } catch (CorruptFileException e) {
      return tail.finish(noPoints, 0, 0);
    }
  }

  /** The store's reader of frames accepts the result, because the footer has kept its layout. */
  private static ReadableFile withCurrentHeader(ReadableFile old) {
    byte[] header = old.read(0, BlockLayout.HEADER_BYTES);
    header[BlockLayout.HEADER_VERSION] = BlockLayout.VERSION;
    return new JoinedFiles(
        old.path(),
        List.of(
            new MemoryFile(old.path(), header),
            new FilePart(old, header.length, old.sizeBytes() - header.length)));
  }

  /** The new bytes, which follow the first {@code start} bytes of a file. */
  private record Tail(ReadableFile file, long start, ByteOutput out) {

    Tail(ReadableFile file, long start) {
      this(file, start, new ByteOutput(1 << 12));
    }

    long putFrame(byte[] payload) {
      long offset = start + out.length();
      out.u32(payload.length);
      out.u32(Checksum.of(payload, 0, payload.length));
      out.bytes(payload);
      return offset;
    }

    /** Returns the offset of the root. */
    long putIndex(BlockFrames block, Consumer<UnpagedIndex> content) {
      // In memory, because a query of an evicted block must also work on a full disk.
      try (Spill spill = Spill.inMemory()) {
        IndexWriter index = new IndexWriter(spill, Effort.FAST);
        return Decoding.at(
            file.path(),
            start,
            () -> {
              content.accept(new UnpagedIndex(block, index, spill));
              return index.finish(this::putFrame);
            });
      }
    }

    /**
     * @param summary the footer's fields before the offsets
     */
    ReadableFile finish(byte[] summary, long root, long exemplars) {
      ByteBuffer footer =
          ByteBuffer.allocate(BlockLayout.FOOTER_BYTES).order(ByteOrder.LITTLE_ENDIAN).put(summary);
      footer.putLong(start).putLong(root).putLong(0).putLong(0).putLong(exemplars);
      footer.putInt(Checksum.of(footer.array(), 0, BlockLayout.FOOTER_CRC));
      out.bytes(footer.putInt(BlockLayout.MAGIC).array());
      return new JoinedFiles(
          file.path(),
          List.of(new FilePart(file, 0, start), new MemoryFile(file.path(), out.toByteArray())));
    }
  }
}
