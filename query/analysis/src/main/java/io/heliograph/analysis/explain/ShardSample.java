package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ComparedValue;
import io.heliograph.analysis.explain.compare.CountedFields;
import io.heliograph.analysis.explain.compare.FieldCount;
import io.heliograph.analysis.explain.compare.FieldTotals;
import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.analysis.explain.compare.ValueRecount;
import io.heliograph.logindex.LogSamples;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardRound;
import io.heliograph.query.shard.ShardSession;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.search.SpanSamples;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of an explanation that runs on a shard: a snapshot of its items, which is counted once
 * and may be recounted. Confined to one thread at a time.
 */
record ShardSample<P extends ItemPage>(ItemSets<P> sets, ItemSource<P> source)
    implements AutoCloseable {

  /**
   * @param isWhole whether the sample was read to its end
   */
  record Count(SampleSize size, CountedFields fields, boolean isWhole, List<String> warnings) {}

  record Wanted(List<ComparedValue> values) {}

  /**
   * @param counts the counts of the wanted values, in their order
   * @param isWhole whether the sample was read to its end
   * @param warnings the warnings of both passes
   */
  record Recount(List<Long> counts, boolean isWhole, List<String> warnings) {}

  private static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT.with(FieldTotals.class, FieldTotals::writeTo, FieldTotals::readFrom);

  static final ShardSession<RequestedSets, ShardSample<?>, Count> SPANS =
      ShardSession.of(
          "explain.spans", RequestedSets.class, Count.class, CODECS, ShardSample::ofSpans);

  static final ShardSession<RequestedSets, ShardSample<?>, Count> RECORDS =
      ShardSession.of(
          "explain.records", RequestedSets.class, Count.class, CODECS, ShardSample::ofRecords);

  static final ShardRound<ShardSample<?>, Wanted, Recount> RECOUNT =
      ShardRound.of(
          "explain.recount",
          Wanted.class,
          Recount.class,
          (sample, call, wanted) -> sample.recount(wanted));

  private static ShardSession.Opened<ShardSample<?>, Count> ofSpans(
      LocalShard shard, Call call, RequestedSets request) {
    List<String> warnings = new ArrayList<>();
    ItemSets<SpanItems> sets = request.ofSpans(shard, call, warnings);
    SpanSamples spans = shard.traces().samples(call.scope(), call.budget());
    return new ShardSample<>(sets, new SpanItems.Source(spans, warnings)).count(call.budget());
  }

  private static ShardSession.Opened<ShardSample<?>, Count> ofRecords(
      LocalShard shard, Call call, RequestedSets request) {
    ItemSets<RecordItems> sets = request.ofRecords(call.budget());
    LogSamples records = shard.logs().samples(call.scope(), call.budget());
    return new ShardSample<>(sets, new RecordItems.Source(records)).count(call.budget());
  }

  /** Counts the sample, and closes the snapshot if counting fails. */
  private ShardSession.Opened<ShardSample<?>, Count> count(SearchBudget budget) {
    try {
      FieldCount fields = new FieldCount(budget);
      ItemSampler<P, ?> sampler = new ItemSampler<>(sets, fields);
      boolean isWhole = sampler.read(source);
      return new ShardSession.Opened<>(
          this, new Count(sampler.size(), fields.result(), isWhole, source.warnings()));
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  private Recount recount(Wanted wanted) {
    ValueRecount recount = new ValueRecount(wanted.values);
    boolean isWhole = new ItemSampler<>(sets, recount).read(source);
    return new Recount(recount.counts(), isWhole, source.warnings());
  }

  @Override
  public void close() {
    source.close();
  }
}
