package io.heliograph.consumer;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.FilterCodec;

/**
 * The payload of a {@link FrameKind#DELETION} frame: which rows of the frame's tenant to delete.
 * Only rows from earlier frames are deleted.
 *
 * @param signal the signal whose store has the rows
 * @param filter selects the rows or series
 * @param startUnixNanos start of the time range, inclusive
 * @param endUnixNanos end of the time range, exclusive; {@link Long#MAX_VALUE} for no end
 */
public record RowDeletion(Signal signal, Filter filter, long startUnixNanos, long endUnixNanos) {

  /**
   * The payload's format version: 1 byte for the signal, 8 bytes for each time, then the filter.
   */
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
   * @throws io.heliograph.base.encoding.CorruptBytesException if the payload is corrupt
   */
  public static RowDeletion of(IngestFrame frame) {
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    Signal signal = Signal.ofCode(in.u8());
    long start = in.u64();
    long end = in.u64();
    return new RowDeletion(signal, FilterCodec.decode(in), start, end);
  }
}
