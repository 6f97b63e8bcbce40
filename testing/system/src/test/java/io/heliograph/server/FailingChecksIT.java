package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.heliograph.api.v1.ServerProblem;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.config.Settings;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.otlp.OtlpTruth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A check of states that runs out of memory shows in the metrics, the status and an alert. */
@Timeout(300)
class FailingChecksIT {

  /** Lets the check's interval pass at once, and otherwise follows the real time. */
  private static final class SkippingClock implements ServerClock {

    private final AtomicLong skippedNanos = new AtomicLong();

    @Override
    public Instant instant() {
      return Instant.now().plusNanos(skippedNanos.get());
    }

    @Override
    public long nanoTime() {
      return System.nanoTime() + skippedNanos.get();
    }

    @Override
    public boolean awaitNextRound(CountDownLatch closing, Duration interval) {
      if (!Thread.currentThread().getName().equals("state-watch")) {
        return ServerClock.super.awaitNextRound(closing, interval);
      }
      skippedNanos.addAndGet(interval.toNanos());
      return ServerClock.super.awaitNextRound(closing, Duration.ofMillis(500));
    }
  }

  private final CompletableFuture<String> notification = new CompletableFuture<>();
  private HttpServer webhook;

  @BeforeEach
  void listen() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
          if (body.contains("HeliographCheckFailing")) {
            notification.complete(body);
          }
        });
    webhook.start();
  }

  @AfterEach
  void stop() {
    webhook.stop(0);
  }

  @Test
  void checkWithoutMemory_isReported(@TempDir Path directory) throws Exception {
    Settings settings =
        RunningServer.settings(
            directory,
            Map.of(
                "query.max-memory",
                "1KiB",
                "alerts.webhooks",
                "http://127.0.0.1:" + webhook.getAddress().getPort() + "/"));
    SkippingClock clock = new SkippingClock();
    try (HeliographServer server =
            HeliographServer.start(
                settings, UnaryOperator.identity(), clock, UnaryOperator.identity());
        ServerClient client = ServerClient.of(server, "shop")) {
      var _ =
          client.send(
              new OtlpTruth(Seeds.random("FailingChecksIT"), UnixNanos.of(clock.instant()))
                  .trace());

      assertThat(notification.get()).containsPattern("\"severity\": ?\"warning\"");
      assertThat(client.status().getProblemsList())
          .map(ServerProblem::getMessage)
          .anyMatch(message ->
              message.startsWith("the check of states fails for a tenant (not enough memory)"));
      assertThat(client.get("/metrics").body())
          .contains(
              "heliograph_checks_failing{check=\"states\",tenant=\"shop\"} 1",
              "heliograph_checks_failing{check=\"detection\",tenant=\"shop\"} 0")
          .containsPattern("heliograph_checks_failures_total\\{check=\"states\".*} [1-9]");
    }
  }
}
