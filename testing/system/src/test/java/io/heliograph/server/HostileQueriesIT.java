package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.hostile.HostileRequest;
import io.heliograph.testkit.hostile.HostileRequests;
import io.heliograph.testkit.otlp.OtlpTruth;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a hundred hostile queries and a hundred tails concurrently during ingestion. Each returns a
 * result or a limit error, and other clients are unaffected.
 */
@Timeout(600)
class HostileQueriesIT {

  private static final int QUERIES = 100;
  private static final int TAILS = 100;
  private static final int REQUEST_LENGTH_MAX = 1 << 20;

  /** Accepted endings of a response that fails after streaming has begun. */
  private static final int END_LENGTH = 4_096;

  @TempDir static Path directory;

  private static HeliographServer server;
  private static Exports exports;

  /** The data that is sent repeatedly. */
  private record Exports(
      ExportTraceServiceRequest traces,
      ExportLogsServiceRequest logs,
      ExportMetricsServiceRequest metrics) {}

  @BeforeAll
  static void start() {
    server = RunningServer.start(directory, Map.of("query.timeout", "1s", "query.max-wait", "5m"));
    OtlpTruth truth = new OtlpTruth(Seeds.random("HostileQueriesIT"), ServerIT.nowUnixNanos());
    try (ServerClient client = ServerClient.of(server)) {
      int sent = 0;
      do {
        exports = new Exports(truth.trace(), truth.logs(50), truth.metrics(sent));
        send(client);
      } while (++sent < 50);
    }
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** Fails if any data is rejected. */
  private static void send(ServerClient client) {
    assertThat(client.send(exports.traces()).getPartialSuccess().getRejectedSpans()).isZero();
    client.send(exports.logs());
    client.send(exports.metrics());
  }

  /** How a request ended. */
  private record Outcome(HostileRequest request, int status, String end) {

    /** A client that sends megabytes may see the connection close before it reads the response. */
    boolean isClear() {
      return status == 0
          ? request.body().length() > REQUEST_LENGTH_MAX
          : status != 500 && !end.contains("\"INTERNAL\"");
    }

    @Override
    public String toString() {
      return request.name() + ": " + status + " " + end;
    }
  }

  @Test
  void hostile_queries_are_served_or_rejected_and_ingest_continues() throws Exception {
    SplittableRandom random = Seeds.random("hostile queries");
    AtomicBoolean isOver = new AtomicBoolean();
    List<Outcome> outcomes = new ArrayList<>();
    HttpClient tails = HttpClient.newHttpClient();
    try (HttpClient http = HttpClient.newHttpClient();
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletableFuture<Integer> sent =
          CompletableFuture.supplyAsync(() -> ingest(isOver), threads);
      for (int i = 0; i < TAILS; i++) {
        var _ =
            tails.sendAsync(
                http(HostileRequests.tail(random)), HttpResponse.BodyHandlers.discarding());
      }
      List<HostileRequest> requests = new ArrayList<>(HostileRequests.some(random, QUERIES));
      Collections.shuffle(requests, new java.util.Random(random.nextLong()));
      List<CompletableFuture<Outcome>> pending =
          requests.stream()
              .map(request -> CompletableFuture.supplyAsync(() -> outcome(http, request), threads))
              .toList();
      for (CompletableFuture<Outcome> outcome : pending) {
        outcomes.add(outcome.join());
      }
      tails.shutdownNow();
      isOver.set(true);
      assertThat(sent.join()).isPositive();
    }

    assertThat(outcomes).filteredOn(outcome -> !outcome.isClear()).isEmpty();
    assertThat(statuses(outcomes)).containsKey(200);
    try (ServerClient client = ServerClient.of(server)) {
      assertThat(
              client
                  .traces()
                  .listServices(ListServicesRequest.getDefaultInstance())
                  .getServicesList())
          .isNotEmpty();
      assertThat(client.get("/readyz").statusCode()).isEqualTo(200);
      // A query releases its slot after completing its response.
      await()
          .pollDelay(Duration.ZERO)
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() ->
              assertThat(client.get("/metrics").body())
                  .contains("heliograph_queries{state=\"waiting\"} 0")
                  .contains("heliograph_queries{state=\"running\"} 0"));
    }
  }

  private static Map<Integer, Integer> statuses(List<Outcome> outcomes) {
    Map<Integer, Integer> counts = new TreeMap<>();
    outcomes.forEach(outcome -> counts.merge(outcome.status(), 1, Integer::sum));
    return counts;
  }

  /** Sends until the queries are over; returns how often. */
  private static int ingest(AtomicBoolean isOver) {
    int count = 0;
    try (ServerClient client = ServerClient.of(server, "sender")) {
      while (!isOver.get()) {
        send(client);
        count++;
      }
    }
    return count;
  }

  private static Outcome outcome(HttpClient http, HostileRequest request) {
    try {
      HttpResponse<InputStream> response =
          http.send(http(request), HttpResponse.BodyHandlers.ofInputStream());
      return new Outcome(request, response.statusCode(), end(response.body()));
    } catch (IOException e) {
      return new Outcome(request, 0, e.toString());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** APIs with no other way to signal an incomplete response truncate it. */
  private static String end(InputStream body) {
    byte[] part = new byte[END_LENGTH];
    String end = "";
    try (body) {
      for (int length = body.read(part); length >= 0; length = body.read(part)) {
        end += new String(part, 0, length, UTF_8);
        end = end.substring(Math.max(0, end.length() - END_LENGTH));
      }
      return end;
    } catch (IOException e) {
      return "cut off";
    }
  }

  private static HttpRequest http(HostileRequest hostile) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.queryPort() + hostile.path()))
            .version(HttpClient.Version.HTTP_1_1);
    if (!hostile.contentType().isEmpty()) {
      request
          .header("content-type", hostile.contentType())
          .POST(HttpRequest.BodyPublishers.ofString(hostile.body()));
    }
    return request.build();
  }
}
