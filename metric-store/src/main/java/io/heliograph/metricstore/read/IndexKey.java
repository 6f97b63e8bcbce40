package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.head.Generation;
import java.lang.ref.WeakReference;
import java.time.Duration;

/**
 * Identifies the index of a sealed block or generation, and a time range of its series. It holds
 * only a weak reference. Immutable.
 *
 * @param firstUnixNanos series whose points all lie before this are not covered
 * @param lastUnixNanos series whose points all lie after this are not covered
 */
record IndexKey(Owner owner, long firstUnixNanos, long lastUnixNanos) {

  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  /** Covers whole hours, so that the key stays the same while a query's range moves a little. */
  static IndexKey ofBlock(BlockReader block, long startUnixNanos, long endUnixNanos) {
    long first = Math.max(startUnixNanos, block.summary().leastTimeUnixNanos());
    long last = Math.min(endUnixNanos, block.summary().greatestTimeUnixNanos());
    return new IndexKey(new Owner(block), hourOf(first), hourOf(last) + HOUR_NANOS);
  }

  /** Covers all times, since any series of a generation can still get points for any time. */
  static IndexKey ofGeneration(Generation generation) {
    return new IndexKey(new Owner(generation), Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private static long hourOf(long unixNanos) {
    return unixNanos - Math.floorMod(unixNanos, HOUR_NANOS);
  }

  /** Whether a series of the index is covered. */
  boolean covers(ReadSource source, int series) {
    return firstUnixNanos == Long.MIN_VALUE
        || (source.firstTime(series) <= lastUnixNanos && source.lastTime(series) >= firstUnixNanos);
  }

  /** Compares by identity: a block that is rewritten or evicted may have other rows. */
  static final class Owner extends WeakReference<Object> {

    private final int hash;

    Owner(Object owner) {
      super(owner);
      this.hash = System.identityHashCode(owner);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Owner that && hash == that.hash && refersTo(that.get());
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
