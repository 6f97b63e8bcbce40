package io.heliograph.ingestlog.file;

import java.time.Duration;

/**
 * Decides whether the disk has bandwidth and space for uncompressed payloads. The log's writer
 * thread reports its measurements, and any thread may read the decision.
 */
final class DiskHeadroom {

  /** Leaves most of the log's room for a backlog, which is compressed. */
  private static final int FREE_PER_USED_MIN = 4;

  /** The fsync of a smaller group shows the disk's latency, which compression does not shorten. */
  private static final long LARGE_GROUP_BYTES = 512 << 10;

  private static final long SLOW_FSYNC_NANOS = Duration.ofMillis(25).toNanos();

  /**
   * A single slow fsync may have waited for a CPU, or for another file. The disk is busy once such
   * fsyncs have taken this much more than half of the time.
   */
  private static final long EXCESS_NANOS_MAX = Duration.ofMillis(250).toNanos();

  /** Compression makes groups fast, so a single fast one does not show that the disk has time. */
  private static final long BUSY_NANOS = Duration.ofSeconds(5).toNanos();

  private volatile boolean hasSpace;
  private volatile boolean isBusy;
  private long lastSlowNanos;
  private long lastBusyNanos;
  private long excessNanos;

  boolean isLeft() {
    return hasSpace && !isBusy;
  }

  /**
   * @param freeBytes how much the log may still grow
   */
  void measuredSpace(long logBytes, long freeBytes) {
    hasSpace = logBytes < freeBytes / FREE_PER_USED_MIN;
  }

  void measuredFsync(long groupBytes, long startNanos, long endNanos) {
    if (groupBytes > LARGE_GROUP_BYTES && endNanos - startNanos > SLOW_FSYNC_NANOS) {
      long idleNanos = Math.max(0, startNanos - lastSlowNanos);
      excessNanos =
          Math.clamp(excessNanos - idleNanos / 2, 0, EXCESS_NANOS_MAX)
              + (endNanos - startNanos) / 2;
      lastSlowNanos = endNanos;
      if (excessNanos > EXCESS_NANOS_MAX) {
        lastBusyNanos = endNanos;
        isBusy = true;
      }
    }
    if (isBusy && endNanos - lastBusyNanos > BUSY_NANOS) {
      isBusy = false;
    }
  }
}
