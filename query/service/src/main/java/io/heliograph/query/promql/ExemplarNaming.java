package io.heliograph.query.promql;

import io.heliograph.metricstore.ExemplarList;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.query.series.SeriesOwners;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Reads from all shards the labels and bucket bounds that map exemplars to Prometheus series.
 * Immutable.
 *
 * @param selectors the matchers of each selector of the query
 */
record ExemplarNaming(List<List<LabelMatcher>> selectors, TimeRange range) {

  /**
   * @param histograms the series of the exemplars that belong to a bucket
   * @param firstPointUnixNanos the time of the oldest of their points
   */
  record Request(
      ExemplarNaming query,
      SeriesOwners owners,
      Map<SeriesId, Metric> histograms,
      long firstPointUnixNanos) {}

  /**
   * @param distinguishing the distinguishing labels of each selector
   * @param seriesBounds the bucket bounds of the histograms that have recent points
   * @param metricBounds for the other histograms, the bounds of their metrics
   */
  record Names(
      List<DistinguishingLabels> distinguishing,
      Map<SeriesId, List<Double>> seriesBounds,
      Map<SeriesId, List<Double>> metricBounds) {

    /** The upper bound of the bucket that contains a value. */
    double upperBound(SeriesId series, double value) {
      return seriesBounds
          .getOrDefault(series, metricBounds.getOrDefault(series, List.of()))
          .stream()
          .filter(bound -> Double.compare(bound, value) >= 0)
          .min(Double::compare)
          .orElse(Double.POSITIVE_INFINITY);
    }
  }

  static final ShardCall<ExemplarNaming, Filter> FILTER =
      ShardCall.of(
          "promql.exemplarFilter",
          ExemplarNaming.class,
          Filter.class,
          (shard, call, query) -> query.filterOnShard(shard, call));

  static final ShardCall<Request, Names> NAME =
      ShardCall.of(
          "promql.exemplarNames",
          Request.class,
          Names.class,
          PromqlCodecs.ALL,
          ExemplarNaming::namesOnShard);

  /** Matches the selected series, and possibly a few others. */
  Filter filter(Metrics metrics, Call call) {
    return metrics
        .shards()
        .all(call, FILTER, this)
        .merge(filters -> new Filter.Or(filters.stream().distinct().toList()));
  }

  private Filter filterOnShard(LocalShard shard, Call call) {
    // An exemplar's point may come after the end of the range.
    try (SeriesScan scan =
        shard
            .metrics()
            .scanSeries(call.scope(), range.startUnixNanos(), Long.MAX_VALUE, call.budget())) {
      return new Filter.Or(
          selectors.stream()
              .map(matchers -> SelectorFilter.of(new StoreSelector(matchers), scan))
              .toList());
    }
  }

  Names names(Metrics metrics, Call call, List<ExemplarList.Entry> exemplars) {
    Map<SeriesId, Metric> histograms = new HashMap<>();
    long first = Long.MAX_VALUE;
    for (ExemplarList.Entry exemplar : exemplars) {
      if (exemplar.series().metric().type() == MetricType.HISTOGRAM) {
        histograms.put(exemplar.series().id(), exemplar.series().metric());
        first = Math.min(first, exemplar.pointTimeUnixNanos());
      }
    }
    Request request =
        new Request(this, metrics.owners(call).withUnmergedSpanMetrics(), histograms, first);
    return metrics.shards().all(call, NAME, request).merge(this::merge);
  }

  private Names merge(List<Names> shards) {
    Map<SeriesId, List<Double>> seriesBounds = new HashMap<>();
    Map<SeriesId, List<Double>> metricBounds = new HashMap<>();
    for (Names shard : shards) {
      seriesBounds.putAll(shard.seriesBounds);
      shard.metricBounds.forEach((series, bounds) ->
          metricBounds.computeIfAbsent(series, _ -> new ArrayList<>()).addAll(bounds));
    }
    return new Names(
        IntStream.range(0, selectors.size())
            .mapToObj(i ->
                DistinguishingLabels.merge(
                    shards.stream().map(shard -> shard.distinguishing.get(i)).toList()))
            .toList(),
        seriesBounds,
        metricBounds);
  }

  private static Names namesOnShard(LocalShard shard, Call call, Request request) {
    OwnedSeries owned = new OwnedSeries(shard, call, request.owners);
    TimeRange points = new TimeRange(request.firstPointUnixNanos, Long.MAX_VALUE);
    NewestBoundaries boundaries =
        NewestBoundaries.read(owned.in(points), request.histograms.values(), points);
    Map<SeriesId, List<Double>> seriesBounds = new HashMap<>();
    Map<SeriesId, List<Double>> metricBounds = new HashMap<>();
    request.histograms.forEach((series, metric) ->
        (boundaries.hasPoint(series) ? seriesBounds : metricBounds)
            .put(series, List.copyOf(boundaries.of(series, metric))));
    ExemplarNaming query = request.query;
    return new Names(
        query.selectors.stream()
            .map(matchers ->
                query.distinguishing(owned.in(query.range), new StoreSelector(matchers)))
            .toList(),
        seriesBounds,
        metricBounds);
  }

  private DistinguishingLabels distinguishing(OwnedSeries owned, StoreSelector selector) {
    try (SeriesScan scan =
        owned.scan(SelectorCopyRequest.open(owned, selector, range, CopyDetail.TIMES), range)) {
      return DistinguishingLabels.find(
          scan, selector, true, SeriesLister.samples(range), owned.call().budget());
    }
  }
}
