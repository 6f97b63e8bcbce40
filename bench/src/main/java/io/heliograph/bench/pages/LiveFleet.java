package io.heliograph.bench.pages;

import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.demo.fleet.FaultCycle;
import io.heliograph.demo.fleet.FaultKind;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.otlp.ExceptionSignal;
import io.heliograph.demo.fleet.otlp.FleetExporter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Sends a fleet's telemetry to a server with authentication. Confined to one thread. */
public final class LiveFleet implements AutoCloseable {
  private static final Duration HEALTHY = Duration.ofHours(1);
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(20);
  private static final Pattern LAG =
      Pattern.compile("(?m)^heliograph_(?:store_lag|detection_delay_seconds)\\{.*} (\\S+)$");
  private static final int LAG_MAX = 10;

  private final ServerUnderTest server;
  private final String token;
  private final FleetSimulation simulation;
  private final FleetExporter exporter;

  public LiveFleet(
      ServerUnderTest server,
      String token,
      FleetSimulation simulation,
      ExceptionSignal exceptions) {
    this.server = server;
    this.token = token;
    this.simulation = simulation;
    this.exporter =
        new FleetExporter(simulation, exceptions, List.of(server.otlpHttp()), Optional.of(token));
  }

  /**
   * Sends a healthy hour and then the other faults, until the stores and anomaly detection have
   * reached the present.
   *
   * @return the number of spans sent
   */
  public long backfill() throws IOException, InterruptedException {
    long faultsUnixNanos = simulation.nowUnixNanos() + HEALTHY.toNanos();
    FaultCycle cycle =
        new FaultCycle(
            simulation,
            Stream.of(FaultKind.values()).filter(kind -> kind != FaultKind.CORE).toList());
    for (long left = exporter.untilNext().negated().dividedBy(FleetSimulation.INTERVAL);
        left > 0;
        left--) {
      cycle.update(simulation.nowUnixNanos() >= faultsUnixNanos);
      exporter.exportNext(1);
    }
    cycle.update(false);
    Instant deadline = Instant.now().plus(CATCH_UP_TIMEOUT);
    while (exporter.untilNext().isNegative() || isLagging()) {
      if (Instant.now().isAfter(deadline)) {
        throw new IOException(
            "the server did not catch up in "
                + CATCH_UP_TIMEOUT.toMinutes()
                + " minutes; use fewer services or a shorter history");
      }
      exporter.exportNext(1);
    }
    return exporter.spanCount();
  }

  /** Sends the next interval at once, to a server whose clock the caller moves ahead. */
  public void sendAhead() throws IOException, InterruptedException {
    exporter.exportNow(1);
  }

  /** Whether a store or anomaly detection is behind. */
  public boolean isLagging() throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.queryPort() + "/metrics"))
            .header("authorization", "Bearer " + token)
            .timeout(CATCH_UP_TIMEOUT)
            .build();
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      return LAG.matcher(response.body())
              .results()
              .mapToDouble(sample -> Double.parseDouble(sample.group(1)))
              .max()
              .orElseThrow(() ->
                  new IOException(
                      "/metrics has no store lag; its status is " + response.statusCode()))
          > LAG_MAX;
    }
  }

  @Override
  public void close() throws IOException {
    exporter.close();
  }
}
