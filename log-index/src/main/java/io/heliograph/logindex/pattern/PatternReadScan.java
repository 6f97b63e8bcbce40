package io.heliograph.logindex.pattern;

import io.heliograph.logindex.pattern.PatternCounts.Role;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.Sampled;
import io.heliograph.logindex.search.SampledAggregation;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.search.TimeRange;
import java.util.function.Supplier;

/** Counts the records of one index by template. Confined to the calling thread. */
public final class PatternReadScan {

  /**
   * Approximate sample size of records below warning level when comparing two ranges. It is enough
   * to measure the growth of frequent patterns.
   */
  private static final long COMPARED_RECORDS = 500_000;

  private final RecordSource source;
  private final RecordQuery query;
  private final TimeBuckets buckets;

  /**
   * @param query selects records within the range of the buckets
   */
  public PatternReadScan(RecordSource source, RecordQuery query, TimeBuckets buckets) {
    this.source = source;
    this.query = query;
    this.buckets = buckets;
  }

  /** Counts the templates of whole messages. */
  public PartialPatterns count(Sampling sampling) {
    Sampled<PatternCounts> sampled =
        SampledAggregation.run(
            source, query, sampling, counts(MessageScope.WHOLE, RecordSampler.ALL, Role.SUBJECT));
    return new PartialPatterns(
        sampled.counts().templates(), sampled.sampledRecords(), 1, source.statistics());
  }

  /** Counts the templates of first lines, also in a baseline range. */
  public PartialPatterns compare(TimeRange baseline) {
    RecordQuery before = query.within(baseline);
    RecordSampler sampler =
        RecordSampler.of(
            source.countCandidates(query) + source.countCandidates(before), COMPARED_RECORDS);
    PatternCounts counts =
        source.aggregate(before, counts(MessageScope.FIRST_LINES, sampler, Role.BASELINE));
    counts.merge(source.aggregate(query, counts(MessageScope.FIRST_LINES, sampler, Role.SUBJECT)));
    return new PartialPatterns(counts.templates(), 0, sampler.interval(), source.statistics());
  }

  private Supplier<PatternCounts> counts(MessageScope scope, RecordSampler sampler, Role role) {
    return () -> new PatternCounts(buckets, scope, sampler, role, source.budget());
  }
}
