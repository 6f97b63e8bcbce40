package io.heliograph.ingestlog;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes a store keep a tenant's sealed data beyond the configured retention, because a retention
 * rule needs some of it. It replaces the tenant's earlier extension, and is the payload of a time
 * frame. Immutable.
 *
 * @param period the longest period of a rule; zero ends the extension
 * @param thinningAges the ages at which partitions will be thinned, ascending. A partition is not
 *     evicted shortly before one of them
 */
public record RetentionExtension(
    Signal signal, String tenant, Duration period, List<Duration> thinningAges) {

  private static final String FRAME_TENANT = "_retention";

  public RetentionExtension {
    thinningAges = List.copyOf(thinningAges);
  }

  public IngestFrame frame(long receivedUnixNanos) {
    ByteOutput payload = new ByteOutput(128);
    payload.u8(signal.code());
    payload.string(tenant);
    payload.varint(period.toNanos());
    payload.list(thinningAges, age -> payload.varint(age.toNanos()));
    return TimeFrames.frame(FRAME_TENANT, receivedUnixNanos, payload);
  }

  /** The extension in a time frame; empty if the frame has no valid one for this signal. */
  public static Optional<RetentionExtension> in(IngestFrame frame, Signal signal) {
    return TimeFrames.message(frame, FRAME_TENANT, signal, in -> decode(signal, in));
  }

  private static RetentionExtension decode(Signal signal, ByteInput in) {
    String tenant = in.string();
    Duration period = Duration.ofNanos(in.varint());
    List<Duration> ages = in.list(() -> Duration.ofNanos(in.varint()));
    return new RetentionExtension(signal, tenant, period, ages);
  }
}
