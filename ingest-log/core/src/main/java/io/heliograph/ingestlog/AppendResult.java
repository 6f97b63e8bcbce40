package io.heliograph.ingestlog;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.LogPosition;
import java.time.Duration;

/** The outcome of one append. */
public sealed interface AppendResult {

  /**
   * The frame is durable: it survives a power loss, and every consumer will be given it.
   *
   * @param position the frame's place in the log
   */
  record Appended(LogPosition position) implements AppendResult {
    public Appended {
      requireNonNull(position, "position");
    }
  }

  /**
   * The frame was not accepted and must not be acknowledged. It may still turn up in the log, as a
   * request may whose acknowledgement the client never saw.
   *
   * @param reason why
   * @param retryAfter how long the client should wait before it tries again
   */
  record Refused(Reason reason, Duration retryAfter) implements AppendResult {
    public Refused {
      requireNonNull(reason, "reason");
      requireNonNull(retryAfter, "retryAfter");
    }
  }

  /** Why a frame was refused. */
  enum Reason {
    /** The log has reached its maximum size. */
    NO_SPACE,
    /** The disk has less free space than the configured minimum. */
    DISK_FULL,
    /** The log could not make the frame durable, or has not been able to for a while. */
    FAILING,
    /** The log is closed. */
    CLOSED,
    /** The frame is one that only the holder of the lease may write, and this server is not. */
    NO_LEASE
  }
}
