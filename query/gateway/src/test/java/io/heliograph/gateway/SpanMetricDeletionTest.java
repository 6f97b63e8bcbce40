package io.heliograph.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Names that occur only in deleted spans are removed from the span metrics. */
class SpanMetricDeletionTest {

  private static final String OF_KIM =
      """
      {"filter": {"condition": {"attribute": "user", "comparison": "COMPARISON_EQUAL",
        "value": {"stringValue": "kim"}}}}
      """;

  @TempDir private Path directory;

  private GatewayFixture fixture;
  private String environment = "production";
  private int spans;

  @BeforeEach
  void open() {
    fixture = new GatewayFixture(directory);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /** Sends a client span that has just ended. */
  private void send(String service, String version, String name, String peer, String user) {
    spans++;
    Span span =
        Span.newBuilder()
            .setTraceId(ByteString.fromHex("%032x".formatted(spans)))
            .setSpanId(ByteString.fromHex("%016x".formatted(spans)))
            .setName(name)
            .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
            .setStartTimeUnixNano(fixture.clock.unixNanos() - 1_000)
            .setEndTimeUnixNano(fixture.clock.unixNanos())
            .addAttributes(Telemetry.text("url.full", "https://" + peer + "/users/" + spans))
            .addAttributes(Telemetry.text("user", user))
            .build();
    TracesData.Builder request = TracesData.newBuilder();
    ResourceSpans.Builder resource = request.addResourceSpansBuilder();
    resource
        .getResourceBuilder()
        .addAttributes(Telemetry.text("service.name", service))
        .addAttributes(Telemetry.text("deployment.environment", environment))
        .addAttributes(Telemetry.text("service.version", version));
    resource.addScopeSpansBuilder().addSpans(span);
    fixture.sendCounted(request.build());
  }

  private void closeSteps() {
    for (int step = 0; step < 6; step++) {
      fixture.clock.advance(Duration.ofSeconds(10));
      fixture.sendCounted(TracesData.getDefaultInstance());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void exclusive_names_are_deleted_and_shared_ones_stay(boolean areStepsClosed) throws Exception {
    send("shop", "1.0", "GET /users/kim", "kim.example", "kim");
    send("shop", "kim-build", "GET /health", "bank.example", "kim");
    send("kim-laptop", "1.0", "GET /health", "bank.example", "kim");
    send("shop", "1.0", "GET /health", "bank.example", "lee");
    environment = "kim-lab";
    send("shop", "1.0", "GET /health", "bank.example", "kim");
    if (areStepsClosed) {
      closeSteps();
      assertThat(series())
          .contains("GET /users/kim", "kim.example", "kim-build", "kim-laptop", "kim-lab");
    }

    FutureTask<HttpResponse<String>> deletion =
        new FutureTask<>(() -> fixture.post("/AdminService/DeleteSpans", OF_KIM));
    fixture.tick();
    Thread.startVirtualThread(deletion);
    while (!deletion.isDone()) {
      fixture.tick();
      Thread.onSpinWait();
    }
    closeSteps();

    assertThat(deletion.get().body()).contains("\"deletedCount\":\"4\"", "incidents");
    assertThat(series()).contains("GET /health", "bank.example", "1.0").doesNotContain("kim");
    for (String path :
        List.of(
            "/prometheus/api/v1/label/span_name/values",
            "/prometheus/api/v1/query_exemplars?query=traces_spanmetrics_latency_bucket",
            "/jaeger/api/services/shop/operations",
            "/jaeger/api/services",
            "/jaeger/api/dependencies?lookback=3600000&endTs=" + fixture.clock.millis())) {
      HttpResponse<String> response = fixture.send(fixture.at(path));
      assertThat(response.statusCode()).as(path).isEqualTo(200);
      assertThat(response.body()).as(path).doesNotContain("kim");
    }
  }

  private String series() throws Exception {
    String match = URLEncoder.encode("{__name__=~\"traces_.+_total\"}", UTF_8);
    return fixture
        .send(fixture.at("/prometheus/api/v1/series?start=0&match%5B%5D=" + match))
        .body();
  }
}
