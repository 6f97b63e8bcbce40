package io.heliograph.analysis.change;

import com.google.common.util.concurrent.AtomicDouble;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.PatternChange;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PartialPatterns;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.log.LogMessages;
import io.heliograph.query.log.PatternMessages;
import io.heliograph.query.records.Logs;
import io.heliograph.query.records.PatternComparison;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.Comparator;
import java.util.List;

/**
 * The log patterns that are new or more frequent: errors first, then by the lower {@link
 * Confidence} bound of their increase.
 *
 * @param examples the latest record of each pattern
 * @param hasBaseline whether log records cover the baseline
 * @param isEstimate whether counts are from a sample
 */
record PatternChanges(
    List<PatternChange> patterns, LogBatch examples, boolean hasBaseline, boolean isEstimate) {

  static final PatternChanges NONE =
      new PatternChanges(List.of(), LogBatch.getDefaultInstance(), false, false);

  /** Logs are bursty, so a smaller factor is normal variation. */
  private static final double MIN_FACTOR = 1.5;

  /** A pattern is new only if a sampled baseline would otherwise have had this many records. */
  private static final double MIN_EXPECTED_RECORDS = 3;

  /**
   * @param isCoveredBySpans whether the selected services sent spans throughout the baseline
   */
  static Found<PatternChanges> find(
      Logs logs, ChangeQuery query, boolean isCoveredBySpans, LogSampling sampling) {
    ComparedRanges ranges = query.ranges();
    AtomicDouble weight = new AtomicDouble(1);
    PatternComparison comparison =
        new PatternComparison(
            ranges.range(),
            ranges.baseline(),
            query.selection().ofResources(),
            (patterns, counts) -> {
              weight.set(sampling.baselineWeight(patterns));
              return increased(patterns, query, weight.get(), counts);
            });
    LogPatterns found = logs.patterns(query.call(), comparison);
    return new Found<>(
        new PatternChanges(
            found.patterns().stream().map(pattern -> message(pattern, weight.get())).toList(),
            LogMessages.batch(found.examples(), query.call().budget()),
            hasBaseline(logs, query, isCoveredBySpans),
            found.sampledRecords() > 0 || found.statistics().sample().isPresent()),
        found.statistics().complete(),
        found.statistics().warnings());
  }

  /**
   * @param weight the number of records that one record of the baseline stands for
   */
  private static List<MessagePattern> increased(
      List<MessagePattern> patterns, ChangeQuery query, double weight, PartialPatterns counts) {
    double exposure = query.ranges().baselineLengths() / weight;
    Comparator<MessagePattern> order =
        Comparator.comparing((MessagePattern pattern) -> !isMostlyErrors(pattern))
            .thenComparingDouble(pattern -> -factor(pattern, exposure))
            .thenComparingLong(pattern -> -pattern.count())
            .thenComparing(MessagePattern::template);
    return patterns.stream()
        .filter(pattern ->
            pattern.compared().count() == 0
                ? isNew(pattern, exposure, weight, counts)
                : factor(pattern, exposure) >= MIN_FACTOR)
        .sorted(order)
        .limit(query.limit())
        .toList();
  }

  /**
   * For a pattern that the baseline lacks. Errors are often read in full while other records are
   * sampled.
   */
  private static boolean isNew(
      MessagePattern pattern, double exposure, double weight, PartialPatterns counts) {
    int missed =
        isMostlyErrors(pattern) ? Math.max(1, counts.errorInterval()) : counts.samplingInterval();
    return (weight <= 1 && missed == 1)
        || pattern.count() * exposure / missed >= MIN_EXPECTED_RECORDS;
  }

  /**
   * A service that logs only its errors has a baseline too, if it ran while logs were collected.
   */
  private static boolean hasBaseline(Logs logs, ChangeQuery query, boolean isCoveredBySpans) {
    TimeRange head = BaselineCoverage.head(query.ranges().baseline());
    TimeRange tail = BaselineCoverage.tail(query.ranges().baseline());
    Filter filter = query.selection().ofResources();
    return isCoveredBySpans
        ? logs.storageTotals(query.call()).oldestUnixNanos() < head.endUnixNanos()
        : logs.hasRecords(query.call(), head, filter)
            && logs.hasRecords(query.call(), tail, filter);
  }

  private static boolean isMostlyErrors(MessagePattern pattern) {
    List<Long> counts = pattern.bySeverity();
    long errors =
        counts.get(SeverityRange.ERROR.number()) + counts.get(SeverityRange.FATAL.number());
    return 2 * errors > pattern.count();
  }

  /** Scales estimated counts down to the sampled records, so that confidence is not overstated. */
  private static double factor(MessagePattern pattern, double exposure) {
    MessagePattern.Compared before = pattern.compared();
    double share = (double) before.lookedAt() / (pattern.count() + before.count());
    return Confidence.leastFactor(share * pattern.count(), share * before.count(), exposure);
  }

  private static PatternChange message(MessagePattern pattern, double weight) {
    return PatternChange.newBuilder()
        .setPattern(PatternMessages.message(pattern))
        .setBaselineCount((long) Math.ceil(weight * pattern.compared().count()))
        .build();
  }
}
