package io.heliograph.tracestore.red;

import java.util.Arrays;
import java.util.function.LongConsumer;

/** A histogram of span durations over {@link DurationBuckets}. Confined to one thread. */
public final class DurationHistogram {

  private final LongConsumer memory;
  private long zeroCount;
  private int offset;
  private long[] counts = new long[0];

  /**
   * @param memory called with the number of bytes before each allocation
   */
  DurationHistogram(LongConsumer memory) {
    this.memory = memory;
  }

  /** Number of spans with a zero or negative duration. */
  public long zeroCount() {
    return zeroCount;
  }

  /** The bucket of the first of {@link #counts}. */
  public int offset() {
    return offset;
  }

  /** Span counts per bucket, starting at {@link #offset}. */
  public long[] counts() {
    return counts.clone();
  }

  void includeZeros(long spans) {
    zeroCount += spans;
  }

  void include(int bucket, long spans) {
    if (counts.length == 0) {
      offset = bucket;
    }
    int from = Math.min(offset, bucket);
    int to = Math.max(offset + counts.length, bucket + 1);
    if (to - from > counts.length) {
      memory.accept((long) Long.BYTES * (to - from - counts.length));
      long[] wider = new long[to - from];
      System.arraycopy(counts, 0, wider, offset - from, counts.length);
      counts = wider;
      offset = from;
    }
    counts[bucket - offset] += spans;
  }

  void include(DurationHistogram other) {
    zeroCount += other.zeroCount;
    for (int i = 0; i < other.counts.length; i++) {
      if (other.counts[i] > 0) {
        include(other.offset + i, other.counts[i]);
      }
    }
  }

  /**
   * Returns the fraction of spans that are shorter than a given span of this histogram, 0 to 1.
   * Half of the other spans in its bucket count as shorter.
   *
   * @param nanos the span's duration
   */
  public double shareBelow(long nanos) {
    if (nanos <= 0) {
      return 0;
    }
    int own = DurationBuckets.of(nanos) - offset;
    long count = zeroCount + Arrays.stream(counts).sum();
    long below = zeroCount + Arrays.stream(counts, 0, Math.clamp(own, 0, counts.length)).sum();
    long others = own >= 0 && own < counts.length ? Math.max(0, counts[own] - 1) : 0;
    return count == 0 ? 0 : (below + others / 2.0) / count;
  }

  /**
   * Returns a duration quantile in nanoseconds, accurate to 4.4%, or 0 if there are no spans.
   *
   * @param share 0 to 1, such as 0.99
   */
  public long quantile(double share) {
    long count = zeroCount + Arrays.stream(counts).sum();
    long rank = Math.max(1, (long) Math.ceil(share * count));
    long below = zeroCount;
    for (int i = 0; i < counts.length; i++) {
      if (rank <= below) {
        break;
      }
      below += counts[i];
      if (rank <= below) {
        return DurationBuckets.nanos(offset + i);
      }
    }
    return 0;
  }
}
