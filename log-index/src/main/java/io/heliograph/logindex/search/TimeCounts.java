package io.heliograph.logindex.search;

import com.google.common.primitives.Longs;
import io.heliograph.logindex.answer.LogHistogram;
import io.heliograph.logindex.answer.SeverityRange;
import io.heliograph.storage.aggregate.Accumulator;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Counts records by time and by range of severity. Confined to one thread at a time. */
public final class TimeCounts implements Accumulator<MatchedPage, TimeCounts> {

  private static final int SEVERITIES = SeverityRange.values().length;

  private final TimeBuckets buckets;

  /** By bucket, then by range of severity. */
  private final long[] counts;

  private TimeCounts(TimeBuckets buckets) {
    this.buckets = buckets;
    this.counts = new long[buckets.count() * SEVERITIES];
  }

  /** The records of a query in {@code most} buckets of time or fewer. */
  public static LogHistogram histogram(RecordSource source, RecordQuery query, int most) {
    Optional<TimeBuckets> times = TimeBuckets.of(source, query, most);
    if (times.isEmpty()) {
      return new LogHistogram(List.of(), 0, source.statistics());
    }
    TimeBuckets buckets = times.get();
    TimeCounts counted =
        source.aggregate(query.within(buckets.range()), () -> new TimeCounts(buckets));
    return new LogHistogram(
        IntStream.range(0, buckets.count()).mapToObj(counted::bucket).toList(),
        Arrays.stream(counted.counts).sum(),
        source.statistics());
  }

  @Override
  public void add(MatchedPage matched) {
    int[] severities = matched.page().severities().toInts();
    int[] bucketByRow = buckets.bucketsOf(matched);
    for (int row : matched.rows().toArray()) {
      counts[bucketByRow[row] * SEVERITIES + SeverityRange.numberOf(severities[row])]++;
    }
  }

  @Override
  public void merge(TimeCounts other) {
    Arrays.setAll(counts, i -> counts[i] + other.counts[i]);
  }

  private LogHistogram.Bucket bucket(int bucket) {
    return new LogHistogram.Bucket(
        buckets.startUnixNanos(bucket),
        buckets.endUnixNanos(bucket),
        Longs.asList(counts).subList(bucket * SEVERITIES, (bucket + 1) * SEVERITIES));
  }
}
