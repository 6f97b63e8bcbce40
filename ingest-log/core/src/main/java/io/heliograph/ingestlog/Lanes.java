package io.heliograph.ingestlog;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.engine.lane.Lane;

/**
 * The payload of a frame of {@link FrameKind#LANES}: to how many lanes the frames behind it are
 * dealt. A log without one has a single lane.
 */
public final class Lanes {

  private static final String TENANT = "_lanes";

  private Lanes() {}

  /** The frame that sets the number. Its payload is a varint. */
  public static IngestFrame frame(int count, long unixNanos) {
    ByteOutput payload = new ByteOutput(8);
    payload.varint(count);
    return new IngestFrame(
        FrameKind.LANES, TENANT, unixNanos, 0, payload.array(), 0, payload.length(), null);
  }

  /**
   * The number that a frame sets.
   *
   * @throws IllegalArgumentException if there can't be so many
   * @throws io.heliograph.storage.encoding.DamagedBytesException if it has no number
   */
  public static int count(IngestFrame frame) {
    long count =
        new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength()).varint();
    checkArgument(
        count >= 1 && count <= Lane.COUNT_MAX,
        "lanes: %s (expected: 1 to %s)",
        count,
        Lane.COUNT_MAX);
    return (int) count;
  }
}
