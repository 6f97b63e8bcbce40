package io.heliograph.ingestlog;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;

/** A reader's next entry in a partition. */
public sealed interface LogEntry {

  /**
   * A frame.
   *
   * @param frame its payload may be read until the next poll
   */
  record Delivered(LogPosition position, IngestFrame frame) implements LogEntry {
    public Delivered {
      requireNonNull(position, "position");
      requireNonNull(frame, "frame");
    }
  }

  /**
   * Frames that the log should hold but cannot deliver. Their signals and tenants are unknown, so
   * every reader receives the gap.
   *
   * @param fromOffset offset of the first missing frame
   * @param toOffset offset after the last missing frame
   * @param reason why the frames are missing
   * @param detail where the gap was found, for operators
   * @param afterUnixNanos receive time of the preceding frames; 0 if the reader has read none, in
   *     which case its consumer may know the time
   * @param beforeUnixNanos receive time of the next frame; {@link Long#MAX_VALUE} if there is none
   *     yet, in which case the consumer learns the time from its next frame
   */
  record Gap(
      int partition,
      long fromOffset,
      long toOffset,
      GapReason reason,
      String detail,
      long afterUnixNanos,
      long beforeUnixNanos)
      implements LogEntry {
    /** The start time of a loss that an operator has accepted. 0 would mean the preceding frame. */
    public static final long ALL_HISTORY = 1;

    public Gap {
      requireNonNull(reason, "reason");
      requireNonNull(detail, "detail");
      if (fromOffset < 0 || fromOffset >= toOffset) {
        throw new IllegalArgumentException(
            "invalid offset range of a gap: ["
                + fromOffset
                + ", "
                + toOffset
                + ") (expected: from < to)");
      }
    }

    /** Whether this is only the frame that declares such a loss, which all replicas read alike. */
    public boolean isDeclared() {
      return afterUnixNanos == ALL_HISTORY && toOffset == fromOffset + 1;
    }
  }

  /** No frame is currently available. */
  record Nothing() implements LogEntry {
    /** The shared instance. */
    public static final Nothing NOTHING = new Nothing();
  }

  /** Why frames are missing. */
  enum GapReason {
    /** Acknowledged frames whose bytes are corrupt or lost. Any remaining bytes are quarantined. */
    CORRUPT(1, "corrupt ingest log"),
    /** Frames that the log has deleted, or that were lost with a previous log. */
    TRUNCATED(2, "no longer in the ingest log"),
    /** A frame on which the consumer failed and that was dead-lettered. */
    DEAD_LETTERED(3, "dead-lettered");

    private final int code;
    private final String description;

    GapReason(int code, String description) {
      this.code = code;
      this.description = description;
    }

    /** The warning of a query that a gap affects. */
    Warning warning(String detail) {
      WarningKind kind = this == DEAD_LETTERED ? WarningKind.DEAD_LETTERED : WarningKind.DATA_LOST;
      return kind.warning(description + ": " + detail);
    }

    /** The code of this reason on disk; it never changes. */
    int code() {
      return code;
    }

    /** The reason of a {@link #code}. */
    static GapReason ofCode(int code) {
      return switch (code) {
        case 1 -> CORRUPT;
        case 2 -> TRUNCATED;
        case 3 -> DEAD_LETTERED;
        default ->
            throw new CorruptBytesException("unknown gap reason: " + code + " (expected: 1 to 3)");
      };
    }

    /** The text that precedes the detail in a message. */
    public String description() {
      return description;
    }
  }
}
