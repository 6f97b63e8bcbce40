package io.heliograph.consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.util.Arrays;
import java.util.UUID;

/**
 * A deletion that a store has started. It is saved with the store's checkpoints until it completes,
 * so the log may delete the frame. Immutable.
 *
 * @param position the frame's position; only rows of earlier frames are deleted
 * @param frame the frame, with its own copy of the payload
 */
record PendingDeletion(LogPosition position, IngestFrame frame) {

  /** Copies the deletion from a frame, whose bytes may change after the call. */
  static PendingDeletion of(IngestFrame frame, LogPosition position) {
    int start = frame.payloadOffset();
    byte[] payload = Arrays.copyOfRange(frame.payload(), start, start + frame.payloadLength());
    return new PendingDeletion(
        position,
        new IngestFrame(
            FrameKind.DELETION,
            frame.tenant(),
            frame.receivedUnixNanos(),
            frame.formatVersion(),
            payload,
            0,
            payload.length,
            frame.requestId()));
  }

  RowDeletion rows() {
    return RowDeletion.of(frame);
  }

  void encode(ByteOutput out) {
    out.varint(position.partition());
    out.varint(position.offset());
    out.byteString(frame.tenant().getBytes(US_ASCII));
    out.u64(frame.receivedUnixNanos());
    out.varint(frame.formatVersion());
    out.byteString(frame.payload());
    UUID request = frame.requestId();
    out.u8(request == null ? 0 : 1);
    if (request != null) {
      out.uuid(request);
    }
  }

  static PendingDeletion decode(ByteInput in) {
    LogPosition position = new LogPosition(in.size(), in.varint());
    String tenant = new String(in.byteString(), US_ASCII);
    long received = in.u64();
    int format = in.size();
    byte[] payload = in.byteString();
    UUID request = in.u8() == 0 ? null : in.uuid();
    return new PendingDeletion(
        position,
        new IngestFrame(
            FrameKind.DELETION, tenant, received, format, payload, 0, payload.length, request));
  }
}
