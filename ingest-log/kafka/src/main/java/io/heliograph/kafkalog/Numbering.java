package io.heliograph.kafkalog;

import java.util.UUID;

/**
 * How the offsets of a topic continue the offsets of the log that its servers had before. Every
 * record says it, so that retention can't take it away. Immutable.
 *
 * @param topicTag tells the topic from an earlier one of its name: a part of its ID
 * @param baseOffset added to Kafka's offsets to make the log's
 * @param continuedOffset a consumer that has come this far lacks nothing of the log before
 */
record Numbering(long topicTag, long baseOffset, long continuedOffset) {

  /**
   * A base is a multiple of this. So servers that have come differently far in the log before all
   * find the new one above their offsets.
   */
  private static final long BASE_STEP = 1L << 40;

  /** Of a topic that goes on behind {@code passedOffset}; 0 if there was nothing before. */
  static long baseAbove(long passedOffset) {
    return passedOffset == 0 ? 0 : (passedOffset / BASE_STEP + 1) * BASE_STEP;
  }

  static long tagOf(UUID topicId) {
    return topicId.getLeastSignificantBits();
  }
}
