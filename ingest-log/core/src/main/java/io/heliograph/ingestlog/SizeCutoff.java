package io.heliograph.ingestlog;

import io.heliograph.base.encoding.ByteOutput;
import java.util.Optional;

/**
 * Makes a store drop a tenant's oldest sealed data, because the tenant exceeds its size limit in
 * all shards together. It is the payload of a time frame.
 *
 * @param unixNanos partitions and blocks whose newest data is not later than this are dropped
 */
public record SizeCutoff(Signal signal, String tenant, long unixNanos) {

  private static final String FRAME_TENANT = "_cutoff";

  public IngestFrame frame(long receivedUnixNanos) {
    ByteOutput payload = new ByteOutput(80);
    payload.u8(signal.code());
    payload.string(tenant);
    payload.u64(unixNanos);
    return TimeFrames.frame(FRAME_TENANT, receivedUnixNanos, payload);
  }

  /** The cutoff in a time frame; empty if the frame has no valid one for this signal. */
  public static Optional<SizeCutoff> in(IngestFrame frame, Signal signal) {
    return TimeFrames.message(
        frame, FRAME_TENANT, signal, in -> new SizeCutoff(signal, in.string(), in.u64()));
  }
}
