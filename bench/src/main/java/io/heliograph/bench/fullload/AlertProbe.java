package io.heliograph.bench.fullload;

import com.sun.net.httpserver.HttpServer;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Measures the time from the first failed span to the webhook call of its alert. Thread-safe. */
final class AlertProbe implements AutoCloseable {

  private static final String ALERT = "ProbeErrors";
  private static final String RULES =
      """
      groups:
        - name: probe
          interval: 10s
          rules:
            - alert: %s
              expr: rate(traces_spanmetrics_calls_total{span_name="probe", status_code="STATUS_CODE_ERROR"}[1m]) > 0
      """
          .formatted(ALERT);

  private static final int SPANS_MAX = 180;

  private final CountDownLatch notified = new CountDownLatch(1);
  private final Path rules;
  private final HttpServer webhook;

  /**
   * @param directory receives the rule file
   */
  AlertProbe(Path directory) throws IOException {
    rules = Files.writeString(directory.resolve("rules.yaml"), RULES);
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                .contains(ALERT)) {
              notified.countDown();
            }
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, -1);
          }
        });
    webhook.start();
  }

  /** The server's options for the rule and the webhook. */
  List<String> settings() {
    return List.of(
        "--set=rules.files=" + rules,
        "--set=alerts.webhooks=http://127.0.0.1:" + webhook.getAddress().getPort());
  }

  /** After a delay, sends a failed span every second. Returns NaN if no alert arrives. */
  double seconds(ServerUnderTest server, Duration delay) throws IOException, InterruptedException {
    Thread.sleep(delay);
    long startNanos = System.nanoTime();
    try (OtlpTarget target = server.httpTarget()) {
      for (int span = 1; span <= SPANS_MAX; span++) {
        var _ = target.send(Signal.TRACES, new Probe(span).failedSpan(), 0);
        if (notified.await(1, TimeUnit.SECONDS)) {
          return (System.nanoTime() - startNanos) / 1e9;
        }
      }
    }
    return Double.NaN;
  }

  @Override
  public void close() {
    webhook.stop(0);
  }
}
