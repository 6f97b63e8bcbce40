package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The format of a record's value; see {@code docs/format/kafka-log.md}. It has no checksum, because
 * Kafka's batches have one.
 *
 * <pre>
 * │ magic │ version │ kind │ flags │ tenantLength │ topicTag │ baseOffset │ continuedOffset │
 * │ received │ payloadLength │ formatVersion │ [request ID] │ tenant │ stored bytes │
 * </pre>
 */
final class RecordLayout {

  /** With headers, about half of the highest message size limit of hosted Kafka services. */
  static final int PAYLOAD_BYTES_MAX = 4 << 20;

  /** {@code HGKR}. */
  private static final int MAGIC = 0x524B4748;

  /** The version of all records except heartbeats. */
  private static final int VERSION = 1;

  private static final int MARK_KIND = 0;

  /** A mark that is only read: topics with a shard map can still have it. */
  private static final int SHARDED_MARK_KIND = 254;

  private static final int CLAIM_KIND = 255;
  private static final int COMPRESSED = 1;
  private static final int HAS_REQUEST_ID = 2;

  /** The length up to the end of the numbering, which is the whole length of a mark or claim. */
  private static final int NUMBERING_END = 32;

  /** The length up to the end of the format version. */
  private static final int FIXED_END = NUMBERING_END + 14;

  private static final int REQUEST_ID_BYTES = 16;

  private RecordLayout() {}

  static byte[] mark(OffsetMapping numbering) {
    return begin(NUMBERING_END, VERSION, MARK_KIND, 0, 0, numbering).toByteArray();
  }

  static byte[] claim(OffsetMapping numbering) {
    return begin(NUMBERING_END, VERSION, CLAIM_KIND, 0, 0, numbering).toByteArray();
  }

  /**
   * @param compressed the payload as a Zstandard frame; null to store it uncompressed
   */
  static byte[] frame(OffsetMapping numbering, IngestFrame frame, byte @Nullable [] compressed) {
    byte[] tenant = frame.tenant().getBytes(US_ASCII);
    UUID request = frame.requestId();
    int length =
        FIXED_END
            + (request == null ? 0 : REQUEST_ID_BYTES)
            + tenant.length
            + (compressed == null ? frame.payloadLength() : compressed.length);
    int flags = (compressed == null ? 0 : COMPRESSED) | (request == null ? 0 : HAS_REQUEST_ID);
    ByteOutput out =
        begin(length, versionOf(frame), frame.kind().code(), flags, tenant.length, numbering);
    out.u64(frame.receivedUnixNanos());
    out.u32(frame.payloadLength());
    out.u8(frame.formatVersion() & 0xFF);
    out.u8(frame.formatVersion() >>> Byte.SIZE);
    if (request != null) {
      out.uuid(request);
    }
    out.bytes(tenant);
    if (compressed == null) {
      out.bytes(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    } else {
      out.bytes(compressed);
    }
    return out.array().length == length ? out.array() : out.toByteArray();
  }

  /**
   * A heartbeat's format version is the cluster version. An older server must not read beyond such
   * a frame, and it stops only at a record with an unknown version.
   */
  private static int versionOf(IngestFrame frame) {
    return frame.kind() == FrameKind.HEARTBEAT ? Math.max(VERSION, frame.formatVersion()) : VERSION;
  }

  private static ByteOutput begin(
      int length, int version, int kind, int flags, int tenantLength, OffsetMapping numbering) {
    ByteOutput out = new ByteOutput(length);
    out.u32(MAGIC);
    out.u8(version);
    out.u8(kind);
    out.u8(flags);
    out.u8(tenantLength);
    out.u64(numbering.topicTag());
    out.u64(numbering.baseOffset());
    out.u64(numbering.continuedOffset());
    return out;
  }

  /** Interprets any bytes as a record of the topic with {@code topicTag}. */
  static TopicRecord read(byte @Nullable [] value, long topicTag) {
    if (value == null || value.length < NUMBERING_END) {
      return new TopicRecord.Foreign();
    }
    ByteInput in = new ByteInput(value);
    if (in.u32() != MAGIC) {
      return new TopicRecord.Foreign();
    }
    int version = in.u8();
    if (version > ClusterVersion.CURRENT) {
      return new TopicRecord.Newer(
          "cluster version " + version + " (expected: at most " + ClusterVersion.CURRENT + ")");
    }
    int kind = in.u8();
    int flags = in.u8();
    int tenantLength = in.u8();
    OffsetMapping numbering = new OffsetMapping(in.u64(), in.u64(), in.u64());
    if (numbering.topicTag() != topicTag) {
      return new TopicRecord.Foreign();
    }
    return switch (kind) {
      case MARK_KIND, SHARDED_MARK_KIND -> new TopicRecord.Mark(numbering);
      case CLAIM_KIND -> new TopicRecord.Claim(numbering);
      default -> readFrame(in, numbering, kind, flags, tenantLength);
    };
  }

  private static TopicRecord readFrame(
      ByteInput in, OffsetMapping numbering, int kind, int flags, int tenantLength) {
    if (kind > FrameKind.values().length || (flags & ~(COMPRESSED | HAS_REQUEST_ID)) != 0) {
      return new TopicRecord.Newer("kind " + kind + " with flags " + flags);
    }
    try {
      long received = in.u64();
      int payloadLength = in.u32();
      int formatVersion = in.u8() | in.u8() << Byte.SIZE;
      UUID request = (flags & HAS_REQUEST_ID) == 0 ? null : in.uuid();
      String tenant = new String(in.bytes(tenantLength), US_ASCII);
      boolean isCompressed = (flags & COMPRESSED) != 0;
      if (payloadLength < 0
          || payloadLength > PAYLOAD_BYTES_MAX
          || (!isCompressed && payloadLength != in.remaining())) {
        return new TopicRecord.Corrupt("payload length " + payloadLength);
      }
      IngestFrame stored =
          new IngestFrame(
              FrameKind.ofCode(kind),
              tenant,
              received,
              formatVersion,
              in.array(),
              in.position(),
              in.remaining(),
              request);
      return new TopicRecord.Frame(numbering, stored, isCompressed, payloadLength);
    } catch (CorruptBytesException | IllegalArgumentException e) {
      return new TopicRecord.Corrupt(String.valueOf(e.getMessage()));
    }
  }
}
