package io.heliograph.server;

import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs long garbage collection pauses, which would otherwise look like a slow disk or network. */
final class PauseLog {

  private static final Logger log = LoggerFactory.getLogger(PauseLog.class);

  /** After little more than this, a front server suspects that a replica is down. */
  private static final Duration LONG = Duration.ofMillis(500);

  private PauseLog() {}

  /** Watches this process from now on. */
  static void start() {
    GarbageCollection.listen(PauseLog::report);
  }

  static void report(GarbageCollection collection) {
    if (collection.isPause() && collection.duration().compareTo(LONG) >= 0) {
      Runtime heap = Runtime.getRuntime();
      log.atWarn()
          .addKeyValue("pause_millis", collection.duration().toMillis())
          .addKeyValue("collector", collection.collector())
          .addKeyValue("cause", collection.cause())
          .addKeyValue("heap_used_mib", (heap.totalMemory() - heap.freeMemory()) >> 20)
          .addKeyValue("heap_max_mib", heap.maxMemory() >> 20)
          .log("garbage collection paused the server; if this repeats, add memory or CPU");
    }
  }
}
