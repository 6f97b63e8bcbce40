package io.heliograph.receiver.ha;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.common.primitives.ImmutableLongArray;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The time of the newest sample in each hash bucket of targets, in Unix milliseconds. With one time
 * for all targets, a failover could leave a target without samples for two scrape intervals.
 */
public record ScrapeTimes(ImmutableLongArray byBucket, long newestMillis) {

  public static final int BUCKETS = 64;

  /** A bucket without recent samples follows the others at this distance. */
  private static final long AGE_MILLIS_MAX = 60_000;

  /** Closer scrapes may have read a counter in the other order, which would look like a reset. */
  private static final long DISTANCE_MILLIS_MIN = 250;

  public static final ScrapeTimes NONE = of(new long[BUCKETS]);

  public static ScrapeTimes of(long[] byBucket) {
    long newest = Arrays.stream(byBucket).max().orElseThrow();
    return new ScrapeTimes(
        ImmutableLongArray.copyOf(
            Arrays.stream(byBucket).map(time -> Math.max(time, newest - AGE_MILLIS_MAX))),
        newest);
  }

  public static int bucketOf(Slice job, Slice instance) {
    return Math.floorMod(31 * hash(job) + hash(instance), BUCKETS);
  }

  private static int hash(Slice text) {
    return text.isEmpty()
        ? 0
        : Hashing.murmur3_32_fixed().hashBytes(text.array(), text.offset(), text.length()).asInt();
  }

  /** Whether another replica's sample can continue its series. */
  boolean precedes(int bucket, long unixMillis) {
    return follows(unixMillis, byBucket.get(bucket));
  }

  /** Whether a sample can follow one that another replica has scraped. */
  static boolean follows(long unixMillis, long otherMillis) {
    return unixMillis > otherMillis + DISTANCE_MILLIS_MIN;
  }

  ScrapeTimes plus(ScrapeTimes other) {
    return of(
        IntStream.range(0, BUCKETS)
            .mapToLong(bucket -> Math.max(byBucket.get(bucket), other.byBucket.get(bucket)))
            .toArray());
  }

  /** The newest time, then the age of each bucket. */
  public String encode() {
    return byBucket.stream()
        .mapToObj(time -> " " + (newestMillis - time))
        .collect(Collectors.joining("", Long.toString(newestMillis), ""));
  }

  /** Returns {@link #NONE} for an empty text. */
  public static ScrapeTimes decode(String text) {
    long[] numbers =
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToStream(text)
            .mapToLong(Long::parseLong)
            .toArray();
    return numbers.length == 0
        ? NONE
        : of(Arrays.stream(numbers).skip(1).map(age -> numbers[0] - age).toArray());
  }
}
