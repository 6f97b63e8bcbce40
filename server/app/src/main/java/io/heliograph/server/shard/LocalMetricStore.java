package io.heliograph.server.shard;

import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.heliograph.server.storage.Storage;
import java.util.concurrent.CompletableFuture;

/** This server's own metric store, as that of the only shard. Thread-safe. */
public record LocalMetricStore(MetricStore store) implements SeriesAdmission.Stores {
  /** The log of a single server, with the admission of points. */
  public static IngestLog admittingLog(Storage storage) {
    return new SeriesAdmission(new LocalMetricStore(storage.metrics()), () -> 1)
        .over(storage.ingestLog());
  }

  @Override
  public SeriesRoom room(int shard, String tenant) {
    return store.room(tenant);
  }

  @Override
  public CompletableFuture<SeriesVerdict> verdict(int shard, long offset) {
    return store.verdict(offset);
  }
}
