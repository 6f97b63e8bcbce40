package io.heliograph.server.storage;

import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.profilestore.ProfileStoreConfig;
import io.heliograph.server.NumberedRequests;
import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.tracestore.TraceStoreConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The server's storage with limits so small that a few dozen {@link NumberedRequests} go through
 * every stage, and two tenants that send them in turn: one's data is kept, the other's is dropped.
 */
final class SmallStorage {

  /** After this retention may drop what {@link #isDropped} says. */
  static final Duration AGE = Duration.ofMinutes(10);

  private static final String KEPT = "kept";
  private static final String DROPPED = "dropped";
  static final List<String> TENANTS = List.of(KEPT, DROPPED);

  private static final Retention PAGES = new Retention(Duration.ZERO, 0, ages(), Map.of());
  private static final Retention POINTS =
      new Retention(Duration.ofDays(36_500), 1L << 40, ages(), Map.of());

  /** A head takes 384 bytes and 32 per point, so a few requests force a checkpoint. */
  static final Storage.Config CONFIG = config(1 << 10);

  /**
   * The same for background tasks that wait until they are let: a head never grows so large that
   * the store has to wait for one.
   */
  static final Storage.Config STEPPED = config(1 << 20);

  private SmallStorage() {}

  private static Storage.Config config(long headBytes) {
    return new Storage.Config(
        new FileIngestLogConfig(
            12 << 10,
            64 << 20,
            0,
            2 << 10,
            PayloadCompression.ZSTD,
            Duration.ofSeconds(1),
            Duration.ofMillis(1)),
        new TraceStoreConfig(Duration.ofSeconds(2), 8, 2, pages(8_000, Duration.ofSeconds(15))),
        new LogIndexConfig(8, pages(1_000, Duration.ofSeconds(10))),
        new MetricStoreConfig(
            POINTS,
            Duration.ofSeconds(20),
            headBytes,
            1_000,
            1_000,
            10,
            Duration.ofHours(1),
            64 << 10),
        new ProfileStoreConfig(8, pages(4_000, Duration.ofSeconds(20))),
        16 << 10,
        256 << 10);
  }

  private static PageStoreConfig pages(long liveBytes, Duration checkpointInterval) {
    return new PageStoreConfig(
        Duration.ofMillis(20),
        liveBytes,
        checkpointInterval,
        4_000,
        Duration.ofMinutes(2),
        64 << 10,
        PAGES,
        10,
        PageStoreConfig.SAMPLE_ROWS);
  }

  private static Map<String, Duration> ages() {
    return Map.of(DROPPED, AGE);
  }

  /** Whether the request is of the tenant whose data is dropped. */
  static boolean isDropped(long request) {
    return tenant(request).equals(DROPPED);
  }

  /** Whose request it is: all signals of one tenant, then all of the other. */
  static String tenant(long request) {
    return TENANTS.get((int) (request / NumberedRequests.ROUND % TENANTS.size()));
  }
}
