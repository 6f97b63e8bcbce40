package io.heliograph.query.series;

import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SeriesCopier;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardStream;
import io.heliograph.storage.search.TimeRange;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The request of a shard for copies of the series that it owns and another shard stores. */
public record SeriesCopyRequest(
    SeriesOwners owners, int destination, TimeRange range, CopyDetail detail) {

  /**
   * Serves the request on the source shard.
   *
   * @param selection copies the wanted series from a scan of the destination's series
   */
  public void serve(
      LocalShard shard,
      Call call,
      BiConsumer<SeriesScan, SeriesCopier> selection,
      ShardStream.Sink<CopiedSeries> sink) {
    try (SeriesScan scan =
        shard
            .metrics()
            .with(owners.ofStore(shard.number(), destination, call.tenant()), Optional.empty())
            .surveySeries(
                call.scope(), range.startUnixNanos(), range.endUnixNanos(), call.budget())) {
      CopiedSeries.send(scan, selection, sink::send);
    }
  }
}
