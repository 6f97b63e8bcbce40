package io.heliograph.logindex.search;

import com.google.common.primitives.Longs;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.page.codec.StoredIntegers;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Counts records by time and by range of severity. Confined to one thread at a time. */
public final class TimeCounts implements Accumulator<MatchedPage, TimeCounts> {

  private static final int SEVERITIES = SeverityRange.values().length;

  private final TimeBuckets buckets;

  /** The counts, indexed by bucket, then by severity range. */
  private final long[] counts;

  private final double[] variances;

  public TimeCounts(TimeBuckets buckets) {
    this.buckets = buckets;
    this.variances = new double[buckets.count()];
    this.counts = new long[buckets.count() * SEVERITIES];
  }

  /** The result of a query whose range is that of the buckets. */
  public static LogHistogram histogram(Aggregated<TimeCounts> counted) {
    return counted.merged().histogram(counted.statistics());
  }

  /** Adds the histograms of several indexes, all of which have the given buckets. */
  public static LogHistogram sum(
      TimeBuckets buckets, List<LogHistogram> parts, SearchBudget budget) {
    TimeCounts sum = new TimeCounts(buckets);
    for (LogHistogram part : parts) {
      int cell = 0;
      for (LogHistogram.Bucket bucket : part.buckets()) {
        sum.variances[cell / SEVERITIES] += bucket.variance();
        for (long count : bucket.counts()) {
          sum.counts[cell++] += count;
        }
      }
    }
    return sum.histogram(
        ResultStatistics.merge(parts.stream().map(LogHistogram::statistics), budget.statistics()));
  }

  private LogHistogram histogram(ResultStatistics statistics) {
    return new LogHistogram(
        IntStream.range(0, buckets.count()).mapToObj(this::bucket).toList(),
        Arrays.stream(counts).sum(),
        statistics);
  }

  @Override
  public void add(MatchedPage matched) {
    LongColumn severities = matched.page().severities();
    RowSet rows = matched.rows();
    int common = buckets.bucketOfAll(matched.summary());
    if (matched.weights().isPresent()) {
      addSample(matched);
    } else if (rows.isFull()) {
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

  private void addSample(MatchedPage matched) {
    int[] severityByRow = matched.page().severities().toInts();
    int[] bucketByRow = buckets.bucketsOf(matched);
    for (int row : matched.rows().toArray()) {
      long weight = matched.weight(row);
      counts[cell(bucketByRow[row], severityByRow[row])] += weight;
      variances[bucketByRow[row]] += weight * (weight - 1.0);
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
    Arrays.setAll(variances, i -> variances[i] + other.variances[i]);
  }

  private LogHistogram.Bucket bucket(int bucket) {
    return new LogHistogram.Bucket(
        buckets.startUnixNanos(bucket),
        buckets.endUnixNanos(bucket),
        Longs.asList(counts).subList(bucket * SEVERITIES, (bucket + 1) * SEVERITIES),
        variances[bucket]);
  }
}
