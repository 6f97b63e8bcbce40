package io.heliograph.query.records;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.heliograph.logindex.facet.FacetCounts;
import io.heliograph.logindex.facet.PartialFacets;
import io.heliograph.logindex.pattern.AlignedBuckets;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PartialPatterns;
import io.heliograph.logindex.pattern.SummaryFilter;
import io.heliograph.logindex.result.LogExtent;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.FoundRecord;
import io.heliograph.logindex.search.FoundRecords;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.logindex.search.TimeCounts;
import io.heliograph.logql.pipeline.LineSelector;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.line.LineFilters;
import io.heliograph.query.records.line.LinePredicate;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Histograms, facets and patterns. Shards return counts that can be added; limits and ranking apply
 * to their sum. An open range is resolved in an extra round trip first, so that all shards use the
 * same time buckets. Thread-safe.
 */
final class RecordCounts {

  record Selection(TimeRange range, Filter filter, Optional<LineCondition> lines) {

    /** Matches the selected records of a shard, and those that only {@link #test} rejects. */
    Filter candidates(LocalShard shard, Call call) {
      return lines
          .map(condition -> LineFilters.of(shard.logs(), call, range).of(condition.query()))
          .filter(ofLines -> !ofLines.equals(Filter.ALL))
          .map(ofLines -> Filter.and(filter, ofLines))
          .orElse(filter);
    }

    RecordPredicate test(Call call) {
      if (lines.isEmpty()) {
        return RecordPredicate.ALL;
      }
      PipelineExecution execution =
          new PipelineExecution(call.budget(), InstantSource.fixed(lines.get().now()));
      return new LinePredicate(() -> new LineSelector(lines.get().query(), execution));
    }
  }

  record Histogram(TimeBuckets buckets, Filter filter, long sampleRows) {}

  record Facets(TimeRange range, Filter filter, List<Field> fields, Sampling sampling) {}

  record Templates(TimeBuckets buckets, Selection records, Sampling sampling) {}

  record ComparedTemplates(TimeBuckets buckets, TimeRange baseline, Filter filter) {}

  /**
   * @param keys as the shard's index knows them
   */
  record Examples(Set<RecordKey> keys, TimeRange range, boolean isOfEstimate) {}

  private static final ShardCall<Selection, LogExtent> EXTENT =
      ShardCall.of(
          "logs.extent",
          Selection.class,
          LogExtent.class,
          LogCodecs.CODECS,
          (shard, call, request) ->
              shard
                  .logs()
                  .extent(
                      call.scope(), request.range, request.candidates(shard, call), call.budget()));

  private static final ShardCall<Histogram, LogHistogram> HISTOGRAM =
      ShardCall.of(
          "logs.histogram",
          Histogram.class,
          LogHistogram.class,
          (shard, call, request) ->
              shard
                  .logs()
                  .histogram(
                      call.scope(),
                      request.buckets,
                      request.filter,
                      request.sampleRows,
                      call.budget()));

  private static final ShardCall<Facets, PartialFacets> FACETS =
      ShardCall.of(
          "logs.facets",
          Facets.class,
          PartialFacets.class,
          LogCodecs.CODECS,
          RecordCounts::facetsOf);

  private static final ShardCall<Templates, PartialPatterns> TEMPLATES =
      ShardCall.of(
          "logs.templates",
          Templates.class,
          PartialPatterns.class,
          LogCodecs.CODECS,
          RecordCounts::templatesOf);

  private static final ShardCall<ComparedTemplates, PartialPatterns> COMPARED_TEMPLATES =
      ShardCall.of(
          "logs.templates.compared",
          ComparedTemplates.class,
          PartialPatterns.class,
          LogCodecs.CODECS,
          RecordCounts::comparedTemplatesOf);

  private static final ShardCall<Examples, FoundRecords> EXAMPLES =
      ShardCall.of(
          "logs.examples",
          Examples.class,
          FoundRecords.class,
          (shard, call, request) ->
              request.isOfEstimate
                  ? shard.logs().examples(call.scope(), request.keys, request.range, call.budget())
                  : shard.logs().records(call.scope(), request.keys, request.range, call.budget()));

  static final List<ShardMethod> SHARD_METHODS =
      List.of(EXTENT, HISTOGRAM, FACETS, TEMPLATES, COMPARED_TEMPLATES, EXAMPLES);

  private final Shards shards;
  private final LogCatalogue catalogue;

  RecordCounts(Shards shards, LogCatalogue catalogue) {
    this.shards = shards;
    this.catalogue = catalogue;
  }

  private static PartialFacets facetsOf(LocalShard shard, Call call, Facets request) {
    return shard
        .logs()
        .facets(
            call.scope(),
            request.range,
            request.filter,
            request.fields,
            request.sampling,
            call.budget());
  }

  private static PartialPatterns templatesOf(LocalShard shard, Call call, Templates request) {
    Filter filter = request.records.candidates(shard, call);
    RecordPredicate test = request.records.test(call);
    return shard
        .logs()
        .patterns(call.scope(), request.buckets, filter, test, request.sampling, call.budget())
        .shift(shard.number());
  }

  private static PartialPatterns comparedTemplatesOf(
      LocalShard shard, Call call, ComparedTemplates request) {
    return shard
        .logs()
        .comparePatterns(
            call.scope(),
            request.buckets,
            request.baseline,
            request.filter,
            Sampling.DEFAULT,
            call.budget())
        .shift(shard.number());
  }

