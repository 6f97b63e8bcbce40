package io.heliograph.server.warmup;

import io.heliograph.access.credential.AdminToken;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.page.ColumnCache;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Fills a scratch server with synthetic telemetry, and queries it over HTTP.
 *
 * <p>The JIT compiler omits the branches that it has not seen taken, and discards the compiled code
 * when one is. The data therefore takes every form that real data has: sealed partitions and
 * blocks, open ones, and rows and points in memory.
 *
 * <p>Confined to the warm-up's thread.
 */
final class Workload {

  /** Data that was received this long ago is sealed at the next start. */
  private static final Duration SEALED_AGE = Duration.ofHours(7);

  private static final Duration DATA_TIME = Duration.ofHours(2);
  private static final int SLICES = 24;
  private static final int SEALED_SLICES = 10;

  /** Of spans and of log records. */
  private static final int ROWS_PER_SLICE = 1_700;

  /**
   * The first slices fill whole pages. Each later one is a page by itself, so that the code that
   * runs once per page is called often enough to be compiled.
   */
  private static final int UNFLUSHED_SLICES = 5;

  /** After this many rounds, the code of a single kind of query has run on enough pages. */
  private static final int ROUNDS_MIN = 30;

  /** The compiler has caught up if it worked for less than this during a round. */
  private static final long QUIET_COMPILER_MILLIS = 100;

  private static final int REQUESTS_PER_CACHE_FILL = 7;

  private final Path directory;
  private final Settings settings;
  private final WarmUp.ScratchServers servers;
  private final Pacer pacer;
  private final TimeSlice time;
  private final SyntheticMetrics metrics;

  /**
   * @param real the settings of the real server
   */
  Workload(Path directory, Settings real, WarmUp.ScratchServers servers, Pacer pacer) {
    this.directory = directory;
    this.settings = settings(directory, real);
    this.servers = servers;
    this.pacer = pacer;
    Instant end = Instant.now().minus(SEALED_AGE).truncatedTo(ChronoUnit.HOURS);
    time = new TimeSlice(UnixNanos.of(end.minus(DATA_TIME)), UnixNanos.of(end));
    metrics = new SyntheticMetrics(time);
  }

  /** Takes nothing from the real server's settings that could reach outside the directory. */
  private static Settings settings(Path directory, Settings real) {
    Map<String, String> keys = new HashMap<>();
    keys.put(ConfigKey.DATA_DIR.key(), directory.toString());
    keys.put(ConfigKey.OTLP_GRPC_ADDRESS.key(), "127.0.0.1:0");
    keys.put(ConfigKey.OTLP_HTTP_ADDRESS.key(), "127.0.0.1:0");
    keys.put(ConfigKey.QUERY_ADDRESS.key(), "127.0.0.1:0");
    keys.put(ConfigKey.AUTH_ENABLED.key(), "true");
    keys.put(ConfigKey.AUTH_AUDIT.key(), "false");
    keys.put(ConfigKey.SELF_TELEMETRY.key(), "false");
    keys.put(ConfigKey.DETECTION_ENABLED.key(), "false");
    keys.put(ConfigKey.METRICS_SPAN_METRICS.key(), "false");
    keys.put(ConfigKey.INGEST_LOG_LANES.key(), "1");
    keys.put(ConfigKey.QUERY_COLUMN_CACHE_SIZE.key(), "1MiB");
    keys.put(ConfigKey.QUERY_RESULT_CACHE_SIZE.key(), "1MiB");
    keys.put(ConfigKey.QUERY_SLOW_TIME.key(), "1h");
    keys.put(ConfigKey.STRONG_READ_TIMEOUT.key(), "1m");
    keys.put(
        ConfigKey.INGEST_LOG_MIN_FREE_SPACE.key(), real.text(ConfigKey.INGEST_LOG_MIN_FREE_SPACE));
    return Settings.resolve(Optional.empty(), Map.of(), keys);
  }

  /** Fills the server, and sends at most {@code roundsMax} rounds of queries. */
  void run(int roundsMax) throws IOException {
    InstantSource now = InstantSource.system();
    try (WarmUp.ScratchServer earlier =
        servers.start(settings, InstantSource.offset(now, SEALED_AGE.negated()))) {
      fill(client(earlier), 0, SEALED_SLICES);
    }
    pacer.awaitNextStep();
    try (WarmUp.ScratchServer server = servers.start(settings, now)) {
      ScratchClient client = client(server);
      fill(client, SEALED_SLICES, SLICES);
      query(client, server.columnCache(), roundsMax);
    }
  }

  /**
   * Sends rounds of queries until the compiler has caught up, because it drops the queued methods
   * that are no longer called. A request that fails, such as by a timeout on a busy machine, is
   * reported after the others.
   */
  private void query(ScratchClient client, ColumnCache cache, int roundsMax) throws IOException {
    QueryList queries = QueryList.read();
    IOException firstFailure = null;
    int requests = 0;
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    for (int round = 0; round < Math.min(roundsMax, queries.rounds()); round++) {
      long compiledMillis = compiler.getTotalCompilationTime();
      for (QueryList.Request request : queries.round(round, time)) {
        pacer.awaitNextStep();
        // A real cache starts empty, so the code that fills it must be compiled too.
        if (++requests % REQUESTS_PER_CACHE_FILL == 0) {
          cache.clear();
        }
        try {
          client.query(request);
        } catch (IOException e) {
          firstFailure = firstFailure == null ? e : firstFailure;
        }
      }
      if (round >= ROUNDS_MIN
          && compiler.getTotalCompilationTime() - compiledMillis < QUIET_COMPILER_MILLIS) {
        break;
      }
    }
    if (firstFailure != null) {
      throw firstFailure;
    }
  }

  private ScratchClient client(WarmUp.ScratchServer server) throws IOException {
    Path token = directory.resolve(settings.text(ConfigKey.AUTH_ADMIN_TOKEN_FILE));
    return new ScratchClient(server, AdminToken.read(token).authorization());
  }

  /** The last slice stays in memory. */
  private void fill(ScratchClient client, int fromSlice, int toSlice) throws IOException {
    for (int i = fromSlice; i < toSlice; i++) {
      TimeSlice slice = time.part(i, SLICES);
      pacer.awaitNextStep();
      client.export(
          "traces", SyntheticSpans.request(slice, ROWS_PER_SLICE, (long) i * ROWS_PER_SLICE));
      pacer.awaitNextStep();
      client.export("logs", SyntheticLogs.request(slice, ROWS_PER_SLICE));
      pacer.awaitNextStep();
      client.export("metrics", metrics.request(slice));
      if (i >= UNFLUSHED_SLICES && i < SLICES - 1) {
        client.flush();
      }
    }
  }
}
