package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.metricstore.block.BlockLayout.Section;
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

  private BlockEnds(Path path, byte[] headerBytes, byte[] footerBytes, long sizeBytes) {
    header = ByteBuffer.wrap(headerBytes).order(ByteOrder.LITTLE_ENDIAN);
    footer = ByteBuffer.wrap(footerBytes).order(ByteOrder.LITTLE_ENDIAN);
    requireHeader(path);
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
    byte[] header = new byte[BlockLayout.HEADER_BYTES];
    file.read(0, header, 0, header.length);
    byte[] footer = new byte[BlockLayout.FOOTER_BYTES];
    file.read(size - footer.length, footer, 0, footer.length);
    return new BlockEnds(file.path(), header, footer, size);
  }

  /** Reads the output of {@link #encode}; fails like {@link #read}. */
  static BlockEnds decode(Path path, ByteInput in) {
    byte[] header = in.bytes(BlockLayout.HEADER_BYTES);
    byte[] footer = in.bytes(BlockLayout.FOOTER_BYTES);
    return new BlockEnds(path, header, footer, requireSize(path, in.u64()));
  }

  void encode(ByteOutput out) {
    out.bytes(header.array());
    out.bytes(footer.array());
    out.u64(summary.sizeBytes());
  }

  boolean isPaged() {
    return header.getShort(BlockLayout.HEADER_VERSION) != BlockLayout.UNPAGED_VERSION;
  }

  BlockSummary summary() {
    return summary;
  }

  /** The file offset of a section's frame. */
  long offset(Section section) {
    return footer.getLong(BlockLayout.FOOTER_SECTIONS + section.index() * Long.BYTES);
  }

  private static long requireSize(Path path, long size) {
    if (size < BlockLayout.HEADER_BYTES + BlockLayout.FOOTER_BYTES) {
      throw new CorruptFileException(path, 0, "file is too short: " + size + " bytes");
    }
    return size;
  }

  private void requireHeader(Path path) {
    if (header.getInt(0) != BlockLayout.MAGIC) {
      throw new CorruptFileException(path, 0, "wrong magic number (expected: HGMB)");
    }
    int version = header.getShort(BlockLayout.HEADER_VERSION);
    UnknownVersionException.check(path, version, BlockLayout.UNPAGED_VERSION, BlockLayout.VERSION);
    if (version == BlockLayout.STUB_VERSION) {
      throw new CorruptFileException(
          path, BlockLayout.HEADER_VERSION, "file is a stub, not a block");
    }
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