  /** The extent of all shards if the selection's range is open, else that range. */
  private LogExtent extent(Call call, Selection records) {
    if (!TimeBuckets.isOpen(records.range)) {
      return new LogExtent(
          Optional.of(records.range),
          new ResultStatistics(true, List.of(), call.budget().statistics()));
    }
    return shards.all(call, EXTENT, records).merge(parts -> LogExtent.merge(parts, call.budget()));
  }

  LogHistogram histogram(
      Call call, TimeRange range, Filter filter, int maxBuckets, long sampleRows) {
    LogExtent extent = extent(call, new Selection(range, filter, Optional.empty()));
    if (extent.times().isEmpty()) {
      return new LogHistogram(List.of(), 0, extent.statistics());
    }
    TimeBuckets buckets = TimeBuckets.of(range, extent.times().get(), maxBuckets);
    LogHistogram sum =
        shards
            .all(call, HISTOGRAM, new Histogram(buckets, filter, sampleRows))
            .merge(parts -> TimeCounts.sum(buckets, parts, call.budget()));
    return new LogHistogram(
        sum.buckets(), sum.total(), extent.statistics().followedBy(sum.statistics()));
  }

  PartialFacets facets(Call call, Facets request) {
    return shards.all(call, FACETS, request).merge(parts -> FacetCounts.sum(parts, call.budget()));
  }

  LogPatterns patterns(Call call, PatternSearch search) {
    return patterns(call, search, all -> all.subList(0, Math.min(search.limit(), all.size())));
  }

  List<MessagePattern> allPatterns(Call call, TimeRange range) {
    List<MessagePattern> found = new ArrayList<>();
    // No pattern is chosen, so no example is read.
    LogPatterns read =
        patterns(
            call,
            new PatternSearch(range, Filter.ALL, Optional.empty(), 0, 1, Sampling.DEFAULT),
            all -> {
              found.addAll(all);
              return List.of();
            });
    return read.statistics().truncation().isPresent() ? List.of() : found;
  }

  private LogPatterns patterns(
      Call call, PatternSearch search, UnaryOperator<List<MessagePattern>> choice) {
    Selection records = new Selection(search.range(), search.filter(), search.lines());
    Function<TimeBuckets, PartialPatterns> counter =
        buckets ->
            sum(
                call,
                shards.all(call, TEMPLATES, new Templates(buckets, records, search.sampling())));
    return inBuckets(
        call,
        records,
        search.buckets(),
        equal -> {
          AlignedBuckets aligned = AlignedBuckets.of(equal).orElse(null);
          return aligned != null && mayReadSummaries(call, search)
              ? patterns(call, aligned.count(counter, call.budget()), aligned.grid(), choice)
                  .startingAt(aligned.startUnixNanos())
              : patterns(call, counter.apply(equal), equal, choice);
        });
  }

  private boolean mayReadSummaries(Call call, PatternSearch search) {
    return !search.sampling().equals(Sampling.NONE)
        && search.lines().isEmpty()
        && SummaryFilter.isDecidable(search.filter())
        && catalogue.storageTotals(call).rows() > search.sampling().exactRowsMax();
  }

  LogPatterns patterns(Call call, PatternComparison comparison) {
    return inBuckets(
        call,
        new Selection(comparison.range(), comparison.filter(), Optional.empty()),
        1,
        bucket -> {
          ComparedTemplates request =
              new ComparedTemplates(bucket, comparison.baseline(), comparison.filter());
          PartialPatterns templates = sum(call, shards.all(call, COMPARED_TEMPLATES, request));
          return patterns(
              call, templates, bucket, all -> comparison.choice().apply(all, templates));
        });
  }

  private LogPatterns inBuckets(
      Call call, Selection records, int maxBuckets, Function<TimeBuckets, LogPatterns> find) {
    LogExtent extent = extent(call, records);
    if (extent.times().isEmpty()) {
      return LogPatterns.none(extent.statistics());
    }
    LogPatterns patterns =
        find.apply(TimeBuckets.of(records.range, extent.times().get(), maxBuckets));
    return patterns.with(extent.statistics().followedBy(patterns.statistics()));
  }

  private static PartialPatterns sum(Call call, Partials<PartialPatterns> ofShards) {
    return ofShards.merge(parts -> PartialPatterns.sum(parts, call.budget()));
  }

  private LogPatterns patterns(
      Call call,
      PartialPatterns templates,
      TimeBuckets buckets,
      UnaryOperator<List<MessagePattern>> choice) {
    return templates.patterns(
        buckets,
        choice,
        keys -> examples(call, keys, buckets.range(), templates.sampledRecords() > 0));
  }

  private FoundRecords examples(
      Call call, Set<RecordKey> keys, TimeRange range, boolean isOfEstimate) {
    SetMultimap<Integer, RecordKey> byShard = HashMultimap.create();
    keys.forEach(key -> byShard.put(key.partition(), key.shifted(-key.partition())));
    Partials<FoundRecords> found =
        shards.on(
            call,
            byShard.keySet(),
            EXAMPLES,
            shard -> new Examples(byShard.get(shard), range, isOfEstimate));
    List<FoundRecord> records = new ArrayList<>();
    for (Partial<FoundRecords> part : found.list()) {
      part.value().records().forEach(record -> records.add(record.shifted(part.shard())));
    }
    return new FoundRecords(
        records,
        ResultStatistics.merge(
            found.values().stream().map(FoundRecords::statistics), call.budget().statistics()));
  }
}
