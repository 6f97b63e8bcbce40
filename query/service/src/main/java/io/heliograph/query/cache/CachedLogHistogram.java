package io.heliograph.query.cache;

import com.google.common.collect.Range;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.LogHistogram.Bucket;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts log records by time through the result cache. Thread-safe. */
public final class CachedLogHistogram {

  private static final int BUCKET_BYTES = 250;

  /** The estimated bytes per character of a filter's text. */
  private static final int FILTER_BYTES = 4;

  private final ResultCache cache;
  private final Logs logs;

  public CachedLogHistogram(ResultCache cache, Logs logs) {
    this.cache = cache;
    this.logs = logs;
  }

  /** The same as {@link Logs#histogram}. */
  public LogHistogram histogram(Call call, TimeRange range, Filter filter, int buckets) {
    // With an open range, bucket boundaries depend on the data and not only on the request.
    if (cache.isBypassed(call)
        || TimeBuckets.isOpen(range)
        || range.endUnixNanos() - range.startUnixNanos() < buckets) {
      return logs.histogram(call, range, filter, buckets);
    }
    Counts counts = cache.get(call, ChangedStore.LOGS, new Counting(call, range, filter, buckets));
    long total = counts.buckets.stream().mapToLong(Bucket::total).sum();
    return new LogHistogram(
        counts.buckets,
        total,
        new ResultStatistics(
            counts.isComplete,
            counts.warnings,
            call.budget().statistics(),
            counts.truncation,
            Optional.empty()));
  }

  private record Counts(
      List<Bucket> buckets,
      boolean isComplete,
      List<String> warnings,
      Optional<Truncation> truncation) {}

  /**
   * The key has the filter and not the query text, whose meaning depends on the known attributes.
   */
  private record Key(Filter filter, long lengthNanos, int buckets) {}

  /** A step is the start of a bucket. */
  private final class Counting implements SteppedQuery<Counts> {

    private final Call call;
    private final TimeRange range;
    private final Key key;

    Counting(Call call, TimeRange range, Filter filter, int buckets) {
      this.call = call;
      this.range = range;
      this.key = new Key(filter, range.endUnixNanos() - range.startUnixNanos(), buckets);
    }

    @Override
    public Object key() {
      return key;
    }

    @Override
    public StepTimes grid() {
      return new StepTimes(range.startUnixNanos(), key.lengthNanos / key.buckets, key.buckets);
    }

    @Override
    public List<Range<Long>> reads() {
      return List.of(Range.closed(range.startUnixNanos(), range.lastUnixNanos()));
    }

    /** False if the last bucket is narrower than the others. */
    @Override
    public boolean isSplittable() {
      return key.lengthNanos % key.buckets == 0;
    }

    @Override
    public Counts evaluate() {
      return count(range, key.buckets);
    }

    @Override
    public Counts evaluate(StepTimes steps) {
      return count(new TimeRange(steps.firstUnixNanos(), steps.time(steps.count())), steps.count());
    }

    private Counts count(TimeRange part, int buckets) {
      LogHistogram found = logs.histogram(call, part, key.filter, buckets);
      return new Counts(
          found.buckets(),
          found.statistics().complete(),
          found.statistics().warnings(),
          found.statistics().truncation());
    }

    @Override
    public Optional<Counts> join(List<Piece<Counts>> pieces) {
      List<Bucket> joined = new ArrayList<>();
      for (Piece<Counts> piece : pieces) {
        Range<Long> starts =
            Range.closed(piece.steps().firstUnixNanos(), piece.steps().lastUnixNanos());
        piece.result().buckets.stream()
            .filter(bucket -> starts.contains(bucket.startUnixNanos()))
            .forEach(joined::add);
      }
      return Optional.of(new Counts(List.copyOf(joined), true, List.of(), Optional.empty()));
    }

    @Override
    public Optional<Stop> stop(Counts counts) {
      return Stop.of(counts.truncation, counts.warnings);
    }

    @Override
    public Counts truncated(Counts joined, Stop stop) {
      Truncation covered = new Truncation(stop.firstStepUnixNanos());
      return new Counts(joined.buckets, false, stop.warnings(), Optional.of(covered));
    }

    @Override
    public boolean isComplete(Counts counts) {
      return counts.isComplete && counts.warnings.isEmpty();
    }

    @Override
    public long sizeBytes(Counts counts) {
      return (long) FILTER_BYTES * key.filter.toString().length()
          + (long) BUCKET_BYTES * counts.buckets.size();
    }
  }
}
