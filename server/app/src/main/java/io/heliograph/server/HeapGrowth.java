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

  /** Below this size, a full collection frees too little to be worth its pause. */
  private static final long UNCOLLECTED_BYTES_MAX = 340L << 20;

  /** The old generation may grow to this multiple of what the last full collection left. */
  private static final int GROWTH_MAX = 2;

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
    if (old.getUsage().getUsed() > Math.max(UNCOLLECTED_BYTES_MAX, GROWTH_MAX * liveBytes)) {
      System.gc();
    }
  }
}
