package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.time.Instant;
import java.util.Optional;

/**
 * The payload of a {@link FrameKind#HEARTBEAT} frame. The frame's format version is the {@link
 * ClusterVersion} that its sender has seen.
 *
 * @param argument the offset or epoch that the lease request refers to
 * @param isLast whether the server is shutting down
 * @param details not stored in the roster file
 */
record Heartbeat(
    LeaseRequest leaseRequest,
    long argument,
    boolean isLast,
    ServerReport report,
    ServerDetails details) {

  private static final String TENANT = "_cluster";

  /** A server's lease request. Declared in the order of the encoded values. */
  enum LeaseRequest {
    NONE,
    /** Acquires the lease, unless it has changed at or after the argument's offset. */
    CLAIM,
    /** Renews the lease in the argument's epoch. */
    RENEW,
    /** Ends the argument's epoch. */
    RELEASE
  }

  Heartbeat(LeaseRequest leaseRequest, long argument, boolean isLast, ServerReport report) {
    this(leaseRequest, argument, isLast, report, ServerDetails.NONE);
  }

  Heartbeat with(ServerDetails appended) {
    return new Heartbeat(leaseRequest, argument, isLast, report, appended);
  }

  IngestFrame toFrame(int clusterVersion, Instant now) {
    ByteOutput out = new ByteOutput(256);
    encode(out);
    details.encode(out);
    return frame(clusterVersion, out, now);
  }

  static IngestFrame frame(int clusterVersion, ByteOutput out, Instant now) {
    long unixNanos = UnixNanos.of(now);
    return new IngestFrame(
        FrameKind.HEARTBEAT, TENANT, unixNanos, clusterVersion, out.array(), 0, out.length(), null);
  }

  /** Decodes a frame; empty if it is malformed, or only raises the cluster version. */
  static Optional<Heartbeat> of(IngestFrame frame) {
    try {
      ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
      return Optional.of(decode(in).with(ServerDetails.decode(in)));
    } catch (CorruptBytesException e) {
      return Optional.empty();
    }
  }

  void encode(ByteOutput out) {
    out.u8(
        switch (leaseRequest) {
          case NONE -> 0;
          case CLAIM -> 1;
          case RENEW -> 2;
          case RELEASE -> 3;
        });
    out.varint(argument);
    out.u8(isLast ? 1 : 0);
    report.encode(out);
  }

  static Heartbeat decode(ByteInput in) {
    LeaseRequest leaseRequest =
        LeaseRequest.values()[in.size("lease request", LeaseRequest.values().length - 1)];
    return new Heartbeat(leaseRequest, in.varint(), in.u8() != 0, ServerReport.decode(in));
  }
}
