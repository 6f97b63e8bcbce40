package io.heliograph.query.series;

import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.ResourceSeriesQuery;
import io.heliograph.metricstore.ResourceSeriesVisitor;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.SeriesReadResult;
import io.heliograph.metricstore.SeriesVisitor;
import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesCopier;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardStream;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the points of the first series that match. Each shard sends copies of its own first series,
 * which together include the overall first ones. This server reads the copies like a store.
 * Confined to its call.
 */
final class LimitedReads {

  record CountRequest(SeriesOwners owners, LimitedSelection selection) {}

  static final ShardStream<LimitedSelection, CopiedSeries> COPY =
      ShardStream.of(
          "metrics.copyFirst", LimitedSelection.class, CopiedSeries.class, LimitedReads::copy);

  static final ShardCall<CountRequest, long[]> COUNT =
      ShardCall.of("metrics.count", CountRequest.class, long[].class, LimitedReads::count);

  private final Metrics metrics;
  private final Shards shards;
  private final Call call;
  private final List<ReadStatistics> statistics = new ArrayList<>();

  LimitedReads(Metrics metrics, Call call) {
    this.metrics = metrics;
    this.shards = metrics.shards();
    this.call = call;
  }

  SeriesReadResult read(SeriesQuery query, SeriesVisitor visitor) {
    Gathering all = gather(new LimitedSelection.Matching(query));
    SeriesReadResult result = all.reader.readSeries(call.scope(), query, call.budget(), visitor);
    return new SeriesReadResult(
        result.seriesRead(), result.seriesOmitted() + all.notCopied[0], with(result.statistics()));
  }

  ReadStatistics read(ResourceSeriesQuery query, ResourceSeriesVisitor visitor) {
    Gathering all = gather(new LimitedSelection.OfResources(query));
    ResourceSeriesVisitor counting =
        new ResourceSeriesVisitor() {
          @Override
          public boolean series(Series series, SeriesPoints points) {
            return visitor.series(series, points);
          }

          @Override
          public void end(int resource, long seriesOmitted) {
            visitor.end(resource, seriesOmitted + all.notCopied[resource]);
          }
        };
    return with(all.reader.readSeriesOfResources(call.scope(), query, call.budget(), counting));
  }

  private ReadStatistics with(ReadStatistics last) {
    statistics.add(last);
    return ReadStatistics.merge(statistics);
  }

  /**
   * @param notCopied for each list, the number of its series that the reader does not have
   */
  // Lives for one read and is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  private record Gathering(StoredMetrics reader, long[] notCopied) {}

  private Gathering gather(LimitedSelection selection) {
    MetricStore store = shards.local().metrics();
    reportThinning(store, call, selection);
    if (shards.isSingle()) {
      return new Gathering(store, new long[selection.listCount()]);
    }
    SeriesCopies copies = new SeriesCopies(call.budget());
    shards.forEach(
        call,
        shards.numbers(),
        COPY,
        _ -> selection,
        copied -> {
          copied.value().addTo(copies);
          copied.value().statistics().ifPresent(statistics::add);
        });
    StoredMetrics reader = store.only(copies);
    return new Gathering(reader, notCopied(selection, counts(reader, call, selection)));
  }

  private static void reportThinning(MetricStore store, Call call, LimitedSelection selection) {
    store
        .retention(call.tenant())
        .thinnedIn(
            selection.range(), name -> SeriesFilter.mayMatch(selection.filter(), name), _ -> true)
        .ifPresent(call.budget()::thinned);
  }

  /** Shards can have the same series, so they count them in a second round, and only if needed. */
  private long[] notCopied(LimitedSelection selection, long[] copied) {
    long[] notCopied = new long[copied.length];
    if (Arrays.stream(copied).anyMatch(count -> count >= selection.limit())) {
      CountRequest request =
          new CountRequest(metrics.owners(call).in(selection.range()), selection);
      List<long[]> counts = shards.all(call, COUNT, request).values();
      Arrays.setAll(
          notCopied,
          list ->
              Math.max(0, counts.stream().mapToLong(shard -> shard[list]).sum() - copied[list]));
    }
    return notCopied;
  }

  private static long[] count(LocalShard shard, Call call, CountRequest request) {
    LimitedSelection selection = request.selection;
    return counts(
        new OwnedSeries(shard, call, request.owners)
            .open(selection.range(), CopyDetail.IDENTITY, selection.filter()),
        call,
        selection);
  }

  private static long[] counts(StoredMetrics reader, Call call, LimitedSelection selection) {
    TimeRange range = selection.range();
    try (SeriesScan scan =
        reader.surveySeries(
            call.scope(), range.startUnixNanos(), range.endUnixNanos(), call.budget())) {
      return selection.select(scan).stream().mapToLong(List::size).toArray();
    }
  }

  private static void copy(
      LocalShard shard,
      Call call,
      LimitedSelection selection,
      ShardStream.Sink<CopiedSeries> sink) {
    reportThinning(shard.metrics(), call, selection);
    OwnedSeries stored = new OwnedSeries(shard, call, SeriesOwners.STORING);
    // As on one server, a read of all metrics of a resource does not count as usage of those
    // metrics.
    try (SeriesScan scan =
        selection instanceof LimitedSelection.OfResources
            ? stored.survey(shard.metrics(), selection.range())
            : stored.scan(shard.metrics(), selection.range())) {
      if (selection instanceof LimitedSelection.Matching) {
        scan.warnOfLimits(selection.filter());
      }
      CopiedSeries.send(scan, (_, copier) -> copy(selection, scan, copier), sink::send);
    }
  }

  private static void copy(LimitedSelection selection, SeriesScan scan, SeriesCopier copier) {
    // A series can be in several lists, and a share that is copied twice would be added twice.
    Map<SeriesId, Boolean> havePoints = new HashMap<>();
    for (List<SelectedSeries> list : selection.select(scan)) {
      int withPoints = 0;
      for (int i = 0; i < list.size() && withPoints < selection.limit(); i++) {
        SelectedSeries series = list.get(i);
        if (havePoints.computeIfAbsent(series.id(), _ -> copier.add(series, selection.detail()))) {
          withPoints++;
        }
      }
    }
  }
}
