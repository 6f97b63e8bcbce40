package io.heliograph.base.time;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Compares the wall clock with a reference time that advances with the monotonic clock. While they
 * disagree, either may be right: data is received at the later time and expires at the earlier one,
 * so that neither error deletes it. The reference follows the wall clock once a disagreement has
 * lasted for the delay. In a cluster, the majority's clock replaces a wall clock that differs from
 * it. See docs/adr/0020-wrong-clocks.md. Thread-safe.
 */
public final class GuardedClock {

  /** Clocks that differ by no more than this agree. */
  private static final long TOLERANCE_NANOS = Duration.ofSeconds(30).toNanos();

  /** Downtime up to this long counts as a normal restart and does not delay retention. */
  private static final long RESTART_NANOS = Duration.ofMinutes(5).toNanos();

  /** A request that is appended this long after a disagreement may still carry a wrong time. */
  private static final long IN_FLIGHT_NANOS = Duration.ofMinutes(10).toNanos();

  /**
   * One reading. All values are nanoseconds since the epoch.
   *
   * @param own this machine's wall clock
   * @param wall the same, or the majority's clock if that differs
   * @param reference the reference time, equal to {@code wall} unless they disagree
   */
  public record Reading(long own, long wall, long reference) {

    /** A time that has certainly passed: data expires at it. */
    public long earliest() {
      return Math.min(wall, reference);
    }

    /** A time that is certainly not in the past: data is received at it. */
    public long latest() {
      return Math.max(wall, reference);
    }
  }

  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final long delayNanos;

  /**
   * Clocks are stored as offsets from the monotonic clock. All mutable fields are guarded by this.
   */
  private long referenceOffset;

  private long[] peerOffsets = {};

  /** The wall clock at the last reading. The next field is the monotonic time of its last jump. */
  private long wallOffset;

  private long wallSinceNanos;
  private long disagreedNanos;

  /**
   * Starts with the wall clock as the reference.
   *
   * @param delay how long a wall clock must keep its new time before it is trusted
   */
  public GuardedClock(InstantSource clock, LongSupplier nanoTime, Duration delay) {
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.delayNanos = delay.toNanos();
    long now = nanoTime.getAsLong();
    this.wallOffset = UnixNanos.of(clock.instant()) - now;
    this.referenceOffset = wallOffset;
    this.wallSinceNanos = now;
    this.disagreedNanos = now - IN_FLIGHT_NANOS;
  }

  /** Continues from the reference time at which the server last ran. */
  public synchronized void resume(long referenceUnixNanos) {
    long downtime = UnixNanos.of(clock.instant()) - referenceUnixNanos;
    if (downtime < 0 || downtime > RESTART_NANOS) {
      referenceOffset = referenceUnixNanos - nanoTime.getAsLong();
    }
  }

  /**
   * Sets the current wall clocks of the cluster's other servers, in nanoseconds since the epoch.
   */
  public synchronized void peers(List<Long> unixNanos) {
    long now = nanoTime.getAsLong();
    peerOffsets = unixNanos.stream().mapToLong(time -> time - now).toArray();
  }

  public synchronized Reading read() {
    long now = nanoTime.getAsLong();
    long own = UnixNanos.of(clock.instant()) - now;
    long wall = vote(own);
    if (!agree(wall, wallOffset)) {
      wallSinceNanos = now;
    }
    wallOffset = wall;
    if (!agree(own, referenceOffset)) {
      disagreedNanos = now;
    }
    if (agree(wall, referenceOffset) || now - wallSinceNanos >= delayNanos) {
      referenceOffset = wall;
    }
    return new Reading(own + now, wall + now, referenceOffset + now);
  }

  /** The median of all clocks. With an even count, the middle value closer to the reference. */
  private long vote(long own) {
    if (peerOffsets.length == 0) {
      return own;
    }
    long[] all = Arrays.copyOf(peerOffsets, peerOffsets.length + 1);
    all[peerOffsets.length] = own;
    Arrays.sort(all);
    long lower = all[(all.length - 1) / 2];
    long upper = all[all.length / 2];
    long median =
        Math.abs(lower - referenceOffset) <= Math.abs(upper - referenceOffset) ? lower : upper;
    return agree(own, median) ? own : median;
  }

  private static boolean agree(long first, long second) {
    return Math.abs(first - second) <= TOLERANCE_NANOS;
  }

  /** The received time to record for a frame that was stamped with this machine's wall clock. */
  public synchronized long receivedTime(long stampedUnixNanos) {
    long latest = read().latest();
    boolean isSuspect = nanoTime.getAsLong() - disagreedNanos < IN_FLIGHT_NANOS;
    return isSuspect && !agree(stampedUnixNanos, latest) ? latest : stampedUnixNanos;
  }
}
