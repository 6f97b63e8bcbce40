package io.heliograph.logindex;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.PartialPatterns;
import io.heliograph.logindex.result.LogExtent;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;

/** Turns the partial results of one index into final results. */
record IndexReads(LogIndex index, SearchBudget budget) {

  private static final String TENANT = LogIndexFixture.TENANT;

  private Optional<TimeBuckets> buckets(TimeRange range, Filter filter, int most) {
    Optional<TimeRange> times =
        TimeBuckets.isOpen(range) ? extent(range, filter).times() : Optional.of(range);
    return times.map(extent -> TimeBuckets.of(range, extent, most));
  }

  private LogExtent extent(TimeRange range, Filter filter) {
    return index.extent(TenantScope.all(TENANT), range, filter, budget);
  }

  LogHistogram histogram(TimeRange range, Filter filter, int most) {
    ResultStatistics ofExtent = extent(range, filter).statistics();
    return buckets(range, filter, most)
        .map(buckets -> index.histogram(TenantScope.all(TENANT), buckets, filter, 0, budget))
        .map(found ->
            new LogHistogram(
                found.buckets(), found.total(), ofExtent.followedBy(found.statistics())))
        .orElseGet(() -> new LogHistogram(List.of(), 0, ofExtent));
  }

  LogPatterns patterns(TimeRange range, Filter filter, int limit, int most, Sampling sampling) {
    ResultStatistics ofExtent = extent(range, filter).statistics();
    return buckets(range, filter, most)
        .map(buckets ->
            top(
                index.patterns(
                    TenantScope.all(TENANT),
                    buckets,
                    filter,
                    RecordPredicate.ALL,
                    sampling,
                    budget),
                buckets,
                limit))
        .map(found -> found.with(ofExtent.followedBy(found.statistics())))
        .orElseGet(() -> LogPatterns.none(ofExtent));
  }

  LogPatterns comparedPatterns(TimeRange range, TimeRange baseline) {
    return comparedPatterns(range, baseline, Filter.ALL, Sampling.DEFAULT);
  }

  LogPatterns comparedPatterns(
      TimeRange range, TimeRange baseline, Filter filter, Sampling sampling) {
    TimeBuckets buckets = buckets(range, filter, 1).orElseThrow();
    return top(
        index.comparePatterns(TenantScope.all(TENANT), buckets, baseline, filter, sampling, budget),
        buckets,
        Integer.MAX_VALUE);
  }

  PartialPatterns comparedTemplates(TimeRange range, TimeRange baseline, Sampling sampling) {
    TimeBuckets buckets = buckets(range, Filter.ALL, 1).orElseThrow();
    return index.comparePatterns(
        TenantScope.all(TENANT), buckets, baseline, Filter.ALL, sampling, budget);
  }

  private LogPatterns top(PartialPatterns partial, TimeBuckets buckets, int limit) {
    return partial.patterns(
        buckets,
        all -> all.stream().limit(limit).toList(),
        keys ->
            partial.sampledRecords() > 0
                ? index.examples(TenantScope.all(TENANT), keys, buckets.range(), budget)
                : index.records(TenantScope.all(TENANT), keys, buckets.range(), budget));
  }
}
