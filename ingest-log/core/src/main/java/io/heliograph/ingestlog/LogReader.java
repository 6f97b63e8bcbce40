package io.heliograph.ingestlog;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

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
   * @throws io.heliograph.base.file.StorageUnavailableException if the log is temporarily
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

  /**
   * The payload of the frame that the last poll delivered, as a Zstandard frame, so that a copy of
   * the log need not compress it again. Null if that is not available. Valid until the next poll.
   */
  default @Nullable ByteBuffer compressedPayload() {
    return null;
  }

  @Override
  void close();
}
