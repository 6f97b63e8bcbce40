package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.metricstore.paged.CompressedFrames;
import io.heliograph.metricstore.paged.FrameSource;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.function.IntFunction;

/** Reads the frames between a block's header and its footer. Thread-safe. */
public final class BlockFrames implements FrameSource {

  private final ReadableFile file;
  private final BlockEnds ends;

  BlockFrames(ReadableFile file, BlockEnds ends) {
    this.file = file;
    this.ends = ends;
  }

  /**
   * Reads the header and the footer of a file, which the caller keeps open.
   *
   * @throws CorruptFileException if they are corrupt
   * @throws io.heliograph.base.file.UnknownVersionException if the version is not the current one
   */
  public static BlockFrames of(ReadableFile file) {
    return new BlockFrames(file, BlockEnds.read(file));
  }

  @Override
  public Path path() {
    return file.path();
  }

  public BlockSummary summary() {
    return ends.summary();
  }

  /** One of the footer's offsets; see {@link BlockLayout.Section}. */
  public long offset(int section) {
    return ends.offset(section);
  }

  /** The size of everything after the pages. */
  long sectionBytes() {
    return summary().sizeBytes() - offset(BlockLayout.Section.INDEX.index());
  }

  @Override
  public byte[] frame(long offset) {
    return frame(offset, byte[]::new).array();
  }

  /**
   * Reads and verifies a frame's payload into an array that may be longer than the payload.
   *
   * @param arrays returns an array of at least the given length
   */
  ByteBuffer frame(long offset, IntFunction<byte[]> arrays) {
    if (offset < BlockLayout.HEADER_BYTES || offset > end() - BlockLayout.FRAME_HEADER_BYTES) {
      throw new CorruptFileException(path(), offset, "frame offset is out of bounds");
    }
    ByteBuffer header =
        ByteBuffer.allocate(BlockLayout.FRAME_HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    file.read(offset, header.array(), 0, BlockLayout.FRAME_HEADER_BYTES);
    int length = header.getInt(0);
    if (length < 0
        || length > BlockLayout.FRAME_BYTES_MAX
        || length > end() - offset - BlockLayout.FRAME_HEADER_BYTES) {
      throw new CorruptFileException(path(), offset, "invalid frame length: " + length);
    }
    byte[] payload = arrays.apply(length);
    file.read(offset + BlockLayout.FRAME_HEADER_BYTES, payload, 0, length);
    if (header.getInt(4) != Checksum.of(payload, 0, length)) {
      throw new CorruptFileException(path(), offset, "frame checksum mismatch");
    }
    return ByteBuffer.wrap(payload, 0, length);
  }

  /** Reads, verifies and decompresses the payload of the frame at {@code offset}. */
  public byte[] compressedFrame(long offset) {
    return Decoding.at(path(), offset, () -> CompressedFrames.decompress(frame(offset)));
  }

  /** Reads the whole file, and verifies all checksums. */
  void verify() {
    BlockEnds.read(file);
    long at = BlockLayout.HEADER_BYTES;
    while (at < end()) {
      at += BlockLayout.FRAME_HEADER_BYTES + frame(at).length;
    }
  }

  private long end() {
    return summary().sizeBytes() - BlockLayout.FOOTER_BYTES;
  }
}
