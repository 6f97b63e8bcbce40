package io.heliograph.kafkalog;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.util.Set;

/** A record of the topic, by kind. Immutable. */
sealed interface TopicRecord {

  /**
   * A frame of the log.
   *
   * @param stored the frame with the stored bytes in place of its payload
   */
  record Frame(OffsetMapping numbering, IngestFrame stored, boolean isCompressed, int payloadLength)
      implements TopicRecord {}

  /** An empty record, written to find the topic's end offset. */
  record Mark(OffsetMapping numbering) implements TopicRecord {}

  /** Proposes a numbering for a topic that has none. The first claim wins. */
  record Claim(OffsetMapping numbering) implements TopicRecord {}

  /**
   * A record from another program, or for an earlier topic with this name. No server acknowledged
   * it.
   */
  record Foreign() implements TopicRecord {}

  /** A record from a newer version of the server. It must not be skipped. */
  record Newer(String description) implements TopicRecord {}

  /** A record that starts like a frame but is corrupt. */
  record Corrupt(String description) implements TopicRecord {}

  /** Whether a reader of these kinds must process this record. */
  default boolean isRelevantTo(Set<FrameKind> kinds) {
    return switch (this) {
      case Frame frame -> kinds.contains(frame.stored().kind());
      case Newer _, Corrupt _ -> true;
      case Mark _, Claim _, Foreign _ -> false;
    };
  }
}
