package io.heliograph.kafkalog;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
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

  private final AtomicReference<@Nullable Blocker> broken = new AtomicReference<>();

  /** The fault of a topic that has lost a record that was read or acknowledged. */
  static Blocker lostRecords(long offset) {
    return new Blocker(
        "the topic has lost acknowledged records up to offset "
            + offset
            + ", possibly in an unclean leader election or because it was recreated",
        Remedy.REPLACE_TOPIC);
  }

  /** The fault of a topic whose ID has changed. */
  static Blocker topicRecreated() {
    return new Blocker("the topic was deleted and recreated", Remedy.RESTART_SERVERS);
  }

  /** Marks the topic as broken. Only the first reason is kept. */
  void markBroken(Blocker reason) {
    if (broken.compareAndSet(null, reason)) {
      LOG.atError().addKeyValue("why", reason.message()).log("stopped using the Kafka topic");
    }
  }

  /** Why the topic is broken; null if it is not. */
  @Nullable Blocker broken() {
    return broken.get();
  }
}
