package io.heliograph.ingestlog.file.excerpt;

import io.heliograph.base.file.UnknownVersionException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * An excerpt of the log: its header twice, then the frames as stored in their segment.
 *
 * <pre>
 *  0       8         12    16            32       40           48            56         64
 * ┌───────┬─────────┬─────┬─────────────┬────────┬────────────┬─────────────┬──────────┐
 * │ magic │ version │ crc │ incarnation │ marker │ fromOffset │ firstOffset │ toOffset │
 * │ 8     │ u32     │ u32 │ 16          │ u64    │ u64        │ u64         │ u64      │
 * └───────┴─────────┴─────┴─────────────┴────────┴────────────┴─────────────┴──────────┘
 * </pre>
 *
 * <p>The checksum is CRC32C of the header excluding the checksum field.
 */
final class ExcerptLayout {

  /** "HGSHPLOG". */
  static final long MAGIC = 0x474F_4C50_4853_4748L;

  /**
   * Frames use the layout of segment version 2, so a new segment version requires a new version
   * here.
   */
  static final int VERSION = 1;

  static final int HEADER_BYTES = 64;

  /** Byte position of the first frame. */
  static final int FRAMES_START = 2 * HEADER_BYTES;

  private static final int VERSION_AT = 8;
  private static final int CRC_AT = 12;
  private static final int INCARNATION_AT = 16;
  private static final int MARKER_AT = 32;
  private static final int FROM_AT = 40;
  private static final int FIRST_AT = 48;
  private static final int TO_AT = 56;

  /**
   * An excerpt's header. The excerpt has a frame for each offset from {@code firstOffset}
   * (inclusive) to {@code toOffset} (exclusive). The offsets from {@code fromOffset} up to {@code
   * firstOffset} were never assigned.
   */
  record Header(UUID incarnation, long marker, long fromOffset, long firstOffset, long toOffset) {}

  private ExcerptLayout() {}

  /** Both copies of the header. */
  static byte[] encode(Header header) {
    ByteBuffer bytes = ByteBuffer.allocate(FRAMES_START).order(ByteOrder.LITTLE_ENDIAN);
    for (int start = 0; start < FRAMES_START; start += HEADER_BYTES) {
      bytes
          .putLong(start, MAGIC)
          .putInt(start + VERSION_AT, VERSION)
          .putLong(start + INCARNATION_AT, header.incarnation().getMostSignificantBits())
          .putLong(start + INCARNATION_AT + 8, header.incarnation().getLeastSignificantBits())
          .putLong(start + MARKER_AT, header.marker())
          .putLong(start + FROM_AT, header.fromOffset())
          .putLong(start + FIRST_AT, header.firstOffset())
          .putLong(start + TO_AT, header.toOffset())
          .putInt(start + CRC_AT, crc(bytes, start));
    }
    return bytes.array();
  }

  /**
   * The first intact copy of the header; null if there is none.
   *
   * @throws UnknownVersionException if another version of the program wrote it
   */
  static @Nullable Header decode(Path path, ByteBuffer bytes) {
    bytes.order(ByteOrder.LITTLE_ENDIAN);
    for (int start = 0; start + HEADER_BYTES <= bytes.limit(); start += HEADER_BYTES) {
      if (bytes.getLong(start) == MAGIC && bytes.getInt(start + CRC_AT) == crc(bytes, start)) {
        UnknownVersionException.check(path, bytes.getInt(start + VERSION_AT), VERSION);
        return new Header(
            new UUID(
                bytes.getLong(start + INCARNATION_AT), bytes.getLong(start + INCARNATION_AT + 8)),
            bytes.getLong(start + MARKER_AT),
            bytes.getLong(start + FROM_AT),
            bytes.getLong(start + FIRST_AT),
            bytes.getLong(start + TO_AT));
      }
    }
    return null;
  }

  private static int crc(ByteBuffer bytes, int start) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(start, CRC_AT));
    crc.update(bytes.slice(start + INCARNATION_AT, HEADER_BYTES - INCARNATION_AT));
    return (int) crc.getValue();
  }
}
