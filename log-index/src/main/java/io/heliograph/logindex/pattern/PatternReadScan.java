package io.heliograph.logindex.pattern;

import io.heliograph.logindex.pattern.PatternCounts.Role;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.Sampled;
import io.heliograph.logindex.search.SampledAggregation;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.rollup.TimeSteps;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.util.function.Supplier;

/**
 * Counts the records of one index by template. A query that is too large to scan, or whose records
 * were thinned, reads summaries if they can decide its filter. It scans the records that they do
 * not cover, or samples them if there are too many. Confined to the calling thread.
 */
public final class PatternReadScan {

  /** Summaries leave the slices at the ends of a range, which should not be sampled. */
  private static final int REST_FACTOR = 4;

  private final RollupReader rollups;
  private final RecordSource source;
  private final Filter filter;
  private final RecordQuery query;
  private final TimeBuckets buckets;
  private final Sampling sampling;

  /**
   * @param sampling how many records may be scanned; {@link Sampling#NONE} also ignores summaries
   */
  public PatternReadScan(
      RollupReader rollups,
      Filter filter,
      TimeBuckets buckets,
      Sampling sampling,
      SearchBudget budget) {
    this.rollups = rollups;
    this.source = new RecordSource(rollups.snapshot(), budget);
    this.filter = filter;
    this.query = RecordQuery.of(filter, buckets.range(), ScanOrder.NEWEST_FIRST);
    this.buckets = buckets;
    this.sampling = sampling;
  }

  /** Counts the templates of whole messages. */
  public PartialPatterns count(RecordPredicate test) {
    Supplier<PatternCounts> counts = counts(MessageScope.WHOLE, RecordSampler.ALL, Role.SUBJECT);
    PatternCounts sum = counts.get();
    RecordSource rest =
        test.equals(RecordPredicate.ALL) && needsSummaries(query)
            ? addSummaries(sum, TimeSteps.every(buckets.range(), buckets.widthNanos()))
            : source;
    Sampled<PatternCounts> scanned =
        SampledAggregation.run(rest, query.where(test), samplingOf(rest), counts);
    sum.merge(scanned.counts());
    return new PartialPatterns(sum.templates(), scanned.sampledRecords(), 1, source.statistics());
  }

  /** Counts the templates of first lines, also in a baseline range. */
  public PartialPatterns compare(TimeRange baseline) {
    RecordQuery earlier = query.within(baseline);
    PatternCounts sum = counts(MessageScope.FIRST_LINES, RecordSampler.ALL, Role.SUBJECT).get();
    PatternCounts ofBaseline =
        counts(MessageScope.FIRST_LINES, RecordSampler.ALL, Role.BASELINE).get();
    RecordSource now = source;
    RecordSource before = source;
    if (needsSummaries(query) || needsSummaries(earlier)) {
      now = addSummaries(sum, TimeSteps.every(buckets.range(), buckets.widthNanos()));
      before = addSummaries(ofBaseline, TimeSteps.whole(baseline));
    }
    RecordSampler sampler =
        RecordSampler.of(
            now.countCandidates(query) + before.countCandidates(earlier),
            samplingOf(now).exactRowsMax());
    sum.merge(ofBaseline);
    sum.merge(before.aggregate(earlier, counts(MessageScope.FIRST_LINES, sampler, Role.BASELINE)));
    sum.merge(now.aggregate(query, counts(MessageScope.FIRST_LINES, sampler, Role.SUBJECT)));
    return new PartialPatterns(sum.templates(), 0, sampler.interval(), source.statistics());
  }

  private boolean needsSummaries(RecordQuery records) {
    return !sampling.equals(Sampling.NONE)
        && SummaryFilter.isDecidable(filter)
        && (rollups.snapshot().isThinned(records.range())
            || source.hasMoreCandidates(records, sampling.exactRowsMax()));
  }

  /** Adds the slices that lie within a step, and returns the source of the other records. */
  private RecordSource addSummaries(PatternCounts counts, TimeSteps steps) {
    SummaryFilter groups = new SummaryFilter(filter, rollups.snapshot().scope(), source.budget());
    return source.except(() ->
        rollups.slices(
            PatternRollup.INSTANCE,
            steps,
            (slice, step) -> {
              PatternSummary summary = new PatternSummary();
              PatternSummaryCodec.read(slice, groups::matches, summary);
              counts.add(summary, step);
            }));
  }

  private Sampling samplingOf(RecordSource records) {
    return records.isRest() ? new Sampling(REST_FACTOR * sampling.records()) : sampling;
  }

  private Supplier<PatternCounts> counts(MessageScope scope, RecordSampler sampler, Role role) {
    return () -> new PatternCounts(buckets, scope, sampler, role, source.budget());
  }
}
