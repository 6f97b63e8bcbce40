package io.heliograph.server.shard;

import com.google.common.base.Suppliers;
import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.heliograph.server.storage.Storage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** This server's own metric store, as that of the only shard. Thread-safe. */
public final class LocalMetricStore implements SeriesAdmission.Stores {
  /** Small exports come by the thousand per second. The room of each would take 2 % of the CPU. */
  private static final Duration ROOM_AGE_MAX = Duration.ofMillis(100);

  private final MetricStore store;
  private final Supplier<SeriesRoom> room;

  LocalMetricStore(MetricStore store) {
    this.store = store;
    this.room = Suppliers.memoizeWithExpiration(store::room, ROOM_AGE_MAX);
  }

  /** The log of a single server, with the admission of points. */
  public static IngestLog admittingLog(Storage storage) {
    return new SeriesAdmission(new LocalMetricStore(storage.metrics()), () -> 1)
        .over(storage.ingestLog());
  }

  @Override
  public SeriesRoom room(int shard) {
    return room.get();
  }

  @Override
  public CompletableFuture<SeriesVerdict> verdict(int shard, long offset) {
    return store.verdict(offset);
  }
}
