package io.heliograph.consumer;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.storage.thinning.DecisionPart;
import io.heliograph.storage.thinning.Thinning;
import java.util.List;
import java.util.Optional;

/**
 * A part of a decision to thin a tenant's partitions. It is the payload of a time frame. Immutable.
 */
public record ThinningPart(Signal signal, String tenant, DecisionPart part) {

  private static final String FRAME_TENANT = "_thinning";

  /**
   * Returns the frames of a decision, which takes effect with the last one. Append each after the
   * previous one was acknowledged, and one decision at a time per signal and tenant.
   */
  public static List<IngestFrame> frames(
      Signal signal, String tenant, Thinning decision, long receivedUnixNanos) {
    return DecisionPart.of(decision).stream()
        .map(part -> new ThinningPart(signal, tenant, part).frame(receivedUnixNanos))
        .toList();
  }

  private IngestFrame frame(long receivedUnixNanos) {
    ByteOutput payload = new ByteOutput(part.bytes().length + 256);
    payload.u8(signal.code());
    payload.string(tenant);
    part.encode(payload);
    return TimeFrames.frame(FRAME_TENANT, receivedUnixNanos, payload);
  }

  /** The part in a time frame; empty if the frame has no valid one for this signal. */
  public static Optional<ThinningPart> in(IngestFrame frame, Signal signal) {
    return TimeFrames.message(
        frame,
        FRAME_TENANT,
        signal,
        in -> new ThinningPart(signal, in.string(), DecisionPart.decode(in)));
  }
}
