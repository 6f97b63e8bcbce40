package io.heliograph.kafkalog;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The faults of the topic. A fault that breaks it stays until the server is started again: offsets
 * would mean other frames than they did, so nothing is read or acknowledged. Thread-safe.
 */
final class Faults {

  private static final Logger LOG = LoggerFactory.getLogger(Faults.class);

  private final AtomicReference<@Nullable String> broken = new AtomicReference<>();

  /** For people: the topic no longer has a record that was read or acknowledged. */
  static String lostRecords(long offset) {
    return "it has lost acknowledged records up to offset "
        + offset
        + ", as after an unclean leader election or when it is made anew (expected: all servers"
        + " started again on a new topic; they keep their data)";
  }

  /** For people: the topic's ID is another. */
  static String madeAnew() {
    return "it was deleted and made anew (expected: all servers started again; they keep their"
        + " data)";
  }

  /** The first reason is kept. */
  void markBroken(String why) {
    if (broken.compareAndSet(null, why)) {
      LOG.atError().addKeyValue("why", why).log("the topic can't be followed any more");
    }
  }

  /** Why the topic is broken; null if it is not. */
  @Nullable String broken() {
    return broken.get();
  }
}
