package io.heliograph.query.promql;

import com.google.common.collect.Sets;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.engine.FragmentResult;
import io.heliograph.promql.engine.QueryFragment;
import io.heliograph.promql.engine.ShardedSource;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SeriesBatch;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.query.series.SeriesOwners;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The PromQL engine's view of a tenant's metrics on all shards, for one evaluation. Shards evaluate
 * the parts of a query that they can; for the rest, this server gathers the points. Thread-safe.
 */
public final class ShardedSeries implements ShardedSource {

  /**
   * @param labels the labels that all series get from their resource or scope; see {@link
   *     #withLabels}
   * @param naming the distinguishing labels of each selector; see {@link RangeDecisions}
   */
  record Request(
      QueryFragment fragment,
      SeriesOwners owners,
      Set<String> labels,
      Map<List<LabelMatcher>, DistinguishingLabels> naming) {}

  record Response(FragmentResult result, Set<Warning> warnings, boolean hasMixedCounters) {}

  static final ShardCall<Request, Response> EVALUATE =
      ShardCall.of(
          "promql.evaluate",
          Request.class,
          Response.class,
          PromqlCodecs.ALL,
          ShardedSeries::onShard);

  private final Metrics metrics;
  private final Call call;
  private final RangeDecisions decisions;
  private final Set<String> labels;
  private final StoreSeries gathered;

  public ShardedSeries(Metrics metrics, Call call) {
    this(metrics, call, RangeDecisions.ofReadRange());
  }

  ShardedSeries(Metrics metrics, Call call, RangeDecisions decisions) {
    this(metrics, call, decisions, Set.of(), new StoreSeries(metrics.gathered(call), decisions));
  }

  private ShardedSeries(
      Metrics metrics,
      Call call,
      RangeDecisions decisions,
      Set<String> labels,
      StoreSeries gathered) {
    this.metrics = metrics;
    this.call = call;
    this.decisions = decisions;
    this.labels = labels;
    this.gathered = gathered;
  }

  /** The warnings so far. */
  public Set<Warning> warnings() {
    return gathered.warnings();
  }

  @Override
  public ShardedSeries withLabels(Set<String> more) {
    return new ShardedSeries(
        metrics, call, decisions, Sets.union(labels, more).immutableCopy(), gathered);
  }

  /** Shards evaluate the operands of a join in full: none of them could find all duplicates. */
  @Override
  public OptionalInt estimateSeries(
      List<LabelMatcher> matchers, long fromUnixMillis, long toUnixMillis) {
    return isSharded()
        ? OptionalInt.empty()
        : gathered.estimateSeries(matchers, fromUnixMillis, toUnixMillis);
  }

  @Override
  public ShardedSeries restrictedTo(JoinKeys keys) {
    return new ShardedSeries(metrics, call, decisions, labels, gathered.restrictedTo(keys));
  }

  @Override
  public void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink) {
    gathered.withLabels(labels).select(matchers, fromUnixMillis, toUnixMillis, sink);
  }

  @Override
  public void evaluate(
      List<LabelMatcher> matchers,
      SampleRange range,
      int steps,
      Supplier<SeriesBatch<StoredSeries>> batches) {
    gathered.withLabels(labels).evaluate(matchers, range, steps, batches);
  }

  @Override
  public boolean isSharded() {
    return !metrics.shards().isSingle();
  }

  @Override
  public List<FragmentResult> evaluate(QueryFragment fragment) {
    SeriesOwners owners = metrics.owners(call);
    Request request =
        new Request(
            fragment,
            fragment.isAdditive() ? owners.withUnmergedSpanMetrics() : owners,
            labels,
            decisions.labels());
    List<Response> responses = metrics.shards().all(call, EVALUATE, request).values();
    for (Response response : responses) {
      gathered.warn(response.warnings);
      if (response.hasMixedCounters) {
        decisions.noteMixedCounters();
      }
    }
    return responses.stream().map(Response::result).toList();
  }

  private static Response onShard(LocalShard shard, Call call, Request request) {
    RangeDecisions decisions = new RangeDecisions(request.naming);
    StoreSeries series = new StoreSeries(new OwnedSeries(shard, call, request.owners), decisions);
    FragmentResult result =
        request.fragment.evaluate(series.withLabels(request.labels), PromqlQueries.budget(call));
    return new Response(result, series.warnings(), decisions.hasMixedCounters());
  }
}
