package io.heliograph.demo;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;

/**
 * The service level objectives of the trading system. Without the fault, no posting fails, and the
 * orders spend about half of their error budgets.
 */
final class DemoSlos {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int ALREADY_EXISTS = 412;

  private static final Map<String, String> DOCUMENTS =
      Map.of(
          "ledger-availability",
          """
          {"title": "Ledger postings succeed", "service": "ledger", "requests": {},
           "description": "The fault scenario burns this error budget.", "targetPercent": 99.9}
          """,
          "order-latency",
          """
          {"title": "New orders are acknowledged within 16 ms", "service": "fix-gateway",
           "requests": {"operation": "NewOrderSingle", "latencyThresholdNanos": "16000000"},
           "targetPercent": 95, "window": {"duration": "7d"}}
          """,
          "order-availability",
          """
          {"title": "Orders are processed", "service": "order-router", "requests": {},
           "targetPercent": 98, "window": {"duration": "1w", "calendar": true}}
          """);

  private DemoSlos() {}

  /**
   * Creates the SLOs that a server does not have yet.
   *
   * @param server the URL of its query port
   */
  static void create(URI server) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
      for (Map.Entry<String, String> slo : DOCUMENTS.entrySet()) {
        HttpRequest request =
            HttpRequest.newBuilder(
                    server.resolve("/api/heliograph/v1/documents/slo/" + slo.getKey()))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .header("If-None-Match", "*")
                .PUT(BodyPublishers.ofString(slo.getValue()))
                .build();
        HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2 && response.statusCode() != ALREADY_EXISTS) {
          throw new IOException("HTTP " + response.statusCode() + ": " + response.body().strip());
        }
      }
    }
  }
}
