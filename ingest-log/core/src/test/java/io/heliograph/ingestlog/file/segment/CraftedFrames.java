package io.heliograph.ingestlog.file.segment;

import com.google.common.primitives.Bytes;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.file.segment.SegmentHeader.Predecessor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Frames with correct checksums and any header, such as a faulty writer would produce. */
public final class CraftedFrames {

  public static final long MARKER = 77;

  private CraftedFrames() {}

  /** A correct frame with eight bytes of payload. */
  public static byte[] intact(long offset) {
    return frame(offset, FrameKind.LOGS, "t", 8, false);
  }

  /** A frame with eight stored bytes, which are not a Zstandard frame. */
  public static byte[] frame(
      long offset,
      @Nullable FrameKind kind,
      String tenant,
      int payloadLength,
      boolean isCompressed) {
    int crc = FrameLayout.payloadCrc(new byte[8], 0, 8);
    FrameHeader header =
        new FrameHeader(
            offset, offset, 0, crc, 8, payloadLength, 1, kind, tenant, null, isCompressed);
    byte[] bytes = new byte[header.frameBytes()];
    FrameLayout.encode(MARKER, header, bytes);
    return bytes;
  }

  /** Writes the only segment of a log. */
  public static void writeLog(Path directory, byte[]... frames) throws IOException {
    SegmentHeader header = new SegmentHeader(new UUID(1, 2), 1, 0, MARKER, Predecessor.NONE);
    Files.write(
        Files.createDirectories(directory).resolve(SegmentLayout.fileName(1)),
        Bytes.concat(SegmentLayout.encode(header).array(), Bytes.concat(frames)));
  }
}
