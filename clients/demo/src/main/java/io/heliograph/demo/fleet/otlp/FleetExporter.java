package io.heliograph.demo.fleet.otlp;

import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.FleetSpan;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs a simulation and exports it over OTLP/HTTP: the past as fast as possible, then in real time.
 * Confined to one thread.
 */
public final class FleetExporter implements AutoCloseable {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final int ROUNDS_MAX = 60;
  private static final Set<Integer> RETRYABLE = Set.of(429, 502, 503, 504);

  /** A response with an empty {@code partial_success} has two bytes. */
  private static final int SUCCESS_BYTES_MAX = 2;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final FleetSimulation simulation;
  private final FleetEncoder encoder;
  private final Deque<URI> endpoints;
  private final Optional<String> token;
  private long spanCount;
  private long recordCount;

  /** Exports go to the first endpoint, and fail over to the next. */
  public FleetExporter(
      FleetSimulation simulation,
      ExceptionSignal exceptions,
      List<URI> endpoints,
      Optional<String> token) {
    this.simulation = simulation;
    this.encoder = new FleetEncoder(simulation, exceptions);
    this.endpoints = new ArrayDeque<>(endpoints);
    this.token = token;
  }

  /** The time until the next interval ends; negative during a backfill. */
  public Duration untilNext() {
    return Duration.between(
        Instant.now(),
        Instant.EPOCH.plusNanos(simulation.nowUnixNanos()).plus(FleetSimulation.INTERVAL));
  }

  /**
   * Waits for the end of the next interval, and then simulates and exports it.
   *
   * @param load see {@link FleetSimulation#advance(double)}
   * @throws IOException if data was rejected, or no endpoint accepted it in 60 attempts
   */
  public void exportNext(double load) throws IOException, InterruptedException {
    Thread.sleep(untilNext());
    exportNow(load);
  }

  /** Like {@link #exportNext} without the wait, for a server whose clock is ahead. */
  public void exportNow(double load) throws IOException, InterruptedException {
    List<FleetSpan> spans = simulation.advance(load);
    export("traces", encoder.traces(spans));
    export("logs", encoder.logs(spans));
    export("metrics", encoder.metrics());
    for (byte[] request : encoder.clusterMetrics()) {
      export("metrics", request);
    }
    spanCount += spans.size();
    recordCount += spans.stream().filter(FleetEncoder::isLogged).count();
  }

  /** The number of spans that were accepted. */
  public long spanCount() {
    return spanCount;
  }

  /** The number of log records that were accepted. */
  public long recordCount() {
    return recordCount;
  }

  /** Sends a request of "traces", "logs" or "metrics" with retries. The counts exclude it. */
  public void export(String signal, byte[] body) throws IOException, InterruptedException {
    if (body.length == 0) {
      return;
    }
    for (int attempt = 1; ; attempt++) {
      URI url =
          URI.create(endpoints.getFirst().toString().replaceFirst("/+$", "") + "/v1/" + signal);
      Optional<String> failure = send(url, body);
      if (failure.isEmpty()) {
        return;
      }
      if (attempt == ROUNDS_MAX * endpoints.size()) {
        throw new IOException(
            "%s: %d attempts failed, the last with %s (expected: an OTLP/HTTP receiver)"
                .formatted(url, attempt, failure.get()));
      }
      endpoints.addLast(endpoints.removeFirst());
      if (attempt % endpoints.size() == 0) {
        Thread.sleep(RETRY_DELAY);
      }
    }
  }

  /** Returns the reason for a retryable failure, and throws for a permanent one. */
  private Optional<String> send(URI url, byte[] body) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .timeout(RESPONSE_TIMEOUT)
            .header("content-type", "application/x-protobuf")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    token.ifPresent(secret -> request.header("authorization", "Bearer " + secret));
    HttpResponse<String> response;
    try {
      response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
    if (RETRYABLE.contains(response.statusCode())) {
      return Optional.of("status " + response.statusCode());
    }
    if (response.statusCode() != 200 || response.body().length() > SUCCESS_BYTES_MAX) {
      throw new IOException(
          "%s rejected data, with status %d: %s"
              .formatted(url, response.statusCode(), response.body().replaceAll("[^ -~]", "")));
    }
    return Optional.empty();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
