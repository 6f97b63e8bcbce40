package io.heliograph.bench.interfaces;

import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Fills a server, and reads a small and a large result of each signal through each interface. */
public final class InterfaceBench {

  /** A cached result, or background work, would distort the server's CPU time per read. */
  public static final List<String> SETTINGS =
      List.of(
          "--set=query.result-cache-size=0",
          "--set=detection.enabled=false",
          "--set=warm-up=false");

  private static final Duration SPAN = Duration.ofMinutes(30);
  private static final Duration STEP = Duration.ofSeconds(15);

  private InterfaceBench() {}

  /**
   * Returns a section per result.
   *
   * @param server an empty server with {@link #SETTINGS}
   * @param cli the words that start the CLI
   * @param requests a directory for the generated requests
   * @param period of each read, the length of the warm-up, and that of the measurement
   */
  public static List<Section> run(
      ServerUnderTest server,
      List<String> cli,
      Otlpload otlpload,
      long seed,
      Path requests,
      Duration period)
      throws IOException, InterruptedException {
    Instant end = Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(Duration.ofMinutes(1));
    Instant start = end.minus(SPAN);
    otlpload.run(
        List.of(
            "gen",
            "-seed=" + seed,
            "-traces=1000",
            "-huge-traces=1",
            "-logs=50000",
            "-series=10000",
            "-samples-per-series=" + SPAN.dividedBy(STEP),
            "-interval=" + STEP.toSeconds() + "s",
            "-start=" + start.getEpochSecond(),
            "-out=" + requests));
    otlpload.run(List.of("send", "-in=" + requests, "-grpc=127.0.0.1:" + server.grpcPort()));
    server.awaitAllApplied();
    server.flush();
    server.process().awaitIdle();

    List<String> tracesBySize =
        Otlpload.manifestOf(requests)
            .required("sampled_traces")
            .valueStream()
            .sorted(Comparator.comparingInt((JsonNode trace) -> trace.required("spans").asInt()))
            .map(trace -> trace.required("trace_id").asString())
            .toList();
    ReadTimer timer = new ReadTimer(server.process()::workNanos, period);
    try (HeliographClient client = server.client()) {
      Reads reads = new Reads(server, client, cli, start, end);
      return List.of(
          timer.compare("spans", reads.trace(tracesBySize.get(tracesBySize.size() / 2))),
          timer.compare("spans", reads.trace(tracesBySize.getLast())),
          timer.compare("log records", reads.logs(10)),
          timer.compare("log records", reads.logs(10_000)),
          timer.compare("samples", reads.samples("vector(1)", STEP)),
          timer.compare("samples", reads.samples("system_cpu_time_seconds_total", STEP)));
    }
  }
}
