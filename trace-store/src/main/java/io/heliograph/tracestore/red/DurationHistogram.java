package io.heliograph.tracestore.red;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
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

  /** The bucket of the first element of {@link #counts}. */
  private int base;

  private double[] counts = NO_COUNTS;

  /** The first bucket with a count, and the one after the last. Both are 0 if there is none. */
  private int first;

  private int end;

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

  /** The bucket of the first of {@link #counts()}. */
  public int offset() {
    return first;
  }

  /** Span counts per bucket, starting at {@link #offset}, rounded so that they keep their sum. */
  public long[] counts() {
    long[] rounded = new long[end - first];
    double below = zeroCount;
    for (int bucket = first; bucket < end; bucket++) {
      if (count(bucket) != 0) {
        rounded[bucket - first] = Math.round(below + count(bucket)) - Math.round(below);
        below += count(bucket);
      }
    }
    return rounded;
  }

  private double count(int bucket) {
    return counts[bucket - base];
  }

  void includeZeros(double spans) {
    zeroCount += spans;
  }

  void include(int bucket, double spans) {
    cover(bucket, bucket + 1);
    counts[bucket - base] += spans;
  }

  void include(DurationHistogram other) {
    zeroCount += other.zeroCount;
    cover(other.first, other.end);
    for (int bucket = other.first; bucket < other.end; bucket++) {
      counts[bucket - base] += other.count(bucket);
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
    for (int i = first - base; i < end - base; i++) {
      counts[i] = counts[i] < 0.5 ? 0 : counts[i];
    }
    while (first < end && count(first) == 0) {
      first++;
    }
    while (first < end && count(end - 1) == 0) {
      end--;
    }
    if (first == end) {
      first = 0;
      end = 0;
    }
  }

  void clear() {
    if (first < end) {
      Arrays.fill(counts, first - base, end - base, 0);
    }
    zeroCount = 0;
    first = 0;
    end = 0;
  }

  /** Makes room for the buckets from {@code from} up to {@code to}, exclusive. */
  private void cover(int from, int to) {
    if (from == to) {
      return;
    }
    if (from < base || to > base + counts.length) {
      grow(from, to);
    }
    boolean isEmpty = first == end;
    first = isEmpty ? from : Math.min(first, from);
    end = isEmpty ? to : Math.max(end, to);
  }

  private void grow(int from, int to) {
    if (counts.length == 0) {
      base = from;
    }
    int lowest = Math.min(base, from);
    int length = Math.max(base + counts.length, to) - lowest;
    memory.accept((long) Double.BYTES * (length - counts.length));
    double[] wider = new double[length];
    System.arraycopy(counts, 0, wider, base - lowest, counts.length);
    counts = wider;
    base = lowest;
  }

  /** Adds the output of {@link #encode}. */
  void include(ByteInput in) {
    zeroCount += CompactDoubles.read(in);
    int length = in.size("duration buckets", BUCKETS_MAX);
    if (length == 0) {
      return;
    }
    int from = in.size("first duration bucket", BUCKETS_MAX) + DurationBuckets.MIN;
    cover(from, from + length);
    for (int i = 0; i < length; i++) {
      int code = in.size("duration bucket", ((length - i) << COUNT_BITS) - 1);
      int count = code & SMALL_COUNT_MAX;
      i += code >> COUNT_BITS;
      counts[from - base + i] += count > 0 ? count : CompactDoubles.read(in);
    }
  }

  /** Writes each non-empty bucket as the number of empty ones before it, and its count. */
  void encode(ByteOutput out) {
    CompactDoubles.write(zeroCount, out);
    out.varint(end - first);
    if (first < end) {
      out.varint(first - DurationBuckets.MIN);
    }
    int next = first;
    for (int from = first; from < end; from += Long.SIZE) {
      for (long used = usedBuckets(from); used != 0; used &= used - 1) {
        int bucket = from + Long.numberOfTrailingZeros(used);
        double count = count(bucket);
        boolean isSmall = count <= SMALL_COUNT_MAX && count == (int) count;
        out.varint(((bucket - next) << COUNT_BITS) | (isSmall ? (int) count : 0));
        if (!isSmall) {
          CompactDoubles.write(count, out);
        }
        next = bucket + 1;
      }
    }
  }

  /** A bit for each of 64 buckets that has a count. A branch per bucket would be unpredictable. */
  private long usedBuckets(int from) {
    long used = 0;
    for (int i = Math.min(Long.SIZE, end - from) - 1; i >= 0; i--) {
      long magnitude = Double.doubleToRawLongBits(count(from + i)) & Long.MAX_VALUE;
      used = (used << 1) | (-magnitude >>> (Long.SIZE - 1));
    }
    return used;
  }

  /** The count of the zero bucket and of the others below a bucket. */
  private double countBelow(int limit) {
    double below = zeroCount;
    for (int bucket = first; bucket < Math.min(limit, end); bucket++) {
      below += count(bucket);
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
    int own = DurationBuckets.of(nanos);
    double count = countBelow(end);
    double below = countBelow(own);
    double others = own >= first && own < end ? Math.max(0, count(own) - 1) : 0;
    return count == 0 ? 0 : (below + others / 2) / count;
  }

  /**
   * Returns a duration quantile in nanoseconds, accurate to 4.4%, or 0 if there are no spans.
   *
   * @param share 0 to 1, such as 0.99
   */
  public long quantile(double share) {
    double rank = Math.max(Double.MIN_VALUE, share * countBelow(end));
    double below = zeroCount;
    for (int bucket = first; bucket < end && below < rank; bucket++) {
      below += count(bucket);
      if (below >= rank) {
        return DurationBuckets.nanos(bucket);
      }
    }
    return 0;
  }
}
