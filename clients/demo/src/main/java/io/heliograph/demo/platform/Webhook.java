package io.heliograph.demo.platform;

import io.heliograph.demo.simulation.Latency;
import io.heliograph.demo.telemetry.Semconv;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;

/**
 * A customer's HTTP endpoint, which is slow and sometimes times out.
 *
 * <p>Confined to the simulation's threads.
 */
public final class Webhook {
  private static final Latency RESPONSE = Latency.ofMillis(9).withSigma(0.6).withStalls(0.01, 20);
  private static final long ACCEPTED = 202;
  private static final double TIMEOUT_CHANCE = 0.025;
  private static final Latency TIMEOUT = Latency.ofMillis(1_500).withSigma(0.01).withStalls(0, 1);

  private final Service client;
  private final String host;

  public Webhook(Service client, String host) {
    this.client = client;
    this.host = host;
  }

  /**
   * Posts to a path.
   *
   * @throws DeadlineException if the request times out
   */
  public void post(String path) {
    client
        .operation("POST")
        .kind(SpanKind.CLIENT)
        .with(Semconv.HTTP_REQUEST_METHOD, "POST")
        .with(Semconv.URL_FULL, "https://" + host + path)
        .with(Semconv.SERVER_ADDRESS, host)
        .with(Semconv.SERVER_PORT, 443L)
        .run(this::respond);
  }

  private void respond() {
    long startUnixNanos = client.simulation().clock().now();
    boolean timesOut = client.chance(TIMEOUT_CHANCE);
    client.work(timesOut ? TIMEOUT : RESPONSE);
    AttributesBuilder request =
        Attributes.builder()
            .put(Semconv.HTTP_REQUEST_METHOD, "POST")
            .put(Semconv.SERVER_ADDRESS, host);
    if (timesOut) {
      DeadlineException failure = new DeadlineException("no response from https://" + host);
      measure(startUnixNanos, request.put(Semconv.ERROR_TYPE, failure.errorType()));
      throw failure;
    }
    measure(startUnixNanos, request.put(Semconv.HTTP_RESPONSE_STATUS_CODE, ACCEPTED));
    Span.current().setAttribute(Semconv.HTTP_RESPONSE_STATUS_CODE, ACCEPTED);
  }

  private void measure(long startUnixNanos, AttributesBuilder request) {
    client
        .instruments()
        .httpClientDuration
        .record(client.secondsSince(startUnixNanos), request.build());
  }
}
