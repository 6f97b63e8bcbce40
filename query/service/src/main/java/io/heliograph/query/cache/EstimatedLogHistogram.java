package io.heliograph.query.cache;

import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.GetLogHistogramResponse;
import io.heliograph.api.v1.LogHistogramBucket;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.LogHistogram.Bucket;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.SampledStatistics;
import io.heliograph.query.records.Logs;
import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;

/**
 * Responds to a request for a log histogram, exactly or with an estimate. Confined to the thread of
 * the call.
 */
public record EstimatedLogHistogram(
    ResultCache cache, Logs logs, Call call, TimeRange range, Filter filter, int buckets)
    implements EstimableQuery<LogHistogram, LogHistogram> {

  private record Key(TimeRange range, Filter filter, int buckets) {}

  private LogHistogramSteps steps() {
    return new LogHistogramSteps(logs, call, range, filter, buckets);
  }

  @Override
  public Object key() {
    return new Key(range, filter, buckets);
  }

  @Override
  public Signal store() {
    return Signal.LOGS;
  }

  @Override
  public Read<LogHistogram> exact() {
    LogHistogram found = steps().through(cache);
    return found.statistics().read(found);
  }

  @Override
  public Optional<Read<LogHistogram>> estimate(long rows) {
    LogHistogram found = logs.sampledHistogram(call, range, filter, buckets, rows);
    return Optional.of(found.statistics().read(found));
  }

  @Override
  public long sizeBytes(LogHistogram estimate) {
    return steps().sizeBytes(estimate);
  }

  public GetLogHistogramResponse response(Estimator estimator, Accuracy accuracy) {
    Outcome<LogHistogram, LogHistogram> outcome = estimator.run(call, accuracy, this);
    return outcome.estimate().isEmpty()
        ? exactResponse(outcome.exact().orElseThrow().value())
        : estimatedResponse(outcome);
  }

  private GetLogHistogramResponse exactResponse(LogHistogram histogram) {
    GetLogHistogramResponse.Builder response =
        GetLogHistogramResponse.newBuilder()
            .setTotal(histogram.total())
            .setStatistics(SampledStatistics.of(call, histogram.statistics()));
    List<Bucket> covered = histogram.coveredBuckets();
    if (histogram.statistics().truncation().isPresent()) {
      long from = covered.isEmpty() ? Long.MAX_VALUE : covered.getFirst().startUnixNanos();
      response.getStatisticsBuilder().setCovered(ApiConversions.covered(from, end(histogram)));
    }
    covered.forEach(bucket -> response.addBuckets(message(bucket)));
    return response.build();
  }

  private GetLogHistogramResponse estimatedResponse(Outcome<LogHistogram, LogHistogram> outcome) {
    LogHistogram estimate = outcome.estimate().orElseThrow().value();
    SampledRows size = estimate.statistics().sample().orElseThrow();
    // The buckets of an open range move with the data, so those of an older estimate may not fit.
    List<Bucket> exact =
        outcome
            .exact()
            .map(found -> found.value().coveredBuckets())
            .filter(covered -> areLast(covered, estimate.buckets()))
            .orElse(List.of());
    List<Bucket> estimated =
        estimate.buckets().subList(0, estimate.buckets().size() - exact.size());
    double missed = size.missedWeight(size.matchedRows(), (double) size.matchedWeightMax());
    GetLogHistogramResponse.Builder response = GetLogHistogramResponse.newBuilder();
    for (Bucket bucket : estimated) {
      add(
          bucket,
          EstimatedValue.ofSum((double) bucket.total(), bucket.variance(), missed),
          response);
    }
    exact.forEach(bucket -> add(bucket, EstimatedValue.exact((double) bucket.total()), response));
    long known = exact.stream().mapToLong(Bucket::total).sum();
    long rest = estimated.stream().mapToLong(Bucket::total).sum();
    EstimatedValue bounds =
        EstimatedValue.ofSum(
            (double) rest,
            estimated.stream().mapToDouble(Bucket::variance).sum(),
            size.weightMax() - 1.0);
    response
        .setTotal(known + rest)
        .getTotalConfidenceBuilder()
        .addLower(known + bounds.lower())
        .addUpper(known + bounds.upper());
    long from = exact.isEmpty() ? Long.MAX_VALUE : exact.getFirst().startUnixNanos();
    return response.setStatistics(outcome.statistics(call, from, end(estimate))).build();
  }

  private static void add(Bucket bucket, EstimatedValue count, GetLogHistogramResponse.Builder to) {
    to.addBuckets(message(bucket))
        .getConfidenceBuilder()
        .addLower(count.lower())
        .addUpper(count.upper());
  }

  private static boolean areLast(List<Bucket> some, List<Bucket> all) {
    return !some.isEmpty()
        && some.size() <= all.size()
        && some.getFirst().startUnixNanos() == all.get(all.size() - some.size()).startUnixNanos()
        && some.getLast().endUnixNanos() == all.getLast().endUnixNanos();
  }

  /** The end of the request, or of the buckets if it has none; 0 if there is neither. */
  private long end(LogHistogram histogram) {
    if (range.endUnixNanos() != Long.MAX_VALUE) {
      return range.endUnixNanos();
    }
    return histogram.buckets().isEmpty() ? 0 : histogram.buckets().getLast().endUnixNanos();
  }

  private static LogHistogramBucket.Builder message(Bucket bucket) {
    return LogHistogramBucket.newBuilder()
        .setStartUnixNano(bucket.startUnixNanos())
        .setEndUnixNano(bucket.endUnixNanos())
        .addAllCounts(bucket.counts());
  }
}
