package io.heliograph.ingestlog;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.LogPosition;
import io.heliograph.storage.encoding.DamagedBytesException;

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
   * Frames that the log should hold and can't deliver. Their signals and tenants are not known, so
   * every reader is told.
   *
   * @param fromOffset offset of the first frame that is missing
   * @param toOffset offset after the last one
   * @param reason why they are missing
   * @param detail where it was found, for an operator
   * @param afterUnixNanos when the frames before them were received; 0 if the reader has read none:
   *     its consumer may know
   * @param beforeUnixNanos when the next frame was received; {@link Long#MAX_VALUE} if there is
   *     none yet: the consumer is given it next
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
    public Gap {
      requireNonNull(reason, "reason");
      requireNonNull(detail, "detail");
      if (fromOffset < 0 || fromOffset >= toOffset) {
        throw new IllegalArgumentException(
            "gap: [" + fromOffset + ", " + toOffset + ") (expected: from < to)");
      }
    }
  }

  /** No frame to deliver for now. */
  record Nothing() implements LogEntry {
    /** The only one needed. */
    public static final Nothing NOTHING = new Nothing();
  }

  /** Why frames are missing. */
  enum GapReason {
    /** Acknowledged frames whose bytes are damaged or gone; what is left of them is quarantined. */
    CORRUPT(1, "damaged ingest log"),
    /** Frames that the log had dropped, or lost with the log before it. */
    TRUNCATED(2, "no longer in the ingest log"),
    /** A frame that broke the consumer and was set aside. */
    SET_ASIDE(3, "set aside");

    private final int code;
    private final String description;

    GapReason(int code, String description) {
      this.code = code;
      this.description = description;
    }

    /** The number that stands for this reason on disk; it never changes. */
    int code() {
      return code;
    }

    /** The reason of a {@link #code}. */
    static GapReason ofCode(int code) {
      return switch (code) {
        case 1 -> CORRUPT;
        case 2 -> TRUNCATED;
        case 3 -> SET_ASIDE;
        default -> throw new DamagedBytesException("gap reason: " + code + " (expected: 1 to 3)");
      };
    }

    /** The text that a message has before the detail. */
    public String description() {
      return description;
    }
  }
}
