package io.heliograph.ingestlog;

import com.google.common.primitives.Ints;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LaneRule;

/**
 * The payload of a {@link FrameKind#LANES} frame: how subsequent frames are divided among lanes
 * (indexing workers). A log without such a frame has one lane.
 */
public final class Lanes {

  private static final String TENANT = "_lanes";

  private Lanes() {}

  /** Creates the frame that gives every tenant this number of lanes. */
  public static IngestFrame frame(int count, long unixNanos) {
    return frame(count, 0, unixNanos);
  }

  /** Creates the frame that sets a {@link LaneRule}. */
  public static IngestFrame frame(int count, long busyBytes, long unixNanos) {
    ByteOutput payload = new ByteOutput(16);
    payload.varint(count);
    if (busyBytes > 0) {
      payload.varint(busyBytes);
    }
    return new IngestFrame(
        FrameKind.LANES, TENANT, unixNanos, 0, payload.array(), 0, payload.length(), null);
  }

  /**
   * Returns the rule that a frame sets.
   *
   * @throws IllegalArgumentException if a number is out of range
   * @throws io.heliograph.base.encoding.CorruptBytesException if the payload is malformed
   */
  public static LaneRule rule(IngestFrame frame) {
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    return new LaneRule(Ints.saturatedCast(in.varint()), in.remaining() > 0 ? in.varint() : 0);
  }
}
