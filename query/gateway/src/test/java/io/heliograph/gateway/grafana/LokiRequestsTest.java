package io.heliograph.gateway.grafana;

import io.heliograph.gateway.GatewayFixture;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Grafana's Loki requests, on lines with durations in several units, one of them invalid. */
class LokiRequestsTest {

  private static final long SECOND = 1_000_000_000;
  private static final List<String> DURATIONS =
      List.of("100ms", "200ms", "400ms", "812µs", "1.5s", "oops");

  @TempDir static Path directory;

  private static GatewayFixture gateway;

  @BeforeAll
  static void send() {
    gateway = new GatewayFixture(directory);
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < DURATIONS.size(); i++) {
      boolean isError = i == 2 || i == 3 || i == 5;
      records.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(Telemetry.START_UNIX_NANOS + 15L * i * SECOND)
              .setSeverityText(isError ? "ERROR" : "INFO")
              .setBody(AnyValue.newBuilder().setStringValue(line(i, isError)))
              .addAttributes(Telemetry.text("thread.name", "worker-" + i))
              .build());
    }
    gateway.send(Signal.LOGS, GatewayFixture.TENANT, Telemetry.logs("api", records));
    gateway.tick();
  }

  private static String line(int id, boolean isError) {
    return "level=%s duration=%s msg=%s id=%d"
        .formatted(isError ? "error" : "info", DURATIONS.get(id), isError ? "boom" : "ok", id);
  }

  @AfterAll
  static void close() {
    gateway.close();
  }

  @TestFactory
  Stream<DynamicTest> requests_fromGrafana_getTheResponsesThatItExpects() throws IOException {
    Map<String, String> places =
        Map.of(
            "START_NS", "" + (Telemetry.START_UNIX_NANOS - 60 * SECOND),
            "END_NS", "" + (Telemetry.START_UNIX_NANOS + 300 * SECOND));
    return CapturedRequest.of("loki").stream()
        .map(request ->
            DynamicTest.dynamicTest(
                request.name(),
                () -> request.check(gateway, "/loki", places, DecodedLokiResponse::read)));
  }
}
