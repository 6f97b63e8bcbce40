package io.heliograph.ingestlog;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;

/**
 * The payload of a {@link FrameKind#DELETION} frame: one byte for the signal, then the selection of
 * rows, which only the stores can decode.
 */
public record DeletionPayload(Signal signal, ByteInput selection) {

  /** Starts a payload. The caller appends the selection. */
  public static ByteOutput begin(Signal signal) {
    ByteOutput out = new ByteOutput(256);
    out.u8(signal.code());
    return out;
  }

  /**
   * Decodes a frame's signal.
   *
   * @throws CorruptBytesException if the payload is empty, or its signal is unknown
   */
  public static DeletionPayload of(IngestFrame frame) {
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    try {
      return new DeletionPayload(Signal.ofCode(in.u8()), in);
    } catch (IllegalArgumentException e) {
      throw new CorruptBytesException(String.valueOf(e.getMessage()));
    }
  }
}
