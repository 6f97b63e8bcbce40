package io.heliograph.ingestlog;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.log.LogPosition;
import java.time.Duration;

/** The outcome of one append. */
public sealed interface AppendResult {

  /**
   * The frame is durable: it survives a power loss, and every consumer will receive it.
   *
   * @param position the frame's position in the log
   * @param verdict the points that the series limits have cost, for a writer that reports those
   */
  record Appended(LogPosition position, SeriesVerdict verdict) implements AppendResult {
    public Appended(LogPosition position) {
      this(position, SeriesVerdict.STORED);
    }

    public Appended {
      requireNonNull(position, "position");
    }
  }

  /**
   * The frame was rejected and must not be acknowledged. It may still appear in the log, like a
   * request whose acknowledgement never reached the client.
   *
   * @param reason why the frame was rejected
   * @param retryAfter how long the client should wait before retrying
   */
  record Rejected(Reason reason, Duration retryAfter) implements AppendResult {
    public Rejected {
      requireNonNull(reason, "reason");
      requireNonNull(retryAfter, "retryAfter");
    }
  }

  /** Why a frame was rejected. */
  enum Reason {
    /** The log has reached its maximum size. */
    NO_SPACE,
    /** The disk has less free space than the configured minimum. */
    DISK_FULL,
    /** The log could not make the frame durable, or its recent writes have been failing. */
    FAILING,
    /** The log is closed. */
    CLOSED,
    /** Only the lease holder may write this frame, and this server does not hold the lease. */
    NO_LEASE,
    /** Too many bytes are waiting for a shard's log to acknowledge them. */
    BACKLOG,
    /** This server's shard map may be too old to route data points. */
    STALE_MAP,
    /** The points may exceed a series limit, and the metric store has not decided in time. */
    NO_VERDICT,
    /** The request grows too much when it is cut by shard. A retry cannot succeed. */
    TOO_LARGE_TO_ROUTE
  }
}
