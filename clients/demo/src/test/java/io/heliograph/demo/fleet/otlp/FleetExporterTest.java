package io.heliograph.demo.fleet.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.demo.fleet.FaultKind;
import io.heliograph.demo.fleet.Fleet;
import io.heliograph.demo.fleet.FleetShape;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.Node;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FleetExporterTest {
  private final HttpServer server;

  /** Concatenated requests parse as one request. */
  private final Map<String, ByteString> received = new ConcurrentHashMap<>();

  private final FleetSimulation simulation =
      FleetSimulation.startingAt(
          Fleet.of(FleetShape.of(1, 60)), Instant.parse("2020-01-01T00:00:00Z"));

  FleetExporterTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    respond("/ok", 200, "");
    respond("/busy", 503, "");
    respond("/partial", 200, "3 spans are too old");
    server.start();
  }

  private void respond(String path, int status, String body) {
    server.createContext(
        path,
        exchange -> {
          try (exchange) {
            received.merge(
                exchange.getRequestURI().getPath(),
                ByteString.readFrom(exchange.getRequestBody()),
                ByteString::concat);
            exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private int exportMinute(ExceptionSignal exceptions, String... paths) throws Exception {
    List<URI> endpoints =
        Stream.of(paths)
            .map(path -> URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path))
            .toList();
    try (FleetExporter exporter =
        new FleetExporter(simulation, exceptions, endpoints, Optional.empty())) {
      for (int i = 0; i < 12; i++) {
        exporter.exportNext(0.3);
      }
      return (int) exporter.spanCount();
    }
  }

  private List<Span> spans() throws IOException {
    return TracesData.parseFrom(received.get("/ok/v1/traces")).getResourceSpansList().stream()
        .flatMap(resource -> resource.getScopeSpans(0).getSpansList().stream())
        .toList();
  }

  @ParameterizedTest
  @EnumSource
  void each_failed_request_has_its_exception_in_one_signal(ExceptionSignal exceptions)
      throws Exception {
    simulation.begin(FaultKind.CORE);
    exportMinute(exceptions, "/ok");

    List<ByteString> failed =
        spans().stream()
            .filter(span -> !span.getStatus().getMessage().isEmpty())
            .map(Span::getSpanId)
            .toList();
    List<ByteString> inEvents =
        spans().stream().filter(span -> span.getEventsCount() > 0).map(Span::getSpanId).toList();
    List<ByteString> inLogs =
        LogsData.parseFrom(received.get("/ok/v1/logs")).getResourceLogsList().stream()
            .flatMap(resource -> resource.getScopeLogs(0).getLogRecordsList().stream())
            .filter(logRecord -> logRecord.getAttributesCount() > 0)
            .map(LogRecord::getSpanId)
            .toList();
    boolean usesEvents = exceptions == ExceptionSignal.SPAN_EVENTS;
    assertThat(usesEvents ? inEvents : inLogs)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(failed);
    assertThat(usesEvents ? inLogs : inEvents).isEmpty();
  }

  @Test
  void each_node_reports_once_per_minute_and_the_faulty_one_is_saturated() throws Exception {
    String node = simulation.begin(FaultKind.NODE).getFirst().cause();
    exportMinute(ExceptionSignal.SPAN_EVENTS, "/ok");

    assertThat(MetricsData.parseFrom(received.get("/ok/v1/metrics")).getResourceMetricsList())
        .filteredOn(
            one -> one.getScopeMetrics(0).getMetrics(0).getName().equals("k8s.node.cpu.usage"))
        .hasSize(30)
        .filteredOn(one ->
            one.getScopeMetrics(0).getMetrics(0).getGauge().getDataPoints(0).getAsDouble()
                > 0.9 * Node.CORES)
        .singleElement()
        .asString()
        .contains(node);
  }

  @Test
  void cluster_metrics_count_each_pod_once_per_minute() throws Exception {
    exportMinute(ExceptionSignal.SPAN_EVENTS, "/ok");

    List<Metric> metrics =
        MetricsData.parseFrom(received.get("/ok/v1/metrics")).getResourceMetricsList().stream()
            .flatMap(one -> one.getScopeMetrics(0).getMetricsList().stream())
            .toList();
    for (String name :
        List.of("k8s.container.ready", "k8s.deployment.desired", "k8s.replicaset.available")) {
      double sum =
          metrics.stream()
              .filter(one -> one.getName().equals(name))
              .mapToDouble(one -> one.getGauge().getDataPoints(0).getAsDouble())
              .sum();
      assertThat(sum).as(name).isEqualTo(simulation.pods().size());
    }
  }

  @Test
  void backpressure_fails_over_without_a_loss() throws Exception {
    int sent = exportMinute(ExceptionSignal.SPAN_EVENTS, "/busy", "/ok");

    assertThat(spans()).isNotEmpty().hasSize(sent);
  }

  @Test
  void a_partial_success_is_an_error() {
    assertThatThrownBy(() -> exportMinute(ExceptionSignal.SPAN_EVENTS, "/partial"))
        .hasMessageContaining("3 spans are too old");
  }
}
