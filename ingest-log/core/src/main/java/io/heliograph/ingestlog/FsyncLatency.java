package io.heliograph.ingestlog;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A histogram of the time taken to make frames durable. It has four buckets per power of two, so a
 * percentile is at most 25% too high. Thread-safe.
 */
public final class FsyncLatency {

  private static final int BUCKETS_PER_DOUBLING = 4;
  private static final int BUCKETS = Long.SIZE * BUCKETS_PER_DOUBLING;

  private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);
  private final AtomicLong max = new AtomicLong();

  public void record(long nanos) {
    counts.incrementAndGet(bucketOf(Math.max(1, nanos)));
    max.accumulateAndGet(nanos, Math::max);
  }

  private static int bucketOf(long nanos) {
    int exponent = Long.SIZE - 1 - Long.numberOfLeadingZeros(nanos);
    long fraction = exponent < 2 ? 0 : (nanos >>> (exponent - 2)) & 3;
    return exponent * BUCKETS_PER_DOUBLING + (int) fraction;
  }

  private static long upperBound(int bucket) {
    int exponent = bucket / BUCKETS_PER_DOUBLING;
    long step = exponent < 2 ? 1L << exponent : (1L << (exponent - 2)) * (bucket % 4 + 1L);
    return (1L << exponent) + step;
  }

  /** The latency that {@code fraction} of the fsyncs did not exceed; 0 if there were none. */
  public long quantileNanos(double fraction) {
    long total = 0;
    for (int i = 0; i < BUCKETS; i++) {
      total += counts.get(i);
    }
    long rank = (long) Math.ceil(fraction * total);
    long seen = 0;
    for (int i = 0; i < BUCKETS; i++) {
      seen += counts.get(i);
      if (seen >= rank && rank > 0) {
        return Math.min(upperBound(i), max.get());
      }
    }
    return 0;
  }
}
