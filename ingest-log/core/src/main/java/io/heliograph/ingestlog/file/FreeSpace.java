package io.heliograph.ingestlog.file;

import io.heliograph.base.file.DiskSpace;
import java.util.function.LongSupplier;

/**
 * The free disk space above the reserve. While there is plenty, the value is cached instead of
 * being queried for each group. Confined to the log's writer thread.
 */
final class FreeSpace {

  /** How long the value is cached while there is plenty of space. */
  static final long CACHE_NANOS = 20_000_000L;

  /** More than can be written to a disk while the value is cached. */
  static final long SAFE_MARGIN_BYTES = 1L << 30;

  private final LongSupplier usableBytes;
  private final long reserveBytes;
  private final LongSupplier nanoTime;
  private long availableBytes;
  private long checkedNanos;

  FreeSpace(LongSupplier usableBytes, long reserveBytes, LongSupplier nanoTime) {
    this.usableBytes = usableBytes;
    this.reserveBytes = reserveBytes;
    this.nanoTime = nanoTime;
  }

  /**
   * The part of the reserve that frames other than export requests may use: the log's time must
   * advance, and users must be able to log in, silence alerts and delete data on a full disk.
   */
  long controlBytes() {
    return Math.max(0, reserveBytes - new DiskSpace(usableBytes, reserveBytes).exhaustedBytes());
  }

  /** The free bytes above the reserve; negative if free space is below the reserve. */
  long availableBytes() {
    long now = nanoTime.getAsLong();
    if (availableBytes < SAFE_MARGIN_BYTES || now - checkedNanos >= CACHE_NANOS) {
      availableBytes = usableBytes.getAsLong() - reserveBytes;
      checkedNanos = now;
    }
    return availableBytes;
  }
}
