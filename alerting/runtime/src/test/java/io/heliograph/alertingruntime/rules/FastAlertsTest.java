package io.heliograph.alertingruntime.rules;

import static io.heliograph.alertingruntime.rules.RuleFixture.above;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.CauseLookup;
import io.heliograph.alerting.notification.NoReceipts;
import io.heliograph.alerting.notification.Notifier;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.alerting.notification.TenantNotifier;
import io.heliograph.api.v1.AlertRule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The time from an event to its notification, on a virtual clock. */
class FastAlertsTest {

  private static final long SECOND = 1_000_000_000;
  private static final String SPANS = "{ } | count_over_time()";
  private static final String TRACES = "{ traceDuration >= 0s } | count_over_time()";
  private static final String LINES = "count_over_time({service_name=~\".+\"}[10s])";
  private static final String LINES_OF_A_MINUTE = "count_over_time({service_name=~\".+\"}[1m])";

  /** An analysis that never ends. */
  private static final class PendingCauses implements CauseLookup {
    @Override
    public Cause ofIncident(String id) {
      return new Cause(true, "");
    }

    @Override
    public Cause ofAlert(RuleAlerts alerts, Alert alert) {
      return new Cause(true, "");
    }
  }

  private RuleFixture server;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    server = new RuleFixture(directory);
  }

  @AfterEach
  void close() {
    server.close();
  }

  /** The event is at 100 s and is exported at 101 s. The clock then stops at 102 s. */
  @ParameterizedTest
  @CsvSource({"traceql," + SPANS, "traceql," + TRACES, "logql," + LINES})
  void ruleWithoutDelay_notifiesAtTheNextEvaluation(String language, String query)
      throws Exception {
    BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext(
        "/",
        exchange -> {
          requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
    NotifierConfig config = config("http://127.0.0.1:" + webhook.getAddress().getPort());
    UiLinks pages = new UiLinks(config.externalUrl(), "");
    try (Notifier common = Notifier.open(config);
        TenantNotifier notifier =
            new TenantNotifier(common, pages, new NoReceipts(), (_, alert) -> alert)) {
      notifier.explainWith(new PendingCauses());
      RuleFixture.Live rule =
          server.start(above(language, query, 0, 1).setEvaluationDelayNanos(0), notifier);

      assertThat(secondsUntilFiring(rule)).isEqualTo(2);
      assertThat(requests.poll(30, TimeUnit.SECONDS)).contains("\"status\":\"firing\"");
    } finally {
      webhook.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "traceql," + SPANS + ",,10",
    "logql," + LINES + ",,10",
    "logql," + LINES_OF_A_MINUTE + ",,2",
    "traceql," + SPANS + ",3,3",
    "logql," + LINES_OF_A_MINUTE + ",30,30"
  })
  void delay_isTheRulesOwn_orAsInEarlierReleases(
      String language, String query, Long delay, long expected) {
    AlertRule.Builder rule = above(language, query, 0, 1);
    Optional.ofNullable(delay).ifPresent(seconds -> rule.setEvaluationDelayNanos(seconds * SECOND));

    assertThat(secondsUntilFiring(server.start(rule))).isEqualTo(expected);
  }

  @Test
  void delay_isRejected_inPromql_andAboveTenMinutes() {
    AlertRule.Builder promql = above("promql", "up", 0, 1).setEvaluationDelayNanos(0);
    AlertRule.Builder late = above("traceql", SPANS, 0, 1).setEvaluationDelayNanos(601 * SECOND);

    assertThat(AlertMessages.rule("a", promql.build()).problem())
        .contains("not supported in promql");
    assertThat(AlertMessages.rule("a", late.build()).problem()).contains("at most 10 minutes");
  }

  private long secondsUntilFiring(RuleFixture.Live rule) {
    for (long now = 98; now < 200; now++) {
      server.at(now);
      if (!rule.evaluate().isEmpty()) {
        return now - 100;
      }
      if (now == 101) {
        server.span("shop", 99, 100);
        server.line("shop", 100);
      }
    }
    throw new AssertionError("the rule did not fire: " + rule.error());
  }

  private static NotifierConfig config(String webhook) {
    return new NotifierConfig(
        List.of(new Destination.Webhook(ReceiverAddress.of(webhook, UnaryOperator.identity()))),
        new TreeMap<>(),
        URI.create("http://localhost"),
        new DeliveryPolicy(Duration.ofSeconds(30), Duration.ZERO, System::nanoTime),
        Optional.empty());
  }
}
