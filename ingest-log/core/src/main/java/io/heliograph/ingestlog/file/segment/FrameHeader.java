package io.heliograph.ingestlog.file.segment;

import io.heliograph.ingestlog.FrameKind;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The header of a frame in a segment.
 *
 * @param offset the frame's offset; for a mark, the offset that the next frame will have
 * @param durableOffset the offset below which every frame was known to be durable when this frame
 *     was written
 * @param receivedUnixNanos the receive time, as in the ingest frame
 * @param payloadCrc checksum of the stored bytes and their padding
 * @param storedLength length of the stored bytes
 * @param payloadLength length of the uncompressed payload
 * @param formatVersion the version of the payload's encoding, as in the ingest frame
 * @param kind the frame kind, as in the ingest frame; null for a mark
 * @param tenant the tenant, as in the ingest frame; empty for a mark
 * @param requestId the request ID, as in the ingest frame
 * @param isCompressed whether the stored bytes are a Zstandard frame
 */
public record FrameHeader(
    long offset,
    long durableOffset,
    long receivedUnixNanos,
    int payloadCrc,
    int storedLength,
    int payloadLength,
    int formatVersion,
    @Nullable FrameKind kind,
    String tenant,
    @Nullable UUID requestId,
    boolean isCompressed) {

  /** Whether this is a mark: a frame without payload that only records the durable offset. */
  public boolean isMark() {
    return kind == null;
  }

  public int headerBytes() {
    return FrameLayout.headerBytes(tenant.length(), requestId != null);
  }

  /** Bytes from this frame's start to the next one's. */
  public int frameBytes() {
    return headerBytes() + FrameLayout.padded(storedLength);
  }
}
