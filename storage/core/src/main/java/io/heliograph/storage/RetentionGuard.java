package io.heliograph.storage;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/**
 * The machine state that retention depends on: the time up to which data may expire, and the free
 * disk space. See docs/adr/0020-wrong-clocks.md. Thread-safe.
 */
public final class RetentionGuard {

  /** The clock skew between servers that is tolerated without delaying retention. */
  private static final long SKEW_NANOS = Duration.ofMinutes(1).toNanos();

  private final LongSupplier trustedUnixNanos;
  private final DiskSpace disk;
  private volatile boolean isLogRejecting;

  /**
   * @param trustedUnixNanos a time that has passed even if the wall clock is wrong
   */
  public RetentionGuard(LongSupplier trustedUnixNanos, DiskSpace disk) {
    this.trustedUnixNanos = trustedUnixNanos;
    this.disk = disk;
  }

  /** Returns a guard that trusts every time in the log and assumes unlimited disk space. */
  public static RetentionGuard none() {
    return new RetentionGuard(() -> Long.MAX_VALUE, DiskSpace.UNLIMITED);
  }

  public DiskSpace disk() {
    return disk;
  }

  /** Records whether the log rejected the last time frame. */
  public void logRejects(boolean isRejecting) {
    isLogRejecting = isRejecting;
  }

  /** Whether writes are rejected. The log's time may then stall, so retention cannot rely on it. */
  public boolean areWritesRejected() {
    return isLogRejecting || disk.isFull();
  }

  /** The given time, or the trusted time if the given one is in the future. */
  public long limit(long unixNanos) {
    long trusted = trustedUnixNanos.getAsLong();
    return unixNanos - SKEW_NANOS <= trusted ? unixNanos : trusted;
  }

  /** Returns a clock that applies this limit to every reading of the given clock. */
  public InstantSource limited(InstantSource clock) {
    return () -> Instant.EPOCH.plusNanos(limit(UnixNanos.of(clock.instant())));
  }

  /**
   * The time at which the age of data is measured: the log's time, so that replicas drop the same
   * data, but never a time in the future. While writes are rejected it is the trusted time.
   */
  public long retentionTime(long logUnixNanos) {
    long trusted = trustedUnixNanos.getAsLong();
    return trusted != Long.MAX_VALUE && areWritesRejected() ? trusted : limit(logUnixNanos);
  }
}
