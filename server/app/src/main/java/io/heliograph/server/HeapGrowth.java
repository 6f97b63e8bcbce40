package io.heliograph.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.function.LongSupplier;

/**
 * Keeps the heap proportional to the live data. Serial GC and G1 let the old generation approach
 * its maximum before they collect it, so garbage alone would fill a heap of half the machine's
 * memory. Other collectors are left alone, and so is G1 unless a requested collection is
 * concurrent.
 */
final class HeapGrowth {

  private static final String SERIAL_OLD_GENERATION = "Tenured Gen";
  private static final String G1_OLD_GENERATION = "G1 Old Gen";

  /** Less garbage than this is not worth a collection of the old generation. */
  private static final long GARBAGE_BYTES_MIN =
      Math.clamp(Runtime.getRuntime().maxMemory() / 16, 300L << 20, 1L << 30);

  /** The garbage may also reach this share of the data that the last such collection left. */
  private static final double GARBAGE_SHARE = 0.5;

  private final MemoryPoolMXBean old;
  private final LongSupplier cachedBytes;

  /* As of the last collection of the old generation. Confined to the JVM's notification thread. */
  private long liveBytes;
  private long liveCachedBytes;

  private HeapGrowth(MemoryPoolMXBean old, LongSupplier cachedBytes) {
    this.old = old;
    this.cachedBytes = cachedBytes;
  }

  /**
   * From now on, requests a collection whenever the old generation has outgrown its limit.
   *
   * @param cachedBytes the size of a cache, whose growth is known not to be garbage
   */
  static void limit(LongSupplier cachedBytes) {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (isLimited(pool.getName())) {
        HeapGrowth growth = new HeapGrowth(pool, cachedBytes);
        GarbageCollection.listen(_ -> growth.check());
      }
    }
  }

  private static boolean isLimited(String pool) {
    var options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return pool.equals(SERIAL_OLD_GENERATION)
        || (pool.equals(G1_OLD_GENERATION)
            && Boolean.parseBoolean(options.getVMOption("ExplicitGCInvokesConcurrent").getValue()));
  }

  /** Runs after each collection. */
  private void check() {
    MemoryUsage collected = old.getCollectionUsage();
    long cached = cachedBytes.getAsLong();
    if (collected != null && collected.getUsed() != liveBytes) {
      liveBytes = collected.getUsed();
      liveCachedBytes = cached;
    }
    long garbageBytes = old.getUsage().getUsed() - liveBytes - (cached - liveCachedBytes);
    if (garbageBytes > Math.max(GARBAGE_BYTES_MIN, (long) (GARBAGE_SHARE * liveBytes))) {
      System.gc();
    }
  }
}
