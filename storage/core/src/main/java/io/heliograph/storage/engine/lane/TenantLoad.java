package io.heliograph.storage.engine.lane;

import com.google.common.math.LongMath;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LaneRule;
import java.time.Duration;

/**
 * The recent payload of a tenant's frames. It depends only on those frames.
 *
 * @param endOffset the offset after the last frame that was counted
 * @param minuteUnixNanos the received time of the first frame in the current minute
 * @param minuteBytes the payload since that frame
 * @param busyUnixNanos the received time of the last frame at which that payload reached the rule's
 *     size, or {@code Long.MIN_VALUE}
 */
record TenantLoad(long endOffset, long minuteUnixNanos, long minuteBytes, long busyUnixNanos) {

  static final TenantLoad NONE = new TenantLoad(0, Long.MIN_VALUE, 0, Long.MIN_VALUE);

  /** Exceeds the clock skew between servers, which could otherwise restart it at every frame. */
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  /** How long a tenant stays busy. Each change ends its partitions, so changes must be rare. */
  private static final long BUSY_NANOS = Duration.ofHours(1).toNanos();

  /** Counts a frame. */
  TenantLoad with(long offset, long unixNanos, long payloadBytes, LaneRule rule) {
    boolean isSameMinute = isWithin(MINUTE_NANOS, minuteUnixNanos, unixNanos);
    long bytes = payloadBytes + (isSameMinute ? minuteBytes : 0);
    return new TenantLoad(
        offset + 1,
        isSameMinute ? minuteUnixNanos : unixNanos,
        bytes,
        bytes >= rule.busyBytes() ? unixNanos : busyUnixNanos);
  }

  boolean isBusyAt(long unixNanos) {
    return isWithin(BUSY_NANOS, busyUnixNanos, unixNanos);
  }

  /** In both directions, because a wrong clock may have been corrected. */
  private static boolean isWithin(long nanos, long oneUnixNanos, long otherUnixNanos) {
    long distance = LongMath.saturatedSubtract(otherUnixNanos, oneUnixNanos);
    return distance > -nanos && distance < nanos;
  }

  void encode(ByteOutput out) {
    out.varint(endOffset);
    out.u64(minuteUnixNanos);
    out.varint(minuteBytes);
    out.u64(busyUnixNanos);
  }

  static TenantLoad decode(ByteInput in) {
    return new TenantLoad(in.varint(), in.u64(), in.varint(), in.u64());
  }
}
