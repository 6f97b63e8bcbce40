package io.heliograph.ingestlog.aside;

import com.google.common.base.Throwables;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A file with one dead-lettered frame: its metadata (the label), then the frame.
 *
 * <pre>
 * ┌───────┬─────────┬─────────────┬───────┬─────┬───────┬─────┐
 * │ magic │ version │ labelLength │ label │ crc │ frame │ crc │
 * │ 8     │ u32     │ u32         │       │ u32 │       │ u32 │
 * └───────┴─────────┴─────────────┴───────┴─────┴───────┴─────┘
 * </pre>
 *
 * <p>Both checksums are CRC32C. The first covers all bytes before it, the second covers the frame.
 */
final class DeadLetterFile {

  /** "HGASIDEF". */
  private static final long MAGIC = 0x4645_4449_5341_4748L;

  private static final int VERSION = 1;
  private static final int LABEL_OFFSET = 16;
  private static final int CRC_BYTES = 4;
  private static final int ERROR_LENGTH_MAX = 16 << 10;

  private DeadLetterFile() {}

  static void write(Path file, DeadLetterMetadata label, IngestFrame frame, Throwable error)
      throws IOException {
    ByteOutput labelBytes = new ByteOutput(DeadLetterMetadata.BYTES_MAX);
    label.encode(labelBytes);
    ByteOutput out =
        new ByteOutput(frame.payloadLength() + labelBytes.length() + 4 * ERROR_LENGTH_MAX);
    out.u64(MAGIC);
    out.u32(VERSION);
    out.u32(labelBytes.length());
    out.bytes(labelBytes);
    out.u32(Checksum.of(out.array(), 0, out.length()));
    int start = out.length();
    encode(frame, error, out);
    out.u32(Checksum.of(out.array(), start, out.length() - start));
    DurableFiles.writeAtomically(file, ByteBuffer.wrap(out.array(), 0, out.length()));
  }

  private static void encode(IngestFrame frame, Throwable error, ByteOutput out) {
    out.u8(frame.kind().code());
    out.string(frame.tenant());
    out.u64(frame.receivedUnixNanos());
    out.varint(frame.formatVersion());
    UUID requestId = frame.requestId();
    out.u8(requestId == null ? 0 : 1);
    if (requestId != null) {
      out.uuid(requestId);
    }
    String trace = Throwables.getStackTraceAsString(error);
    out.string(trace.substring(0, Math.min(trace.length(), ERROR_LENGTH_MAX)));
    out.byteString(frame.payload(), frame.payloadOffset(), frame.payloadLength());
  }

  /**
   * Reads only the label.
   *
   * @throws CorruptFileException if the label is corrupt
   */
  static DeadLetterMetadata readLabel(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return label(file, in.readNBytes(LABEL_OFFSET + DeadLetterMetadata.BYTES_MAX + CRC_BYTES));
    }
  }

  private static DeadLetterMetadata label(Path file, byte[] bytes) {
    try {
      ByteInput in = new ByteInput(bytes);
      if (in.u64() != MAGIC) {
        throw new CorruptBytesException(
            "wrong magic number in dead-letter file (expected: HGASIDEF)");
      }
      int version = in.u32();
      int end = LABEL_OFFSET + in.u32();
      check(bytes, 0, end);
      UnknownVersionException.check(file, version, VERSION);
      return DeadLetterMetadata.decode(in);
    } catch (CorruptBytesException e) {
      throw new CorruptFileException(file, 0, String.valueOf(e.getMessage()));
    }
  }

  private static void check(byte[] bytes, int start, int end) {
    ByteInput crc = new ByteInput(bytes, end);
    if (crc.u32() != Checksum.of(bytes, start, end - start)) {
      throw new CorruptBytesException("checksum mismatch");
    }
  }

  /**
   * Reads the frame, ready to be appended again.
   *
   * @throws CorruptFileException if any part of the file is corrupt
   */
  static IngestFrame readFrame(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    DeadLetterMetadata label = label(file, bytes);
    int start = LABEL_OFFSET + new ByteInput(bytes, LABEL_OFFSET - 4).u32() + CRC_BYTES;
    try {
      check(bytes, start, bytes.length - CRC_BYTES);
      return frame(new ByteInput(bytes, start), label.returnId());
    } catch (CorruptBytesException e) {
      throw new CorruptFileException(file, start, String.valueOf(e.getMessage()));
    }
  }

  private static IngestFrame frame(ByteInput in, UUID requestId) {
    FrameKind kind = FrameKind.ofCode(in.u8());
    String tenant = in.string();
    long received = in.u64();
    int formatVersion = in.size();
    in.skip(in.u8() == 0 ? 0 : 2 * Long.BYTES);
    in.skip(in.size());
    int length = in.size();
    int start = in.skip(length);
    return new IngestFrame(
        kind, tenant, received, formatVersion, in.array(), start, length, requestId);
  }
}
