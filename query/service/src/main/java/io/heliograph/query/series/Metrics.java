package io.heliograph.query.series;

import io.heliograph.base.shard.ShardMap;
import io.heliograph.metricstore.AttributeKeyList;
import io.heliograph.metricstore.CardinalityCounts;
import io.heliograph.metricstore.CardinalityReport;
import io.heliograph.metricstore.ExemplarList;
import io.heliograph.metricstore.ExemplarQuery;
import io.heliograph.metricstore.MetricList;
import io.heliograph.metricstore.ResourceSeriesQuery;
import io.heliograph.metricstore.ResourceSeriesVisitor;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.SeriesReadResult;
import io.heliograph.metricstore.SeriesVisitor;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.index.AttributeCounts;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.SeriesOwners.Gathered;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The reads of {@link StoredMetrics}, on all shards. Reads that evaluate series, such as PromQL,
 * send their own calls to the {@link #shards} with the {@link #owners}. Thread-safe.
 */
public final class Metrics {

  private static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT.with(
          AttributeCounts.class, AttributeCounts::writeTo, AttributeCounts::readFrom);

  private record NameRequest(SeriesOwners owners, String contains, TimeRange range) {}

  private record RangeRequest(SeriesOwners owners, TimeRange range) {}

  private static final ShardCall<NameRequest, MetricList> LIST =
      ShardCall.of("metrics.list", NameRequest.class, MetricList.class, Metrics::listOnShard);

  private static final ShardCall<SeriesQuery, AttributeKeyList> KEYS =
      ShardCall.of(
          "metrics.keys",
          SeriesQuery.class,
          AttributeKeyList.class,
          (shard, call, query) ->
              shard.metrics().attributeKeys(call.scope(), query, call.budget()));

  private static final ShardCall<SeriesQuery, FirstSeries> FIRST =
      ShardCall.of("metrics.first", SeriesQuery.class, FirstSeries.class, Metrics::firstOnShard);

  private static final ShardCall<RangeRequest, CardinalityCounts> CARDINALITY =
      ShardCall.of(
          "metrics.cardinality",
          RangeRequest.class,
          CardinalityCounts.class,
          CODECS,
          Metrics::cardinalityOnShard);

  /** The methods that shards serve for this package. */
  public static final List<ShardMethod> SHARD_METHODS =
      List.of(
          LIST,
          KEYS,
          FIRST,
          CARDINALITY,
          OwnedSeries.COPY,
          LimitedReads.COPY,
          LimitedReads.COUNT,
          ExemplarReads.LIST,
          SpanStepEnds.ENDS,
          SpanStepReads.COPY);

  private final Shards shards;

  public Metrics(Shards shards) {
    this.shards = shards;
  }

  public Shards shards() {
    return shards;
  }

  /** The owners of a tenant's series over all time, with the span metrics on this server. */
  public SeriesOwners owners(Call call) {
    if (shards.isSingle()) {
      return SeriesOwners.STORING;
    }
    SeriesOwners owners = new SeriesOwners(shards.map().points(), Gathered.SHARES);
    return ShardMap.isRouted(call.tenant()) ? owners : owners.withoutMoves();
  }

  /** All series as this server's own. Each read gathers their points from all shards. */
  public OwnedSeries gathered(Call call) {
    return new OwnedSeries(
        shards.local(),
        call,
        shards.isSingle()
            ? SeriesOwners.STORING
            : new SeriesOwners(SeriesOwners.STORING.points(), Gathered.EVERYTHING));
  }

  /** See {@link StoredMetrics#listMetrics}. */
  public MetricList listMetrics(Call call, String contains, TimeRange range) {
    return shards
        .all(call, LIST, new NameRequest(owners(call).in(range), contains, range))
        .merge(MetricList::merge);
  }

  private static MetricList listOnShard(LocalShard shard, Call call, NameRequest request) {
    TimeRange range = request.range;
    return new OwnedSeries(shard, call, request.owners)
        .open(range, CopyDetail.IDENTITY, MetricList.nameContains(request.contains))
        .listMetrics(
            call.scope(),
            request.contains,
            range.startUnixNanos(),
            range.endUnixNanos(),
            call.budget());
  }

  /** See {@link StoredMetrics#attributeKeys}. */
  public AttributeKeyList attributeKeys(Call call, SeriesQuery query) {
    return shards.all(call, KEYS, query).merge(AttributeKeyList::merge);
  }

  /** The identities of some series, in {@link SeriesParts#ORDER}. */
  public record FirstSeries(List<SeriesParts> series, ReadStatistics statistics) {}

  /** Lists the first series that may have points in the range, without reading any points. */
  public FirstSeries firstSeries(Call call, SeriesQuery query) {
    return shards
        .all(call, FIRST, query)
        .merge(all -> {
          Set<SeriesParts> distinct = new TreeSet<>(SeriesParts.ORDER);
          all.forEach(shard -> distinct.addAll(shard.series));
          return new FirstSeries(
              distinct.stream().limit(query.limit()).toList(),
              ReadStatistics.merge(all.stream().map(FirstSeries::statistics).toList()));
        });
  }

  private static FirstSeries firstOnShard(LocalShard shard, Call call, SeriesQuery query) {
    try (SeriesScan scan =
        shard
            .metrics()
            .surveySeries(
                call.scope(), query.startUnixNanos(), query.endUnixNanos(), call.budget())) {
      scan.warnOfLimits(query.filter());
      return new FirstSeries(
          scan.select(query.filter()).stream()
              .limit(query.limit())
              .map(SelectedSeries::parts)
              .toList(),
          scan.statistics());
    }
  }

  /** See {@link StoredMetrics#cardinality}. */
  public CardinalityReport cardinality(Call call, TimeRange range, int limit) {
    return shards
        .all(call, CARDINALITY, new RangeRequest(owners(call).in(range), range))
        .merge(CardinalityCounts::merge)
        .report(limit);
  }

  private static CardinalityCounts cardinalityOnShard(
      LocalShard shard, Call call, RangeRequest request) {
    TimeRange range = request.range;
    return new OwnedSeries(shard, call, request.owners)
        .open(range, CopyDetail.IDENTITY, Filter.ALL)
        .cardinalityCounts(
            call.scope(), range.startUnixNanos(), range.endUnixNanos(), call.budget());
  }

  /** See {@link StoredMetrics#readSeries}. */
  public SeriesReadResult readSeries(Call call, SeriesQuery query, SeriesVisitor visitor) {
    return new LimitedReads(this, call).read(query, visitor);
  }

  /** See {@link StoredMetrics#readSeriesOfResources}. */
  public ReadStatistics readSeriesOfResources(
      Call call, ResourceSeriesQuery query, ResourceSeriesVisitor visitor) {
    return new LimitedReads(this, call).read(query, visitor);
  }

  /** See {@link StoredMetrics#listExemplars}. */
  public ExemplarList listExemplars(Call call, ExemplarQuery query) {
    return new ExemplarReads(this, call).list(query);
  }

  /**
   * Scans series in ten-second steps, with the shares of span metrics added in the order of the
   * shards.
   *
   * @param steps the time range from the start of the first step to the end of the last
   * @param needsClosedSteps whether to fail if a shard has not yet closed all these steps
   * @param reader may select only series that match the filter
   * @return the starts of the steps in which some shard may have lost data, in Unix nanoseconds
   */
  public SortedSet<Long> scanSteps(
      Call call,
      Filter filter,
      TimeRange steps,
      boolean needsClosedSteps,
      Consumer<SeriesScan> reader) {
    return new SpanStepReads(filter, steps, needsClosedSteps).scan(shards, call, reader);
  }
}
