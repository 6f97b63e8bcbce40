package io.heliograph.analysis;

import io.heliograph.consumer.ThinningPart;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.ThinningStatus;
import java.time.Duration;
import java.util.Map;

/** Thins the spans and log records of a server. */
final class ThinnedServer {

  private ThinnedServer() {}

  /** Ends the open partitions, if they are old enough. */
  static void pass(QueryFixture server, Duration time) {
    server.clock.advance(time);
    server.enqueue(TimeFrames.frame(server.clock.instant()));
    server.tick();
    server.tick();
  }

  /** Appends decisions for the partitions received before a time. */
  static void decide(QueryFixture server, long beforeUnixNanos, Selection kept) {
    LocalShard shard = server.shards().local();
    Map.of(
            Signal.TRACES, shard.traces().thinningStatus(QueryFixture.TENANT),
            Signal.LOGS, shard.logs().thinningStatus(QueryFixture.TENANT))
        .forEach((signal, status) -> {
          long last =
              status.partitions().stream()
                  .filter(partition -> partition.lastReceivedUnixNanos() < beforeUnixNanos)
                  .mapToLong(ThinningStatus.Partition::endOffset)
                  .max()
                  .orElseThrow();
          Thinning decision =
              new Thinning(0, last, Duration.ofDays(7), TimeRange.ALL, Selection.ALL, kept);
          ThinningPart.frames(signal, QueryFixture.TENANT, decision, server.clock.unixNanos())
              .forEach(server::enqueue);
        });
    server.tick();
  }

  static void thinSpans(QueryFixture server) {
    while (server.shards().local().traces().thin(Analyses.spanRollups(), () -> false)) {
      server.tick();
    }
  }

  static void thinRecords(QueryFixture server) {
    while (server
        .shards()
        .local()
        .logs()
        .thin(Analyses.logRollups(), RecordQuery::of, () -> false)) {
      server.tick();
    }
  }
}
