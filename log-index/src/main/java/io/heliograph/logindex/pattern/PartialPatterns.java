package io.heliograph.logindex.pattern;

import com.google.common.collect.Maps;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.BatchBuilder;
import io.heliograph.logindex.search.FoundRecord;
import io.heliograph.logindex.search.FoundRecords;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.SampledRows;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The templates of one or more indexes. Templates become patterns only once, after the last sum,
 * because {@code TemplateMerge} is not associative: three names in each of two indexes are six
 * patterns if merged apart, and one if merged together. Confined to one thread at a time.
 *
 * @param sampledRecords the records that were read if counts are estimates; else 0
 * @param samplingInterval at least one in this many records of a baseline was examined
 * @param statistics completeness and cost of the scan
 * @param errorInterval as {@code samplingInterval}, for errors
 */
public record PartialPatterns(
    TemplateTable templates,
    long sampledRecords,
    int samplingInterval,
    ResultStatistics statistics,
    int errorInterval) {

  /** Adds the templates of several indexes, which must not be used afterwards. */
  public static PartialPatterns sum(List<PartialPatterns> parts, SearchBudget budget) {
    TemplateTable sum = new TemplateTable();
    parts.forEach(part -> sum.addAll(part.templates));
    budget.reserve(sum.sizeBytes());
    return new PartialPatterns(
        sum,
        SampledRows.recordsOf(
            parts, PartialPatterns::sampledRecords, part -> part.templates.records),
        parts.stream().mapToInt(PartialPatterns::samplingInterval).max().orElse(1),
        ResultStatistics.merge(
            parts.stream().map(PartialPatterns::statistics), budget.statistics()),
        parts.stream().mapToInt(PartialPatterns::errorInterval).reduce(1, Math::max));
  }

  /** {@linkplain RecordKey#shifted Shifts} the keys of the examples in place, and returns this. */
  public PartialPatterns shift(int distance) {
    templates.shift(distance);
    return this;
  }

  /**
   * Merges the templates into patterns, and finds an example of each chosen pattern.
   *
   * @param buckets the time buckets that the records were counted in
   * @param choice receives all patterns, most frequent first, and returns the wanted ones in order
   * @param records looks up records by key
   */
  public LogPatterns patterns(
      TimeBuckets buckets,
      UnaryOperator<List<MessagePattern>> choice,
      Function<Set<RecordKey>, FoundRecords> records) {
    List<MessagePattern> all = templates.patterns();
    List<MessagePattern> chosen = choice.apply(all);
    List<RecordKey> keys = chosen.stream().map(MessagePattern::last).toList();
    FoundRecords examples =
        keys.isEmpty() ? new FoundRecords(List.of(), statistics) : records.apply(Set.copyOf(keys));
    Map<RecordKey, FoundRecord> byKey = Maps.uniqueIndex(examples.records(), FoundRecord::key);
    return new LogPatterns(
        chosen,
        IntStream.range(0, buckets.count())
            .mapToObj(
                i -> new LogPatterns.Bucket(buckets.startUnixNanos(i), buckets.endUnixNanos(i)))
            .toList(),
        BatchBuilder.batch(keys.stream().map(byKey::get).filter(Objects::nonNull).toList()),
        all.size(),
        templates.records,
        sampledRecords,
        annotated(statistics.followedBy(examples.statistics())));
  }

  private ResultStatistics annotated(ResultStatistics ofReads) {
    ResultStatistics result = ofReads.withSampleWarning(sampledRecords);
    // The warning about a sample already says that rare patterns may be missing.
    if (templates.hasForgotten && sampledRecords == 0) {
      result =
          result.withIncompleteWarning("rare patterns were omitted: too many distinct patterns");
    }
    // A baseline can be a sample although none of its records matched.
    return samplingInterval == 1 || sampledRecords > 0
        ? result
        : result.withWarning(
            WarningKind.SAMPLED.warning(
                "counts of records below warning severity are estimated from a sample of one in "
                    + samplingInterval));
  }
}
