package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.UnknownVersionException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/** A block's header, footer and size, which are sufficient to open it. Immutable. */
final class BlockEnds {

  /** The size of the output of {@link #encode}. */
  static final int ENCODED_BYTES = BlockLayout.HEADER_BYTES + BlockLayout.FOOTER_BYTES + Long.BYTES;

  private final ByteBuffer header;
  private final ByteBuffer footer;
  private final BlockSummary summary;

  private BlockEnds(Path path, ByteBuffer header, byte[] footerBytes, long sizeBytes) {
    this.header = header;
    footer = ByteBuffer.wrap(footerBytes).order(ByteOrder.LITTLE_ENDIAN);
    requireChecksum(path, sizeBytes - BlockLayout.FOOTER_BYTES);
    summary = summary(path, sizeBytes);
  }

  /**
   * Reads the header and footer of a block file.
   *
   * @throws CorruptFileException if they are corrupt
   * @throws UnknownVersionException if the format version is not supported
   */
  static BlockEnds read(ReadableFile file) {
    long size = requireSize(file.path(), file.sizeBytes());
    ByteBuffer header = header(file.path(), file.read(0, BlockLayout.HEADER_BYTES));
    UnknownVersionException.check(
        file.path(), header.getShort(BlockLayout.HEADER_VERSION), BlockLayout.VERSION);
    byte[] footer = new byte[BlockLayout.FOOTER_BYTES];
    file.read(size - footer.length, footer, 0, footer.length);
    return new BlockEnds(file.path(), header, footer, size);
  }

  /**
   * Reads the output of {@link #encode}. It describes an object, which may have any version.
   *
   * @throws CorruptFileException if the bytes are corrupt
   */
  static BlockEnds decode(Path path, ByteInput in) {
    ByteBuffer header = header(path, in.bytes(BlockLayout.HEADER_BYTES));
    byte[] footer = in.bytes(BlockLayout.FOOTER_BYTES);
    return new BlockEnds(path, header, footer, requireSize(path, in.u64()));
  }

  void encode(ByteOutput out) {
    out.bytes(header.array(), header.arrayOffset(), BlockLayout.HEADER_BYTES);
    out.bytes(footer.array());
    out.u64(summary.sizeBytes());
  }

  /** Whether the block can be read without a conversion. */
  boolean isCurrent() {
    return header.getShort(BlockLayout.HEADER_VERSION) == BlockLayout.VERSION;
  }

  BlockSummary summary() {
    return summary;
  }

  /** One of the footer's offsets; see {@link BlockLayout.Section}. */
  long offset(int section) {
    return footer.getLong(BlockLayout.FOOTER_SECTIONS + section * Long.BYTES);
  }

  private static long requireSize(Path path, long size) {
    if (size < BlockLayout.HEADER_BYTES + BlockLayout.FOOTER_BYTES) {
      throw new CorruptFileException(path, 0, "file is too short: " + size + " bytes");
    }
    return size;
  }

  private static ByteBuffer header(Path path, byte[] bytes) {
    ByteBuffer header = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    if (header.getInt(0) != BlockLayout.MAGIC) {
      throw new CorruptFileException(path, 0, "wrong magic number (expected: HGMB)");
    }
    if (header.getShort(BlockLayout.HEADER_VERSION) == BlockLayout.STUB_MARK) {
      throw new CorruptFileException(
          path, BlockLayout.HEADER_VERSION, "file is a stub, not a block");
    }
    return header;
  }

  private void requireChecksum(Path path, long offset) {
    int checksum = Checksum.of(footer.array(), 0, BlockLayout.FOOTER_CRC);
    if (footer.getInt(BlockLayout.FOOTER_MAGIC) != BlockLayout.MAGIC
        || footer.getInt(BlockLayout.FOOTER_CRC) != checksum) {
      throw new CorruptFileException(path, offset, "footer checksum mismatch");
    }
  }

  private BlockSummary summary(Path path, long sizeBytes) {
    int kind = header.getShort(BlockLayout.HEADER_KIND);
    return new BlockSummary(
        Decoding.at(path, BlockLayout.HEADER_KIND, () -> BlockKind.of(kind)),
        header.getLong(BlockLayout.HEADER_SEQUENCE),
        footer.getLong(BlockLayout.FOOTER_LEAST_TIME),
        footer.getLong(BlockLayout.FOOTER_GREATEST_TIME),
        footer.getInt(BlockLayout.FOOTER_SERIES_COUNT),
        footer.getLong(BlockLayout.FOOTER_POINT_COUNT),
        footer.getInt(BlockLayout.FOOTER_EXEMPLAR_COUNT),
        sizeBytes);
  }
}
