package io.heliograph.metricstore;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import java.util.Optional;

/**
 * A server's series capacity as a frame of the log. It is a time frame with a payload: servers of
 * older releases ignore the payload, whereas a new frame kind would stop them during a rolling
 * upgrade.
 *
 * @param server an ID of the process, or {@link SeriesBudget#SINGLE_SERVER}
 */
public record CapacityAnnouncement(long server, SeriesCapacity capacity) {

  private static final String TENANT = "_series";

  public IngestFrame frame(long unixNanos) {
    ByteOutput payload = new ByteOutput(24);
    payload.u64(server);
    payload.varint(capacity.limit());
    payload.varint(capacity.ofHeap());
    return TimeFrames.frame(TENANT, unixNanos, payload);
  }

  /** The announcement in a time frame; empty if the frame has no valid one. */
  static Optional<CapacityAnnouncement> in(IngestFrame frame) {
    if (!frame.tenant().equals(TENANT)) {
      return Optional.empty();
    }
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    try {
      return Optional.of(
          new CapacityAnnouncement(in.u64(), new SeriesCapacity(in.size(), in.size())));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
