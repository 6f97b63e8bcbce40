package io.heliograph.archive.log;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Copies a log to an object store. It has no thread of its own: one thread at a time calls the
 * methods that ship, and any thread may call those that report progress.
 */
public interface LogShipper {

  /**
   * Does one round of uploads.
   *
   * @throws IOException if the store or the log fails; the next call resumes where this one stopped
   */
  void ship() throws IOException;

  /**
   * Uploads all frames that are not yet shipped.
   *
   * @return whether the store has every frame that the log had at the time of the call
   */
  boolean shipAll() throws IOException;

  /** The time from the start of the last round to the start of the next. */
  default Duration interval(Duration regular) {
    return regular;
  }

  /** Every frame below this offset is shipped or lost; 0 until the store has been listed. */
  long shippedOffset();

  /**
   * The store has every frame from this offset to {@link #shippedOffset}. A snapshot that needs
   * earlier frames cannot be brought up to date without a gap. Valid after the first successful
   * {@link #ship}, and accounts for gaps from before a restart.
   */
  long wholeFromOffset();

  /** The receive time of the oldest unshipped frame, of any kind; empty if there is none. */
  OptionalLong oldestWaitingUnixNanos();

  /** The stored size of the unshipped frames. */
  long waitingBytes();
}
