package io.heliograph.ingestlog;

import io.heliograph.base.file.DiskSpace;

/**
 * A log's size and health. Counters start when the log is opened.
 *
 * @param bytes the log's current size
 * @param budgetBytes the log's maximum size
 * @param forceNanosP99 99th percentile of the fsync latency, in nanoseconds; 0 if there was no
 *     fsync
 * @param corruptFrames acknowledged frames that were found corrupt or missing
 * @param tornBytes bytes of unacknowledged frames that were discarded when the log was opened
 * @param freeBytes free disk space; {@link Long#MAX_VALUE} if unknown
 * @param freeBytesReserve minimum free disk space, below which appends are rejected
 * @param isFailing whether appends are rejected because the log cannot be written
 */
public record LogStatistics(
    long bytes,
    long budgetBytes,
    long forceNanosP99,
    long corruptFrames,
    long tornBytes,
    long freeBytes,
    long freeBytesReserve,
    boolean isFailing) {

  /** Whether appends are rejected because the log has reached its maximum size. */
  public boolean isBudgetUsedUp() {
    return bytes >= budgetBytes;
  }

  /** Whether appends are rejected because free disk space is down to the reserve. */
  public boolean isDiskFull() {
    return new DiskSpace(() -> freeBytes, freeBytesReserve).isFull();
  }
}
