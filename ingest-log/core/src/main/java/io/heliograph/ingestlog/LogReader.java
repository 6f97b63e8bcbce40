package io.heliograph.ingestlog;

import java.time.Duration;

/**
 * Reads one partition in order from an offset, following new appends indefinitely. Confined to one
 * thread, except for {@link #wakeUp}.
 */
public interface LogReader extends AutoCloseable {

  /**
   * Waits up to {@code timeout} for the next frame or gap. Returns {@link LogEntry.Nothing} after
   * the timeout, or immediately if only frames of other kinds were available; {@link #nextOffset}
   * has then advanced. Frames of other kinds that arrive during the wait need not end it.
   *
   * <p>An interrupt ends the wait with {@link LogEntry.Nothing} and leaves the interrupt flag set.
   *
   * @throws io.heliograph.storage.file.StorageUnavailableException if the log is temporarily
   *     unreadable; the next poll retries at the same offset
   */
  LogEntry poll(Duration timeout);

  /**
   * Makes the poll in progress, or else the next poll that would wait, return {@link
   * LogEntry.Nothing}. Called from any thread.
   */
  void wakeUp();

  /**
   * The offset at which the next poll continues. Every frame below it has been delivered, reported
   * as missing, or skipped because of its kind.
   */
  long nextOffset();

  @Override
  void close();
}
