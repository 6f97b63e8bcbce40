package io.heliograph.tracestore.red;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** A weighted histogram of span durations over {@link DurationBuckets}. Confined to one thread. */
public final class DurationHistogram {

  /** More than the buckets of all positive longs. */
  private static final int BUCKETS_MAX = Long.SIZE << DurationBuckets.SCALE;

  /** An encoded bucket has its count in this many bits if the count is a small integer. */
  private static final int COUNT_BITS = 3;

  private static final int SMALL_COUNT_MAX = (1 << COUNT_BITS) - 1;
  private static final double[] NO_COUNTS = {};

  private final LongConsumer memory;
  private double zeroCount;
  private int offset;

  /** The first and the last count are positive. */
  private double[] counts = NO_COUNTS;

  /**
   * @param memory called with the number of bytes before each allocation
   */
  DurationHistogram(LongConsumer memory) {
    this.memory = memory;
  }

  /** Number of spans with a zero or negative duration. */
  public long zeroCount() {
    return Math.round(zeroCount);
  }

  /** The bucket of the first of {@link #counts}. */
  public int offset() {
    return offset;
  }

  /** Span counts per bucket, starting at {@link #offset}, rounded so that they keep their sum. */
  public long[] counts() {
    long[] rounded = new long[counts.length];
    double below = zeroCount;
    for (int i = 0; i < counts.length; i++) {
      rounded[i] = Math.round(below + counts[i]) - Math.round(below);
      below += counts[i];
    }
    return rounded;
  }

  void includeZeros(double spans) {
    zeroCount += spans;
  }

  void include(int bucket, double spans) {
    cover(bucket, 1);
    counts[bucket - offset] += spans;
  }

  void include(DurationHistogram other) {
    zeroCount += other.zeroCount;
    cover(other.offset, other.counts.length);
    for (int i = 0; i < other.counts.length; i++) {
      counts[other.offset - offset + i] += other.counts[i];
    }
  }

  void scale(double factor) {
    zeroCount *= factor;
    for (int i = 0; i < counts.length; i++) {
      counts[i] *= factor;
    }
  }

  /** Empties the buckets whose spans were all retracted. A span's weight is at least 1. */
  void trim() {
    zeroCount = zeroCount < 0.5 ? 0 : zeroCount;
    int from = counts.length;
    int to = 0;
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] < 0.5) {
        counts[i] = 0;
      } else {
        from = Math.min(from, i);
        to = i + 1;
      }
    }
    if (to - from < counts.length) {
      counts = to == 0 ? NO_COUNTS : Arrays.copyOfRange(counts, from, to);
      offset = to == 0 ? 0 : offset + from;
    }
  }

  /** Widens the array to include {@code length} buckets from {@code first}. */
  private void cover(int first, int length) {
    if (length == 0 || (first >= offset && first + length <= offset + counts.length)) {
      return;
    }
    if (counts.length == 0) {
      offset = first;
    }
    int from = Math.min(offset, first);
    int to = Math.max(offset + counts.length, first + length);
    memory.accept((long) Double.BYTES * (to - from - counts.length));
    double[] wider = new double[to - from];
    System.arraycopy(counts, 0, wider, offset - from, counts.length);
    counts = wider;
    offset = from;
  }

  /** Adds the output of {@link #encode}. */
  void include(ByteInput in) {
    zeroCount += CompactDoubles.read(in);
    int length = in.size("duration buckets", BUCKETS_MAX);
    if (length == 0) {
      return;
    }
    int first = in.size("first duration bucket", BUCKETS_MAX) + DurationBuckets.MIN;
    cover(first, length);
    for (int i = 0; i < length; i++) {
      int code = in.size("duration bucket", ((length - i) << COUNT_BITS) - 1);
      int count = code & SMALL_COUNT_MAX;
      i += code >> COUNT_BITS;
      counts[first - offset + i] += count > 0 ? count : CompactDoubles.read(in);
    }
  }

  /** Writes each non-empty bucket as the number of empty ones before it, and its count. */
  void encode(ByteOutput out) {
    CompactDoubles.write(zeroCount, out);
    out.varint(counts.length);
    if (counts.length > 0) {
      out.varint(offset - DurationBuckets.MIN);
    }
    int gap = 0;
    for (double count : counts) {
      if (count == 0) {
        gap++;
        continue;
      }
      boolean isSmall = count <= SMALL_COUNT_MAX && count == (int) count;
      out.varint((gap << COUNT_BITS) | (isSmall ? (int) count : 0));
      if (!isSmall) {
        CompactDoubles.write(count, out);
      }
      gap = 0;
    }
  }

  /** The count of the zero bucket and the first {@code buckets} others. */
  private double countBelow(int buckets) {
    double below = zeroCount;
    for (int i = 0; i < buckets; i++) {
      below += counts[i];
    }
    return below;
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
    double count = countBelow(counts.length);
    double below = countBelow(Math.clamp(own, 0, counts.length));
    double others = own >= 0 && own < counts.length ? Math.max(0, counts[own] - 1) : 0;
    return count == 0 ? 0 : (below + others / 2) / count;
  }

  /**
   * Returns a duration quantile in nanoseconds, accurate to 4.4%, or 0 if there are no spans.
   *
   * @param share 0 to 1, such as 0.99
   */
  public long quantile(double share) {
    double rank = Math.max(Double.MIN_VALUE, share * countBelow(counts.length));
    double below = zeroCount;
    for (int i = 0; i < counts.length && below < rank; i++) {
      below += counts[i];
      if (below >= rank) {
        return DurationBuckets.nanos(offset + i);
      }
    }
    return 0;
  }
}
