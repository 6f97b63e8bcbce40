package io.heliograph.cluster;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.DamagedBytesException;
import java.time.Instant;
import java.util.Optional;

/**
 * The payload of a frame of {@link FrameKind#HEARTBEAT}. A later version may add to its end.
 *
 * @param argument of the wish
 * @param isLast whether the server stops
 */
record Heartbeat(Wish wish, long argument, boolean isLast, ServerReport report) {

  private static final String TENANT = "_cluster";
  private static final int FORMAT = 1;

  /** A server's wish for the lease. In the order of their codes. */
  enum Wish {
    NONE,
    /** To hold it, unless it has changed at the argument's offset or later. */
    CLAIM,
    /** To go on holding it in the argument's epoch. */
    RENEW,
    /** To end the argument's epoch. */
    RELEASE
  }

  IngestFrame toFrame(Instant now) {
    ByteOutput out = new ByteOutput(256);
    encode(out);
    long unixNanos = UnixNanos.of(now);
    return new IngestFrame(
        FrameKind.HEARTBEAT, TENANT, unixNanos, FORMAT, out.array(), 0, out.length(), null);
  }

  /** Empty if the frame is none that this version can read; all servers then leave it out. */
  static Optional<Heartbeat> of(IngestFrame frame) {
    try {
      return frame.formatVersion() == FORMAT
          ? Optional.of(
              decode(new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength())))
          : Optional.empty();
    } catch (DamagedBytesException e) {
      return Optional.empty();
    }
  }

  void encode(ByteOutput out) {
    out.u8(
        switch (wish) {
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
    Wish wish = Wish.values()[in.size("wish", Wish.values().length - 1)];
    return new Heartbeat(wish, in.varint(), in.u8() != 0, ServerReport.decode(in));
  }
}
