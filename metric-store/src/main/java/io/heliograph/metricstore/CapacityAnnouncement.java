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
 * A server's series capacity, as the payload of a time frame.
 *
 * @param server an ID of the process, or {@link SeriesBudget#SINGLE_SERVER}
 * @param isExtended see {@link SeriesBudget#isExtended}
 */
public record CapacityAnnouncement(long server, SeriesCapacity capacity, boolean isExtended) {

  private static final String TENANT = "_series";

  /** An announcement with the extended rules, which is the only kind that a server writes. */
  public CapacityAnnouncement(long server, SeriesCapacity capacity) {
    this(server, capacity, true);
  }

  public IngestFrame frame(long unixNanos) {
    ByteOutput payload = new ByteOutput(24);
    payload.u64(server);
    payload.varint(capacity.limit());
    payload.varint(capacity.ofHeap());
    if (isExtended) {
      payload.u8(1);
    }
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
          new CapacityAnnouncement(
              in.u64(),
              new SeriesCapacity(in.size(), in.size()),
              in.remaining() > 0 && in.u8() != 0));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
