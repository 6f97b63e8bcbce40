package io.heliograph.ingestlog;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.FilterCodec;

/**
 * The payload of a frame of {@link FrameKind#DELETION}: which rows of its tenant are to go. It
 * deletes only rows of earlier frames.
 *
 * @param signal whose store has them
 * @param filter which rows, or which series
 * @param startUnixNanos least time of a row
 * @param endUnixNanos the time after the greatest; {@link Long#MAX_VALUE} for no end
 */
public record RowDeletion(Signal signal, Filter filter, long startUnixNanos, long endUnixNanos) {

  /** Format version of such frames: a byte for the signal, 8 bytes each for the times, filter. */
  public static final int FORMAT = 1;

  /** The frame's payload. */
  public byte[] toPayload() {
    ByteOutput out = new ByteOutput(256);
    out.u8(signal.code());
    out.u64(startUnixNanos);
    out.u64(endUnixNanos);
    FilterCodec.encode(filter, out);
    return out.toByteArray();
  }

  /**
   * Decodes a frame's payload.
   *
   * @throws io.heliograph.storage.encoding.DamagedBytesException if it is something else
   */
  public static RowDeletion of(IngestFrame frame) {
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    Signal signal = Signal.ofCode(in.u8());
    long start = in.u64();
    long end = in.u64();
    return new RowDeletion(signal, FilterCodec.decode(in), start, end);
  }
}
