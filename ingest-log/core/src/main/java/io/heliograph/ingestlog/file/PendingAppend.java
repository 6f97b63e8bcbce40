package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.FrameLayout;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A frame that is ready to be written, except that it has no offset yet.
 *
 * @param requestId the request ID, as in the ingest frame
 * @param stored array with the bytes to write
 * @param storedOffset index of the first byte
 * @param storedLength number of bytes
 * @param payloadLength length of the uncompressed payload
 * @param payloadCrc the payload's checksum; see {@link FrameLayout#payloadCrc}
 * @param frame the frame as it was appended; null if it is copied from another segment
 * @param listener receives the result
 */
// The arrays are passed on, never compared.
@SuppressWarnings("ArrayRecordComponent")
record PendingAppend(
    FrameKind kind,
    String tenant,
    long receivedUnixNanos,
    int formatVersion,
    @Nullable UUID requestId,
    byte[] stored,
    int storedOffset,
    int storedLength,
    int payloadLength,
    int payloadCrc,
    boolean isCompressed,
    @Nullable IngestFrame frame,
    AppendListener listener) {

  FrameHeader header(long offset, long durableOffset) {
    return new FrameHeader(
        offset,
        durableOffset,
        receivedUnixNanos,
        payloadCrc,
        storedLength,
        payloadLength,
        formatVersion,
        kind,
        tenant,
        requestId,
        isCompressed);
  }

  /** Bytes that the frame will take in a segment. */
  int frameBytes() {
    return FrameLayout.headerBytes(tenant.length(), requestId != null)
        + FrameLayout.padded(storedLength);
  }
}
