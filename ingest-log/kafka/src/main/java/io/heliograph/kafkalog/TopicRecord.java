package io.heliograph.kafkalog;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import java.util.Set;

/** A record of the topic, by kind. Immutable. */
sealed interface TopicRecord {

  /**
   * A frame of the log.
   *
   * @param stored the frame with the stored bytes in the place of its payload
   */
  record Frame(Numbering numbering, IngestFrame stored, boolean isCompressed, int payloadLength)
      implements TopicRecord {}

  /** Says nothing: its writer wanted to know where the topic ends. */
  record Mark(Numbering numbering) implements TopicRecord {}

  /** Proposes the numbering of a topic that has none. The first one counts. */
  record Claim(Numbering numbering) implements TopicRecord {}

  /** Of another program, or meant for an earlier topic of this name. Nobody acknowledged it. */
  record Foreign() implements TopicRecord {}

  /** Of a newer version of this program: it must not be passed over. */
  record Newer(String what) implements TopicRecord {}

  /** Begins like a frame and is none. */
  record Damaged(String what) implements TopicRecord {}

  /** Whether a reader of these kinds has to look at it. */
  default boolean concerns(Set<FrameKind> kinds) {
    return switch (this) {
      case Frame frame -> kinds.contains(frame.stored().kind());
      case Newer _, Damaged _ -> true;
      case Mark _, Claim _, Foreign _ -> false;
    };
  }
}
