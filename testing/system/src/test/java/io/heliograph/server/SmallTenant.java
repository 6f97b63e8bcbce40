package io.heliograph.server;

import static io.heliograph.server.GatedServer.API;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.otlp.OtlpValues;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * A tenant with little data, which works while others load the server. In each round it sends a
 * span, a log record and a point that fires an alert. It then queries until it has found the first
 * two, and the alert is notified and has an incident. The rounds run on a thread of their own.
 */
final class SmallTenant implements AutoCloseable {

  private static final String NAME = "small";

  /** For one step. Indexing may lag while the CPU is short, but must not stop. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Closeables open = new Closeables();
  private final ProbeAlerts alerts = open.add(new ProbeAlerts());
  private final RawClient raw;
  private final ServerClient client;
  private final FutureTask<Duration> rounds = new FutureTask<>(this::runRounds);
  private volatile boolean isStopping;

  SmallTenant(ServerProcess server) throws IOException, InterruptedException {
    raw = open.add(new RawClient(server));
    client = open.add(server.client(NAME));
    save(client, "alert-receiver", "{'type': 'TYPE_WEBHOOK', 'url': '%s'}".formatted(alerts.url()));
    saveRule(client, ProbeAlerts.EXPRESSION, Duration.ofSeconds(1));
    Thread.ofVirtual().start(rounds);
  }

  static void saveRule(ServerClient client, String expression, Duration interval)
      throws IOException, InterruptedException {
    String rule =
        "{'title': 'Probe', 'expression': '%s', 'intervalNanos': %d}"
            .formatted(expression, interval.toNanos());
    save(client, "alert-rule", rule);
  }

  static void save(ServerClient client, String kind, String json)
      throws IOException, InterruptedException {
    String request =
        "{\"key\": {\"kind\": \"%s\", \"name\": \"probe\"}, \"json\": \"%s\"}"
            .formatted(kind, json.replace("'", "\\\""));
    var _ = GatedServer.json(client.postQuery(API + "DocumentService/PutDocument", request));
  }

  /** Runs one more round, and returns the duration of the longest. Throws what a round threw. */
  Duration finish() throws InterruptedException, ExecutionException {
    isStopping = true;
    return rounds.get();
  }

  private Duration runRounds() {
    Duration longest = Duration.ZERO;
    boolean isLast = false;
    for (int round = 1; !isLast; round++) {
      isLast = isStopping;
      Instant start = Instant.now();
      runRound(round);
      Duration duration = start.until(Instant.now());
      longest = duration.compareTo(longest) > 0 ? duration : longest;
    }
    return longest;
  }

  private void runRound(int round) {
    String word = "round" + round;
    var span = Transfers.span(round, 1, word, 3_600);
    send(() -> Transfers.send(client, span));
    send(() -> Transfers.send(client, Transfers.record(word, 3_600)));
    send(() -> client.send(ProbeAlerts.trigger(round, Instant.now())));
    awaitThat("its span", () -> query("traces/" + OtlpValues.hex(span.getTraceId()), word));
    awaitThat("its log record", () -> query("logs?query=" + word, word));
    awaitThat("its alert's notification", () -> alerts.isNotified(round));
    awaitThat("its alert's incident", () -> query("incidents?limit=1000", "\"" + round + '"'));
  }

  private void send(Runnable export) {
    awaitThat(
        "an acknowledgement",
        () -> {
          try {
            export.run();
            return true;
          } catch (StatusRuntimeException e) {
            assertThat(e.getStatus().getCode()).as("%s", e).isEqualTo(Status.Code.UNAVAILABLE);
            return false;
          }
        });
  }

  /** Whether a response has a text. A query must get a response by its second attempt. */
  private boolean query(String path, String text) throws IOException, InterruptedException {
    HttpResponse<String> response = get(path);
    if (response.statusCode() == 429) {
      response = get(path);
    }
    assertThat(response.statusCode())
        .as("the small tenant's %s: %s", path, response.body())
        .isIn(200, 404);
    return response.statusCode() == 200 && response.body().contains(text);
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    Map<String, String> headers = Map.of("x-scope-orgid", NAME);
    return raw.http.send(
        GatedServer.request(raw.server.queryPort(), "GET", API + path, "", headers),
        HttpResponse.BodyHandlers.ofString());
  }

  private void awaitThat(String subject, Callable<Boolean> condition) {
    await("the small tenant gets " + subject)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(500))
        .atMost(TIMEOUT)
        .until(() -> {
          raw.requireAlive();
          return condition.call();
        });
  }

  @Override
  public void close() {
    var _ = rounds.cancel(true);
    open.close();
  }
}
