package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.query.series.SeriesOwners;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A series source for query plans: returns no series, but counts those that an evaluation would
 * read. Confined to one thread.
 */
public final class CountedSeries implements SeriesSource {

  /**
   * The filter and series counts of one selector.
   *
   * @param filter the metrics and the target that the selector names
   * @param inRange the number of series in the selector's time range
   * @param candidates how many of those the store's indexes do not rule out
   */
  public record Selection(Filter filter, int inRange, int candidates) {

    private Selection wider(Selection other) {
      return inRange >= other.inRange ? this : other;
    }
  }

  record Request(List<LabelMatcher> matchers, TimeRange range) {}

  /**
   * @param metrics the OTLP names that match
   */
  record Counts(List<String> metrics, int inRange, int candidates) {}

  static final ShardCall<Request, Counts> COUNT =
      ShardCall.of("promql.count", Request.class, Counts.class, CountedSeries::onShard);

  private final Metrics metrics;
  private final Call call;
  private final Map<List<LabelMatcher>, Selection> selections = new HashMap<>();

  public CountedSeries(Metrics metrics, Call call) {
    this.metrics = metrics;
    this.call = call;
  }

  @Override
  public void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink) {
    if (fromUnixMillis > toUnixMillis || toUnixMillis < 0) {
      return;
    }
    Request request = new Request(matchers, StoreSeries.times(fromUnixMillis, toUnixMillis));
    List<Counts> shards = metrics.shards().all(call, COUNT, request).values();
    List<String> names =
        shards.stream().flatMap(shard -> shard.metrics.stream()).distinct().sorted().toList();
    Selection selection =
        new Selection(
            SelectorFilter.of(matchers, names),
            shards.stream().mapToInt(Counts::inRange).sum(),
            shards.stream().mapToInt(Counts::candidates).sum());
    selections.merge(matchers, selection, Selection::wider);
  }

  private static Counts onShard(LocalShard shard, Call call, Request request) {
    StoreSelector selector = new StoreSelector(request.matchers);
    try (SeriesScan scan =
        new OwnedSeries(shard, call, SeriesOwners.STORING).scan(shard.metrics(), request.range)) {
      List<String> names = selector.metricNames(scan);
      return new Counts(names, scan.count(Filter.ALL), scan.count(selector.series()));
    }
  }

  /** Returns the counts for a selector's widest range; empty if the selector was not evaluated. */
  public Optional<Selection> selection(List<LabelMatcher> matchers) {
    return Optional.ofNullable(selections.get(matchers));
  }
}
