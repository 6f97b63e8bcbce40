package io.heliograph.logindex.search;

import com.google.common.primitives.Longs;
import io.heliograph.logindex.answer.LogHistogram;
import io.heliograph.logindex.answer.SeverityRange;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.page.codec.StoredIntegers;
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

  /** Counts the records of a query in at most {@code most} time buckets. */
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
    LongColumn severities = matched.page().severities();
    RowSet rows = matched.rows();
    int common = buckets.bucketOfAll(matched.summary());
    if (rows.isFull()) {
      severities.scan(common >= 0 ? new OneBucket(common) : new ByRow(buckets.bucketsOf(matched)));
    } else if (rows.isSparse()) {
      LongColumn times = matched.page().orderTimes();
      for (int row : rows.toArray()) {
        counts[cell(buckets.bucket(times.at(row)), severities.at(row))]++;
      }
    } else {
      int[] severityByRow = severities.toInts();
      int[] bucketByRow = buckets.bucketsOf(matched);
      for (int row : rows.toArray()) {
        counts[cell(bucketByRow[row], severityByRow[row])]++;
      }
    }
  }

  private static int cell(int bucket, long severity) {
    return bucket * SEVERITIES + SeverityRange.numberOf(severity);
  }

  /** Counts the severities of a whole page that lies in one bucket, without its times. */
  private final class OneBucket implements StoredIntegers.Visitor {
    private final int bucket;

    OneBucket(int bucket) {
      this.bucket = bucket;
    }

    @Override
    public void run(long severity, int from, int to) {
      counts[cell(bucket, severity)] += to - from;
    }

    @Override
    public void block(long[] severities, int size, int first) {
      for (int i = 0; i < size; i++) {
        counts[cell(bucket, severities[i])]++;
      }
    }
  }

  /** Counts the severities of a whole page that spans several buckets. */
  private final class ByRow implements StoredIntegers.Visitor {
    private final int[] bucketByRow;

    ByRow(int[] bucketByRow) {
      this.bucketByRow = bucketByRow;
    }

    @Override
    public void run(long severity, int from, int to) {
      for (int row = from; row < to; row++) {
        counts[cell(bucketByRow[row], severity)]++;
      }
    }

    @Override
    public void block(long[] severities, int size, int first) {
      for (int i = 0; i < size; i++) {
        counts[cell(bucketByRow[first + i], severities[i])]++;
      }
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
