package io.heliograph.query;

import static io.heliograph.query.QueryFixture.TENANT;

import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.query.cache.Estimator;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A day of log records, of which a query reads about one in ten. Confined to one thread. */
public final class SampledLogs {

  public static final long SECOND = 1_000_000_000;
  public static final long START = Telemetry.START_UNIX_NANOS - 86_400 * SECOND;
  public static final TimeRange DAY =
      TimeRange.newBuilder()
          .setStartUnixNano(START)
          .setEndUnixNano(START + 86_400 * SECOND)
          .build();

  /** For 30 s from here, one service logs further errors. */
  static final long BURST = START + 20_000 * SECOND;

  private static final int FRAMES = 200;
  private static final int INFO = 9;
  private static final int ERROR = 17;

  private SampledLogs() {}

  /** A server whose first response is always an estimate, of a sample of this many rows. */
  public static QueryFixture.Setup setup(long rows) {
    return new QueryFixture.Setup(
            TraceStoreConfig.DEFAULT,
            new LogIndexConfig(500, LogIndexConfig.DEFAULT.pages().sampling(1_000)),
            Duration.ofMillis(20))
        .estimating(new Estimator.Config(Duration.ZERO, rows));
  }

  /** Sends records of three services of very different sizes to servers in turn. */
  public static void send(List<QueryFixture> servers, int records, SplittableRandom random)
      throws IOException {
    long width = 86_400 * SECOND / FRAMES;
    for (int frame = 0; frame < FRAMES; frame++) {
      long from = START + frame * width;
      QueryFixture server = servers.get(frame % servers.size());
      for (var service :
          List.of(Map.entry("gateway", 80), Map.entry("orders", 18), Map.entry("billing", 2))) {
        List<LogRecord> batch = new ArrayList<>();
        for (int i = 0; i < records / FRAMES * service.getValue() / 100; i++) {
          batch.add(
              record(
                  from + random.nextLong(width), random.nextInt(100) < 2 ? ERROR : INFO, random));
        }
        server.send(Signal.LOGS, TENANT, Telemetry.logs(service.getKey(), batch));
      }
      if (from <= BURST && BURST < from + width) {
        server.send(
            Signal.LOGS,
            TENANT,
            Telemetry.logs(
                "orders",
                Stream.generate(() -> record(BURST + random.nextLong(30 * SECOND), ERROR, random))
                    .limit(records / 1_000)
                    .toList()));
      }
    }
    for (QueryFixture server : servers) {
      server.checkpoint();
      server.tick();
      server.shards().local().logs().rollups().updateAll(List.of());
    }
  }

  /** Durations are log-normal, and longer for errors. Order numbers are unique. */
  private static LogRecord record(long unixNanos, int severity, SplittableRandom random) {
    double took = Math.exp(random.nextGaussian() + (severity == ERROR ? 5 : 3));
    String body =
        "order=%d took=%d path=/p%d".formatted(unixNanos, Math.round(took), random.nextInt(4));
    return LogRecord.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setSeverityNumberValue(severity)
        .setBody(AnyValue.newBuilder().setStringValue(body))
        .build();
  }
}
