package io.heliograph.consumer;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.DeletionPayload;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.FilterCodec;
import io.heliograph.storage.filter.TextRules;

/**
 * The payload of a {@link FrameKind#DELETION} frame: which rows of the frame's tenant to delete.
 * Only rows from earlier frames are deleted.
 *
 * @param signal the signal whose store has the rows
 * @param filter selects the rows or series
 * @param startUnixNanos start of the time range, inclusive
 * @param endUnixNanos end of the time range, exclusive; {@link Long#MAX_VALUE} for no end
 * @param rules follows from the frame's version, and is not in the payload
 */
public record RowDeletion(
    Signal signal, Filter filter, long startUnixNanos, long endUnixNanos, TextRules rules) {

  /**
   * The format version of the selection: 8 bytes for each time, then the filter. Version 1 has the
   * same layout, but means {@link TextRules#V1}.
   */
  public static final int FORMAT = 2;

  /** A new deletion, for a frame of version {@link #FORMAT}. */
  public RowDeletion(Signal signal, Filter filter, long startUnixNanos, long endUnixNanos) {
    this(signal, filter, startUnixNanos, endUnixNanos, TextRules.V2);
  }

  /** The frame's payload. */
  public byte[] toPayload() {
    ByteOutput out = DeletionPayload.begin(signal);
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
    DeletionPayload payload = DeletionPayload.of(frame);
    ByteInput in = payload.selection();
    long start = in.u64();
    long end = in.u64();
    TextRules rules = frame.formatVersion() == 1 ? TextRules.V1 : TextRules.V2;
    return new RowDeletion(payload.signal(), FilterCodec.decode(in), start, end, rules);
  }
}
