package io.heliograph.ingestlog;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.engine.lane.Lane;

/**
 * The payload of a {@link FrameKind#LANES} frame: the number of lanes (indexing workers) for
 * subsequent frames. A log without such a frame has one lane.
 */
public final class Lanes {

  private static final String TENANT = "_lanes";

  private Lanes() {}

  /** Creates the frame that sets the lane count. Its payload is a varint. */
  public static IngestFrame frame(int count, long unixNanos) {
    ByteOutput payload = new ByteOutput(8);
    payload.varint(count);
    return new IngestFrame(
        FrameKind.LANES, TENANT, unixNanos, 0, payload.array(), 0, payload.length(), null);
  }

  /**
   * Returns the lane count that a frame sets.
   *
   * @throws IllegalArgumentException if the count is out of range
   * @throws io.heliograph.storage.encoding.CorruptBytesException if the payload is not a varint
   */
  public static int count(IngestFrame frame) {
    long count =
        new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength()).varint();
    checkArgument(
        count >= 1 && count <= Lane.COUNT_MAX,
        "invalid number of lanes: %s (expected: 1 to %s)",
        count,
        Lane.COUNT_MAX);
    return (int) count;
  }
}
