package io.heliograph.query.cache;

import com.google.common.collect.Range;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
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

/**
 * A log histogram in the result cache; a step is the start of a bucket. Confined to the thread of
 * the call.
 */
record LogHistogramSteps(Logs logs, Call call, TimeRange range, Filter filter, int buckets)
    implements SteppedQuery<LogHistogram> {

  private static final int BUCKET_BYTES = 250;

  /** The estimated bytes per character of a filter's text. */
  private static final int FILTER_BYTES = 4;

  /**
   * The key has the filter and not the query text, whose meaning depends on the known attributes.
   */
  private record Key(Filter filter, long lengthNanos, int buckets) {}

  /** The same as {@link Logs#histogram}; statistics count only what this call evaluated. */
  LogHistogram through(ResultCache cache) {
    // With an open range, bucket boundaries depend on the data and not only on the request.
    if (cache.isBypassed(call) || TimeBuckets.isOpen(range) || lengthNanos() < buckets) {
      return evaluate();
    }
    LogHistogram found = cache.get(call, Signal.LOGS, this);
    ResultStatistics read = found.statistics();
    return histogram(found.buckets(), read.complete(), read.warnings(), read.truncation());
  }

  private LogHistogram histogram(
      List<Bucket> counts, boolean isComplete, List<Warning> warnings, Optional<Truncation> read) {
    return new LogHistogram(
        counts,
        counts.stream().mapToLong(Bucket::total).sum(),
        new ResultStatistics(
            isComplete, warnings, call.budget().statistics(), read, Optional.empty()));
  }

  private long lengthNanos() {
    return range.endUnixNanos() - range.startUnixNanos();
  }

  @Override
  public Object key() {
    return new Key(filter, lengthNanos(), buckets);
  }

  @Override
  public StepTimes grid() {
    return new StepTimes(range.startUnixNanos(), lengthNanos() / buckets, buckets);
  }

  @Override
  public List<Range<Long>> reads() {
    return List.of(Range.closed(range.startUnixNanos(), range.lastUnixNanos()));
  }

  /** False if the last bucket is narrower than the others. */
  @Override
  public boolean isSplittable() {
    return lengthNanos() % buckets == 0;
  }

  @Override
  public LogHistogram evaluate() {
    return logs.histogram(call, range, filter, buckets);
  }

  @Override
  public LogHistogram evaluate(StepTimes steps) {
    TimeRange part = new TimeRange(steps.firstUnixNanos(), steps.time(steps.count()));
    return logs.histogram(call, part, filter, steps.count());
  }

  @Override
  public Optional<LogHistogram> join(List<Piece<LogHistogram>> pieces) {
    List<Bucket> joined = new ArrayList<>();
    for (Piece<LogHistogram> piece : pieces) {
      Range<Long> starts =
          Range.closed(piece.steps().firstUnixNanos(), piece.steps().lastUnixNanos());
      piece.result().buckets().stream()
          .filter(bucket -> starts.contains(bucket.startUnixNanos()))
          .forEach(joined::add);
    }
    return Optional.of(histogram(joined, true, List.of(), Optional.empty()));
  }

  @Override
  public Optional<Stop> stop(LogHistogram found) {
    return Stop.of(found.statistics().truncation(), found.statistics().warnings());
  }

  @Override
  public LogHistogram truncated(LogHistogram joined, Stop stop) {
    Truncation covered = new Truncation(stop.firstStepUnixNanos());
    return histogram(joined.buckets(), false, stop.warnings(), Optional.of(covered));
  }

  @Override
  public boolean isComplete(LogHistogram found) {
    return found.statistics().complete() && found.statistics().warnings().isEmpty();
  }

  @Override
  public long sizeBytes(LogHistogram found) {
    return (long) FILTER_BYTES * filter.toString().length()
        + (long) BUCKET_BYTES * found.buckets().size();
  }
}
