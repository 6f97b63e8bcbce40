package io.heliograph.ingestlog;

import io.heliograph.storage.DiskSpace;

/**
 * A log's size and health. Counts begin when the log is opened.
 *
 * @param bytes space that the log takes now
 * @param budgetBytes space that it may take
 * @param forceNanosP99 99th percentile of the time of a force, in nanoseconds; 0 if there was none
 * @param corruptFrames acknowledged frames found damaged or missing
 * @param tornBytes bytes of unacknowledged frames that were discarded when the log was opened
 * @param freeBytes free space of the disk; {@link Long#MAX_VALUE} if it does not say
 * @param freeBytesReserve what is left to others: with less free, appends are refused
 * @param isFailing whether appends are refused because the log can't be written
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

  /** Whether appends are refused because the log may take no more space. */
  public boolean isBudgetUsedUp() {
    return bytes >= budgetBytes;
  }

  /** Whether appends are refused because the disk is as full as it may be. */
  public boolean isDiskFull() {
    return new DiskSpace(() -> freeBytes, freeBytesReserve).isFull();
  }
}
