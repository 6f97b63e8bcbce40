package io.heliograph.storage.partition.format;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.file.UnknownVersionException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The framing of a page file; see docs/format/page-file.md for a diagram. Little-endian.
 *
 * <pre>
 *  file header, 32 bytes    u32 magic, u16 version, u16 0, u32 log partition, u32 0,
 *                           u64 start offset, u32 0, u32 crc32c
 *  frame header, 16 bytes   u32 magic, u32 page length, u32 page number, u32 crc32c
 *  page                     as io.heliograph.storage.page describes it
 *  footer, 24 bytes         u32 magic, u32 pages, u64 footer's offset, u32 0, u32 crc32c
 * </pre>
 *
 * Each checksum covers the bytes of its header before it.
 */
public final class PageFileLayout {

  public static final String FILE_NAME = "pages";

  /** That of its pages. Each version has only added features. */
  static final int VERSION = 3;

  public static final int FILE_HEADER_LENGTH = 32;
  public static final int FRAME_HEADER_LENGTH = 16;
  static final int FOOTER_LENGTH = 24;

  /** "HPGF", "HPGP" and "HPGE" read as little-endian. */
  private static final int FILE_MAGIC = 0x46475048;

  private static final int FRAME_MAGIC = 0x50475048;
  private static final int FOOTER_MAGIC = 0x45475048;

  private PageFileLayout() {}

  static ByteBuffer fileHeader(PartitionId id) {
    ByteBuffer out = buffer(FILE_HEADER_LENGTH);
    out.putInt(FILE_MAGIC).putShort((short) VERSION).putShort((short) 0);
    out.putInt(id.logPartition()).putInt(0).putLong(id.startOffset()).putInt(0);
    return appendChecksum(out);
  }

  /**
   * Checks the header of a partition's file.
   *
   * @throws IllegalArgumentException if it is corrupt or belongs to another partition
   * @throws UnknownVersionException if another version of the program wrote it
   */
  static void checkFileHeader(Path file, ByteBuffer header, PartitionId id) {
    ByteBuffer in = checkMagicAndChecksum(header, FILE_HEADER_LENGTH, FILE_MAGIC, "file header");
    UnknownVersionException.checkNotNewer(file, in.getShort(4), VERSION);
    PartitionId found = new PartitionId(in.getInt(8), in.getLong(16));
    checkArgument(
        found.equals(id), "page file belongs to another partition: %s (expected: %s)", found, id);
  }

  static ByteBuffer frameHeader(int pageLength, int pageNumber) {
    ByteBuffer out = buffer(FRAME_HEADER_LENGTH);
    return appendChecksum(out.putInt(FRAME_MAGIC).putInt(pageLength).putInt(pageNumber));
  }

  /** Checks that a frame header belongs to {@code pageNumber}, and returns the page length. */
  static int checkFrameHeader(ByteBuffer header, int pageNumber) {
    ByteBuffer in = checkMagicAndChecksum(header, FRAME_HEADER_LENGTH, FRAME_MAGIC, "frame header");
    int found = in.getInt(8);
    checkArgument(found == pageNumber, "wrong page number: %s (expected: %s)", found, pageNumber);
    return in.getInt(4);
  }

  static ByteBuffer footer(int pages, long offset) {
    ByteBuffer out = buffer(FOOTER_LENGTH);
    return appendChecksum(out.putInt(FOOTER_MAGIC).putInt(pages).putLong(offset).putInt(0));
  }

  static void checkFooter(ByteBuffer footer, int pages, long offset) {
    ByteBuffer in = checkMagicAndChecksum(footer, FOOTER_LENGTH, FOOTER_MAGIC, "footer");
    checkArgument(
        in.getInt(4) == pages, "wrong page count: %s (expected: %s)", in.getInt(4), pages);
    checkArgument(
        in.getLong(8) == offset,
        "wrong offset in the page file: %s (expected: %s)",
        in.getLong(8),
        offset);
  }

  private static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static ByteBuffer appendChecksum(ByteBuffer header) {
    return header.putInt(checksum(header, header.position())).flip();
  }

  private static ByteBuffer checkMagicAndChecksum(
      ByteBuffer header, int length, int magic, String subject) {
    ByteBuffer in = header.order(ByteOrder.LITTLE_ENDIAN);
    checkArgument(in.limit() == length, "%s: truncated (expected: %s bytes)", subject, length);
    checkArgument(in.getInt(0) == magic, "wrong magic of the %s: %s", subject, in.getInt(0));
    int crc = in.getInt(length - 4);
    checkArgument(crc == checksum(in, length - 4), "wrong crc32c of the %s: %s", subject, crc);
    return in;
  }

  private static int checksum(ByteBuffer header, int length) {
    CRC32C crc = new CRC32C();
    crc.update(header.duplicate().position(0).limit(length));
    return (int) crc.getValue();
  }
}
