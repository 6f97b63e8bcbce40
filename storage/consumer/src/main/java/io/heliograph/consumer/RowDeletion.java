package io.heliograph.consumer;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.ingestlog.DeletionPayload;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.FilterCodec;
import io.heliograph.storage.search.TimeRange;

/**
 * The payload of a {@link FrameKind#DELETION} frame: which rows of the frame's tenant to delete.
 * Only rows from earlier frames are deleted.
 *
 * @param signal the signal whose store has the rows
 * @param filter selects the rows or series
 * @param startUnixNanos start of the time range, inclusive
 * @param endUnixNanos end of the time range, exclusive; {@link Long#MAX_VALUE} for no end
 * @param formatVersion that of the frame. It selects the rules by which the filter reads log
 *     records
 */
public record RowDeletion(
    Signal signal, Filter filter, long startUnixNanos, long endUnixNanos, int formatVersion) {

  /** The format version of the selection: 8 bytes for each time, then the filter. */
  public static final int FORMAT = 6;

  /** The same, for a deletion that finds words only as written. */
  private static final int AS_WRITTEN = 7;

  /** A deletion of the rows that a search finds. */
  public RowDeletion(Signal signal, Filter filter, long startUnixNanos, long endUnixNanos) {
    this(signal, filter, startUnixNanos, endUnixNanos, FORMAT);
  }

  /** A deletion of log records; see {@link io.heliograph.storage.filter.WordMatcher}. */
  public static RowDeletion ofLogs(Filter filter, TimeRange range, boolean includesEscaped) {
    return new RowDeletion(
        Signal.LOGS,
        filter,
        range.startUnixNanos(),
        range.endUnixNanos(),
        includesEscaped ? FORMAT : AS_WRITTEN);
  }

  public TimeRange range() {
    return new TimeRange(startUnixNanos, endUnixNanos);
  }

  /** Whether the filter also finds the words after escapes. */
  public boolean includesEscaped() {
    return formatVersion != AS_WRITTEN;
  }

  /** Whether this program writes such frames. The upgrade module reads log records for others. */
  public boolean isCurrent() {
    return formatVersion == FORMAT || formatVersion == AS_WRITTEN;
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
   * @throws CorruptBytesException if the payload is corrupt, or its version is unknown
   */
  public static RowDeletion of(IngestFrame frame) {
    DeletionPayload payload = DeletionPayload.of(frame);
    ByteInput in = payload.selection();
    long start = in.u64();
    long end = in.u64();
    int version = frame.formatVersion();
    if (version < 1 || version > AS_WRITTEN) {
      throw new CorruptBytesException(
          "unknown deletion version: " + version + " (expected: 1 to " + AS_WRITTEN + ")");
    }
    return new RowDeletion(payload.signal(), FilterCodec.decode(in), start, end, version);
  }
}
