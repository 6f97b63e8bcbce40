package io.heliograph.base.log;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * The position of one frame in the ingest log. Offsets are sequence numbers of frames, not bytes:
 * within a partition they grow with every frame and are never reused. They may have gaps. Positions
 * of different partitions are not comparable.
 *
 * @param partition number of the log partition, from 0
 * @param offset sequence number of the frame in its partition, from 0
 */
public record LogPosition(int partition, long offset) {

  public LogPosition {
    checkArgument(partition >= 0, "invalid log partition: %s (expected: >= 0)", partition);
    checkArgument(offset >= 0, "invalid log offset: %s (expected: >= 0)", offset);
  }

  @Override
  public String toString() {
    return partition + ":" + offset;
  }
}
