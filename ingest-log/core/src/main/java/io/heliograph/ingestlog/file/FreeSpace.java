package io.heliograph.ingestlog.file;

import io.heliograph.storage.DiskSpace;
import java.util.function.LongSupplier;

/**
 * The disk's free space above the reserve. While that is plenty, the disk is not asked for each
 * group. Confined to the log's writer thread.
 */
final class FreeSpace {

  /** How long an answer of plenty is believed. */
  static final long BELIEVED_NANOS = 20_000_000L;

  /** More than a disk takes in that time. */
  static final long PLENTY_BYTES = 1L << 30;

  private final LongSupplier usableBytes;
  private final long reserveBytes;
  private final LongSupplier nanoTime;
  private long roomBytes;
  private long askedNanos;

  FreeSpace(LongSupplier usableBytes, long reserveBytes, LongSupplier nanoTime) {
    this.usableBytes = usableBytes;
    this.reserveBytes = reserveBytes;
    this.nanoTime = nanoTime;
  }

  /**
   * The part of the reserve that frames other than export requests may use: time must pass, and
   * users must be able to log in, silence alerts and delete data on a full disk.
   */
  long controlBytes() {
    return Math.max(0, reserveBytes - new DiskSpace(usableBytes, reserveBytes).exhaustedBytes());
  }

  /** Negative if the reserve is not there. */
  long roomBytes() {
    long now = nanoTime.getAsLong();
    if (roomBytes < PLENTY_BYTES || now - askedNanos >= BELIEVED_NANOS) {
      roomBytes = usableBytes.getAsLong() - reserveBytes;
      askedNanos = now;
    }
    return roomBytes;
  }
}
