package io.heliograph.tracestore.red;

import java.util.stream.IntStream;

/**
 * Duration buckets, eight per power of two, as in an OTLP exponential histogram of scale 3. Bucket
 * {@code i} holds the durations in (2^(i/8), 2^((i+1)/8)] nanoseconds. A bucket's representative
 * value is within 4.4% of any duration in it.
 */
public final class DurationBuckets {

  /** The OTLP scale: 2^3 buckets per power of two. */
  public static final int SCALE = 3;

  /** The lowest bucket, which holds 1 ns. */
  public static final int MIN = -1;

  /** The bucket boundaries between 2^62 and 2^63. */
  private static final long[] BOUNDS = bounds();

  /** The representative durations, because each takes two powers to compute. */
  private static final long[] NANOS =
      IntStream.rangeClosed(MIN, of(Long.MAX_VALUE))
          .mapToLong(DurationBuckets::harmonicMean)
          .toArray();

  private DurationBuckets() {}

  private static long[] bounds() {
    long[] bounds = new long[1 << SCALE];
    for (int i = 0; i < bounds.length; i++) {
      bounds[i] = (long) Math.scalb(StrictMath.pow(2, (double) i / bounds.length), 62);
    }
    return bounds;
  }

  /** The bucket of a duration of at least 1 ns. */
  public static int of(long nanos) {
    int zeros = Long.numberOfLeadingZeros(nanos);
    long scaled = nanos << (zeros - 1);
    int part = scaled >= BOUNDS[4] ? 4 : 0;
    part += scaled >= BOUNDS[part + 2] ? 2 : 0;
    part += scaled >= BOUNDS[part + 1] ? 1 : 0;
    int bucket = ((Long.SIZE - 1 - zeros) << SCALE) + part;
    boolean isUpperBound = (nanos & (nanos - 1)) == 0;
    return isUpperBound ? bucket - 1 : bucket;
  }

  /** Returns a bucket's representative duration in nanoseconds. */
  public static long nanos(int bucket) {
    return bucket >= MIN && bucket < MIN + NANOS.length
        ? NANOS[bucket - MIN]
        : harmonicMean(bucket);
  }

  private static long harmonicMean(int bucket) {
    double lower = StrictMath.pow(2, bucket / 8.0);
    double upper = StrictMath.pow(2, (bucket + 1) / 8.0);
    return Math.round(2 * lower * upper / (lower + upper));
  }
}
