package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.util.Optional;

/**
 * A frame of {@link FrameKind#FENCED}. It has the tenant, time, format version and request ID of
 * the frame inside it.
 *
 * <pre>
 * │ epoch u64 │ kind u8 │ payload │
 * </pre>
 *
 * @param epoch the epoch in which its writer held the lease
 */
record FencedFrame(long epoch, IngestFrame inner) {

  static final int HEADER_BYTES = Long.BYTES + 1;

  IngestFrame toFrame() {
    ByteOutput out = new ByteOutput(HEADER_BYTES + inner.payloadLength());
    out.u64(epoch);
    out.u8(inner.kind().code());
    out.bytes(inner.payload(), inner.payloadOffset(), inner.payloadLength());
    return as(inner, FrameKind.FENCED, out.array(), 0, out.length());
  }

  /** Unwraps a frame, sharing its payload. Returns empty if it has no valid inner frame. */
  static Optional<FencedFrame> of(IngestFrame frame) {
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    try {
      long epoch = in.u64();
      FrameKind kind = FrameKind.ofCode(in.u8());
      return Optional.of(
          new FencedFrame(epoch, as(frame, kind, in.array(), in.position(), in.remaining())));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static IngestFrame as(
      IngestFrame frame, FrameKind kind, byte[] payload, int offset, int length) {
    return new IngestFrame(
        kind,
        frame.tenant(),
        frame.receivedUnixNanos(),
        frame.formatVersion(),
        payload,
        offset,
        length,
        frame.requestId());
  }
}
