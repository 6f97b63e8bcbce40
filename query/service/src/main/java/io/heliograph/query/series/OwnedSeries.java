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
  record FilterLoan(SeriesLoan loan, Filter filter, Set<SeriesId> series) {}

  static final ShardStream<FilterLoan, LentSeries> LEND =
      ShardStream.of("metrics.lend", FilterLoan.class, LentSeries.class, OwnedSeries::lend);

  private static void lend(
      LocalShard shard, Call call, FilterLoan request, ShardStream.Sink<LentSeries> sink) {
    request.loan.serve(
        shard,
        call,
        (scan, copier) ->
            scan.select(request.filter).stream()
                .filter(one -> request.series.isEmpty() || request.series.contains(one.id()))
                .forEach(one -> copier.add(one, request.loan.detail())),
        sink);
  }

  /** The series of a query that reads only this range. */
  public OwnedSeries in(TimeRange range) {
    return with(owners.in(range));
  }

  public OwnedSeries with(SeriesOwners others) {
    return new OwnedSeries(shard, call, others);
  }

  /** Borrows the series that match a filter, and returns a reader for them in the range. */
  public StoredMetrics open(TimeRange range, CopyDetail detail, Filter filter) {
    return open(range, detail, filter, Set.of());
  }

  StoredMetrics open(TimeRange range, CopyDetail detail, Filter filter, Set<SeriesId> series) {
    return open(range, detail, LEND, loan -> new FilterLoan(loan, filter, series));
  }

  /**
   * Borrows series, and returns a reader for them in the range.
   *
   * @param lend selects the series with {@link SeriesLoan#serve}
   */
  public <Q> StoredMetrics open(
      TimeRange range,
      CopyDetail detail,
      ShardStream<Q, LentSeries> lend,
      Function<SeriesLoan, Q> request) {
    SeriesOwnership own = owners.ofStore(shard.number(), shard.number(), call.tenant());
    List<Integer> lenders = lenders(range);
    if (lenders.isEmpty()) {
      return shard.metrics().with(own, Optional.empty());
    }
    SeriesCopies copies = new SeriesCopies(call.budget());
    Q loan = request.apply(new SeriesLoan(owners, shard.number(), range, detail));
    shard.shards().forEach(call, lenders, lend, _ -> loan, lent -> lent.value().addTo(copies));
    return shard.metrics().with(own, Optional.of(copies));
  }

  /** Begins a scan that counts as a read of its metrics. */
  public SeriesScan scan(StoredMetrics reader, TimeRange range) {
    return reader.scanSeries(
        call.tenant(), range.startUnixNanos(), range.endUnixNanos(), call.budget());
  }

  /** Begins a scan that does not count as a read of its metrics. */
  public SeriesScan survey(StoredMetrics reader, TimeRange range) {
    return reader.surveySeries(
        call.tenant(), range.startUnixNanos(), range.endUnixNanos(), call.budget());
  }

  /** Narrows a range to the times at which stored or moved series can have points. */
  public TimeRange extent(TimeRange range) {
    MetricStoreStatistics stored = shard.metrics().statistics(call.tenant());
    long start = stored.oldestUnixNanos();
    long end = stored.newestUnixNanos() + 1;
    if (!lenders(range).isEmpty()) {
      start = 0;
      end = Math.max(end, owners.newest().startUnixNanos());
    }
    start = Math.max(start, range.startUnixNanos());
    return new TimeRange(start, Math.max(start, Math.min(end, range.endUnixNanos())));
  }

  private List<Integer> lenders(TimeRange range) {
    return owners.lenders(shard.number(), range, shard.shards()::numbers);
  }
}
