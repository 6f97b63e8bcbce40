package io.heliograph.logindex.pattern;

import com.google.common.primitives.Ints;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.logindex.pattern.PatternCounts.Role;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.SampledReads;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.rollup.TimeSteps;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Counts the records of one index by template. A query that is too large to scan, or whose records
 * were thinned, reads summaries if they can decide its filter. It scans the records that they do
 * not cover. If those are too many, or evicted, it estimates the whole range from the sample.
 * Confined to the calling thread.
 */
public final class PatternReadScan {

  /** Summaries leave the slices at the ends of a range, which should not be sampled. */
  private static final int REST_FACTOR = 4;

  /** The cost of summaries does not grow with the records, and a sample would be little faster. */
  private static final Attempt SUMMARIES = new Attempt(Duration.ofSeconds(10), true);

  private final RollupReader rollups;
  private final SampledReads reads;
  private final SearchBudget budget;
  private final Filter filter;
  private final RecordQuery query;
  private final TimeBuckets buckets;
  private final Sampling sampling;

  /**
   * @param sampling how many records may be scanned; {@link Sampling#NONE} also ignores summaries
   */
  public PatternReadScan(
      RollupReader rollups,
      SampledReads reads,
      Filter filter,
      TimeBuckets buckets,
      Sampling sampling,
      SearchBudget budget) {
    this.rollups = rollups;
    this.reads = reads;
    this.budget = budget;
    this.filter = filter;
    this.query = RecordQuery.of(filter, buckets.range(), ScanOrder.NEWEST_FIRST);
    this.buckets = buckets;
    this.sampling = sampling;
  }

  /** Counts the templates of whole messages. */
  public PartialPatterns count(RecordPredicate test) {
    boolean usesSummaries = test.equals(RecordPredicate.ALL) && needsSummaries(query);
    Aggregated<PatternCounts> counted =
        count(query.where(test), usesSummaries, MessageExtent.WHOLE, Role.SUBJECT);
    ResultStatistics statistics = counted.statistics();
    return new PartialPatterns(
        counted.merged().templates(), statistics.sampledRecords(), 1, statistics, 1);
  }

  /** Counts the templates of first lines, also in a baseline range. */
  public PartialPatterns compare(TimeRange baseline) {
    RecordQuery earlier = query.within(baseline);
    boolean usesSummaries = needsSummaries(query) || needsSummaries(earlier);
    Aggregated<PatternCounts> before =
        count(earlier, usesSummaries, MessageExtent.FIRST_LINES, Role.BASELINE);
    if (before.statistics().warnings().stream().anyMatch(WarningKind.ATTEMPT_ENDED::matches)) {
      // The patterns of the unread part of the baseline would look new.
      throw budget.stopAttempt();
    }
    long errorInterval =
        reads.hasSampledErrors()
            ? before.statistics().sample().map(before.merged()::missedErrorWeight).orElse(1L)
            : 1;
    Aggregated<PatternCounts> now =
        count(query, usesSummaries, MessageExtent.FIRST_LINES, Role.SUBJECT);
    now.merged().merge(before.merged());
    ResultStatistics statistics = before.statistics().followedBy(now.statistics());
    int interval =
        Ints.saturatedCast(before.statistics().sample().map(SampledRows::weightMax).orElse(1L));
    return new PartialPatterns(
        now.merged().templates(),
        statistics.sampledRecords(),
        interval,
        statistics,
        Ints.saturatedCast(errorInterval));
  }

  private boolean needsSummaries(RecordQuery records) {
    return !sampling.equals(Sampling.NONE)
        && SummaryFilter.isDecidable(filter)
        && (rollups.snapshot().isThinned(records.range())
            || !reads.isAffordable(records, sampling.exactRowsMax()));
  }

  private Aggregated<PatternCounts> count(
      RecordQuery records, boolean usesSummaries, MessageExtent extent, Role role) {
    Supplier<PatternCounts> counts = () -> new PatternCounts(buckets, extent, role, budget);
    if (!usesSummaries) {
      return reads.aggregate(records, sampling, counts);
    }
    TimeSteps steps =
        role == Role.BASELINE
            ? TimeSteps.whole(records.range())
            : TimeSteps.every(records.range(), buckets.widthNanos());
    // The sample lacks thinned records, so it cannot replace their summaries.
    boolean isThinned = rollups.snapshot().isThinned(records.range());
    Function<RecordSource, Optional<Aggregated<PatternCounts>>> summarized =
        source -> {
          PatternCounts sum = counts.get();
          RecordSource rest = addSummaries(source, sum, steps);
          if (!isThinned
              && !rest.isAffordable(
                  records, (rest.isRest() ? REST_FACTOR : 1) * sampling.exactRowsMax())) {
            return Optional.empty();
          }
          sum.merge(rest.aggregate(records, counts));
          return Optional.of(new Aggregated<>(sum, source.statistics()));
        };
    return (isThinned ? summarized.apply(reads.source()) : reads.attempt(SUMMARIES, summarized))
        .orElseGet(() -> reads.estimate(records, sampling, counts));
  }

  /** Adds the slices that lie within a step, and returns the source of the other records. */
  private RecordSource addSummaries(RecordSource source, PatternCounts counts, TimeSteps steps) {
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
}
