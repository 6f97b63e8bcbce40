package io.heliograph.query.series;

import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.read.SeriesOwnership;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardStream;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The series that this server's shard owns in one query. The per-shard part of a query reads the
 * metric store only through this class. Thread-safe.
 */
public record OwnedSeries(LocalShard shard, Call call, SeriesOwners owners) {

  /**
   * @param series restricts the series that match the filter; empty for no restriction
   */
  record FilterCopyRequest(SeriesCopyRequest common, Filter filter, Set<SeriesId> series) {}

  static final ShardStream<FilterCopyRequest, CopiedSeries> COPY =
      ShardStream.of(
          "metrics.lend", FilterCopyRequest.class, CopiedSeries.class, OwnedSeries::copy);

  private static void copy(
      LocalShard shard, Call call, FilterCopyRequest request, ShardStream.Sink<CopiedSeries> sink) {
    request.common.serve(
        shard,
        call,
        (scan, copier) ->
            scan.select(request.filter).stream()
                .filter(one -> request.series.isEmpty() || request.series.contains(one.id()))
                .forEach(one -> copier.add(one, request.common.detail())),
        sink);
  }

  /** The series of a query that reads only this range. */
  public OwnedSeries in(TimeRange range) {
    return with(owners.in(range));
  }

  public OwnedSeries with(SeriesOwners others) {
    return new OwnedSeries(shard, call, others);
  }

  /** Copies the series that match a filter, and returns a reader for them in the range. */
  public StoredMetrics open(TimeRange range, CopyDetail detail, Filter filter) {
    return open(range, detail, filter, Set.of());
  }

  StoredMetrics open(TimeRange range, CopyDetail detail, Filter filter, Set<SeriesId> series) {
    return open(range, detail, COPY, common -> new FilterCopyRequest(common, filter, series));
  }

  /**
   * Copies series, and returns a reader for them in the range.
   *
   * @param method selects the series with {@link SeriesCopyRequest#serve}
   */
  public <Q> StoredMetrics open(
      TimeRange range,
      CopyDetail detail,
      ShardStream<Q, CopiedSeries> method,
      Function<SeriesCopyRequest, Q> request) {
    SeriesOwnership own = owners.ofStore(shard.number(), shard.number(), call.tenant());
    List<Integer> sources = sources(range);
    if (sources.isEmpty()) {
      return shard.metrics().with(own, Optional.empty());
    }
    SeriesCopies copies = new SeriesCopies(call.budget());
    Q message = request.apply(new SeriesCopyRequest(owners, shard.number(), range, detail));
    shard.shards().forEach(call, sources, method, _ -> message, part -> part.value().addTo(copies));
    return shard.metrics().with(own, Optional.of(copies));
  }

  /** Begins a scan that counts as a read of its metrics. */
  public SeriesScan scan(StoredMetrics reader, TimeRange range) {
    return reader.scanSeries(
        call.scope(), range.startUnixNanos(), range.endUnixNanos(), call.budget());
  }

  /** Begins a scan that does not count as a read of its metrics. */
  public SeriesScan survey(StoredMetrics reader, TimeRange range) {
    return reader.surveySeries(
        call.scope(), range.startUnixNanos(), range.endUnixNanos(), call.budget());
  }

  /** Narrows a range to the times at which stored or moved series can have points. */
  public TimeRange extent(TimeRange range) {
    MetricStoreStatistics stored = shard.metrics().statistics(call.tenant());
    long start = stored.oldestUnixNanos();
    long end = stored.newestUnixNanos() + 1;
    if (!sources(range).isEmpty()) {
      start = 0;
      end = Math.max(end, owners.newest().startUnixNanos());
    }
    start = Math.max(start, range.startUnixNanos());
    return new TimeRange(start, Math.max(start, Math.min(end, range.endUnixNanos())));
  }

  private List<Integer> sources(TimeRange range) {
    return owners.sources(shard.number(), range, shard.shards()::numbers);
  }
}
