package io.heliograph.kafkalog;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records a fatal fault of the topic. The fault persists until the server restarts. Nothing is read
 * or acknowledged meanwhile, because offsets would refer to different frames than before.
 * Thread-safe.
 */
final class Faults {

  private static final Logger LOG = LoggerFactory.getLogger(Faults.class);

  private final AtomicReference<@Nullable String> broken = new AtomicReference<>();

  /** The error message for a topic that has lost a record that was read or acknowledged. */
  static String lostRecords(long offset) {
    return "the topic has lost acknowledged records up to offset "
        + offset
        + ", possibly in an unclean leader election or because it was recreated; restart all"
        + " servers with a new topic (they keep their data)";
  }

  /** The error message for a topic whose ID has changed. */
  static String topicRecreated() {
    return "the topic was deleted and recreated; restart all servers (they keep their data)";
  }

  /** Marks the topic as broken. Only the first reason is kept. */
  void markBroken(String reason) {
    if (broken.compareAndSet(null, reason)) {
      LOG.atError().addKeyValue("why", reason).log("stopped using the Kafka topic");
    }
  }

  /** Why the topic is broken; null if it is not. */
  @Nullable String broken() {
    return broken.get();
  }
}
