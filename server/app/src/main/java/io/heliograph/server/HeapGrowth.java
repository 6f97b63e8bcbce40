package io.heliograph.server;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import javax.management.NotificationEmitter;

/**
 * Keeps the heap proportional to the live data. The serial collector grows the old generation to
 * its maximum before it collects it, so garbage alone would fill a heap of half the machine's
 * memory. Other collectors size the heap themselves and are left alone.
 */
final class HeapGrowth {

  private static final String SERIAL_OLD_GENERATION = "Tenured Gen";

  /** Less garbage than this is not worth the pause of a full collection. */
  private static final long GARBAGE_BYTES_MIN = 300L << 20;

  /** The garbage may also reach this share of the data that the last full collection left. */
  private static final double GARBAGE_SHARE = 0.5;

  private HeapGrowth() {}

  /** From now on, requests a full collection whenever the old generation has outgrown its limit. */
  static void limit() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals(SERIAL_OLD_GENERATION)) {
        for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
          if (collector instanceof NotificationEmitter emitter) {
            emitter.addNotificationListener((_, _) -> check(pool), null, null);
          }
        }
      }
    }
  }

  /** Runs on the JVM's notification thread after each collection. */
  private static void check(MemoryPoolMXBean old) {
    MemoryUsage collected = old.getCollectionUsage();
    long liveBytes = collected == null ? 0 : collected.getUsed();
    long growthBytes = old.getUsage().getUsed() - liveBytes;
    if (growthBytes > Math.max(GARBAGE_BYTES_MIN, GARBAGE_SHARE * liveBytes)) {
      System.gc();
    }
  }
}
