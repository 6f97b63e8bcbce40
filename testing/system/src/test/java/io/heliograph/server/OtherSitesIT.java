package io.heliograph.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.linecorp.armeria.common.util.SystemInfo;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Origin and Host checks of a server on loopback without authentication. */
@Timeout(120)
class OtherSitesIT {

  private static final String LABELS = "GET /prometheus/api/v1/labels";
  private static final String QUERY = "POST /prometheus/api/v1/query?query=1";
  private static final String TAIL = "GET /loki/loki/api/v1/tail?query=%7Ba%3D%22b%22%7D";
  private static final String UPGRADE =
      "upgrade: websocket; connection: upgrade; sec-websocket-version: 13;"
          + " sec-websocket-key: AAAAAAAAAAAAAAAAAAAAAA==; ";
  private static final String JSON = "content-type: application/json; ";

  private static HeliographServer server;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server =
        RunningServer.start(
            directory,
            Map.of(
                "external-url", "http://tools.example:80/helio/",
                "query.allowed-hosts", "Alias.example:4319,*.corp.example",
                "otlp.allowed-origins", "http://shop.example"));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** The JDK's client cannot set Host. Returns the head and body of the response. */
  private static String send(int port, String request, String host, String headers)
      throws IOException {
    String body = headers.contains(JSON.strip()) ? "{}" : "";
    StringBuilder text = new StringBuilder(request + " HTTP/1.1\r\nhost: " + host + "\r\n");
    Splitter.on(';')
        .trimResults()
        .omitEmptyStrings()
        .split(headers)
        .forEach(header -> text.append(header).append("\r\n"));
    text.append("content-length: " + body.length() + "\r\n\r\n" + body);
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(text.toString().getBytes(UTF_8));
      // One character per byte, because content-length counts bytes.
      var reader = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      return read(reader);
    }
  }

  /** A chunked body is not read. */
  private static String read(BufferedReader reader) throws IOException {
    List<String> head = reader.lines().takeWhile(line -> !line.isEmpty()).toList();
    StringBuilder response = new StringBuilder(String.join("\n", head));
    for (String line : head) {
      if (line.startsWith("content-length: ")) {
        for (int left = Integer.parseInt(line.replaceAll("\\D", "")); left > 0; left--) {
          response.append((char) reader.read());
        }
      }
    }
    return response.toString();
  }

  private static String query(String request, String host, String headers) throws IOException {
    return send(server.queryPort(), request, host, headers);
  }

  @ParameterizedTest
  @CsvSource({
    "POST /loki/loki/api/v1/delete?query=%7Ba%3D%22b%22%7D&start=1700000000",
    "POST /helio/loki/loki/api/v1/delete?query=%7Ba%3D%22b%22%7D&start=1700000000",
    "POST /zipkin/api/v2/spans",
    "POST /ingest?name=a&format=pprof",
    "POST /loki/loki/api/v1/push",
    "POST /prometheus/-/reload",
    "POST /v1/logs",
    "POST /api/heliograph/v1/AdminService/Flush",
    "GET /metrics",
    LABELS
  })
  void page_of_another_origin_is_rejected(String request) throws IOException {
    for (String headers :
        new String[] {
          "origin: http://other.example",
          "origin: null",
          "origin: http://localhost:3000",
          "origin: http://other.example; authorization: Bearer unchecked",
          "sec-fetch-site: cross-site; sec-fetch-mode: no-cors",
          "sec-fetch-site: same-site; origin: http://localhost:3000"
        }) {
      assertThat(query(request, "localhost:4319", headers))
          .as(headers)
          .startsWith("HTTP/1.1 403")
          .contains("origin: ");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // Scripts, the UI, Grafana's data source proxy, and the Vite dev server.
        "200 | " + QUERY + " | localhost:1 | accept: */*",
        "200 | " + QUERY + " | localhost:1 | origin: http://localhost:1",
        "200 | " + QUERY + " | host.docker.internal:1 | sec-fetch-site: same-origin",
        "200 | "
            + QUERY
            + " | 127.0.0.1:1 | sec-fetch-site: same-origin; origin: http://localhost:5173",
        // Proxies that replace Host.
        "200 | " + QUERY + " | 127.0.0.1:1 | origin: http://tools.example",
        "200 | "
            + QUERY
            + " | 127.0.0.1:1 | origin: http://a.example:8; x-forwarded-host: a.example:8",
        "403 | " + QUERY + " | 127.0.0.1:1 | origin: http://tools.example:8",
        // A link may be followed, a form may not be posted.
        "200 | " + LABELS + " | localhost | sec-fetch-site: cross-site; sec-fetch-mode: navigate",
        "403 | " + QUERY + " | localhost | sec-fetch-site: cross-site; sec-fetch-mode: navigate",
        // An allowed origin sends telemetry and nothing else.
        "200 | POST /v1/logs | localhost | " + JSON + "origin: http://shop.example",
        "403 | " + QUERY + " | localhost | origin: http://shop.example",
        "101 | " + TAIL + " | localhost:1 | " + UPGRADE,
        "101 | " + TAIL + " | 127.0.0.1:1 | " + UPGRADE + "origin: http://tools.example",
        "403 | " + TAIL + " | localhost:1 | " + UPGRADE + "origin: http://other.example",
        "403 | " + TAIL + " | other.example | " + UPGRADE + "origin: http://other.example",
        // Probes and exporters may use any name.
        "200 | GET /livez | other.example | sec-fetch-site: cross-site",
        "200 | GET /prometheus/-/healthy | other.example | accept: */*",
        "200 | POST /v1/logs | other.example | " + JSON,
        "403 | POST /v1/logs | other.example | " + JSON + "origin: http://other.example"
      })
  void query_port_decides_by_origin(int status, String request, String host, String headers)
      throws IOException {
    assertThat(query(request, host, headers)).startsWith("HTTP/1.1 " + status);
  }

  @Test
  void known_names_are_accepted() throws IOException {
    String names = "LOCALHOST. app.localhost [::1]:1 192.0.2.1:1 tools.example alias.example:1";
    for (String host :
        Splitter.on(' ').split(names + " a.b.corp.example " + SystemInfo.hostname())) {
      assertThat(query(LABELS, host, "")).as(host).startsWith("HTTP/1.1 200");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "other.example:4319, " + LABELS,
    "localhost.other.example, GET /metrics",
    "127.0.0.1.other.example, GET /",
    "notcorp.example, GET /helio/api/heliograph/v1/status",
    "other.example, " + QUERY
  })
  void unknown_name_is_rejected_with_the_setting(String host, String request) throws IOException {
    assertThat(query(request, host, "x-forwarded-host: localhost; content-type: application/grpc"))
        .startsWith("HTTP/1.1 403")
        .contains("host: " + host, "query.allowed-hosts");
  }

  /** A container listens on all addresses, even if its ports are published only on loopback. */
  @Test
  void ports_on_all_addresses_accept_private_names_but_no_rebound_one(@TempDir Path directory)
      throws IOException {
    Map<String, String> addresses =
        Map.of("query-address", "0.0.0.0:0", "otlp-http-address", "0.0.0.0:0");
    String page = "origin: http://other.example; ";
    try (HeliographServer open = RunningServer.start(directory, addresses)) {
      int port = open.queryPort();
      assertThat(
              List.of(
                  send(port, LABELS, "other.example", ""),
                  send(port, "POST /loki/loki/api/v1/delete", "other.example", page),
                  send(port, TAIL, "other.example", UPGRADE + page),
                  send(open.otlpHttpPort(), "POST /v1/logs", "other.example", JSON + page)))
          .allSatisfy(response ->
              assertThat(response).startsWith("HTTP/1.1 403").contains("host: other.example"));
      assertThat(
              List.of(
                  send(port, LABELS, "heliograph:4319", ""),
                  send(port, LABELS, "heliograph.watch.svc.cluster.local:4319", ""),
                  send(port, LABELS, "192.0.2.1:4319", ""),
                  send(port, "GET /livez", "other.example", ""),
                  send(open.otlpHttpPort(), "POST /v1/logs", "other.example", JSON)))
          .allSatisfy(response -> assertThat(response).startsWith("HTTP/1.1 200"));
    }
    assertThat(query(LABELS, "heliograph:4319", "")).startsWith("HTTP/1.1 403");
  }

  @Test
  void apiDocumentation_includesThePathOfTheExternalUrl() throws IOException {
    assertThat(query("GET /helio/api/heliograph/v1/openapi.json", "tools.example", ""))
        .contains("\"servers\":[{\"url\":\"/helio\"}]");
    assertThat(query("GET /helio/api/heliograph/v1/reference", "tools.example", ""))
        .contains("POST /helio/api/heliograph/v1/TraceService/GetTrace");
  }

  @ParameterizedTest
  @CsvSource({"localhost, origin", "other.example, host"})
  void grpc_web_of_another_site_is_rejected(String host, String problem) throws IOException {
    String headers = "content-type: application/grpc-web+proto; origin: http://other.example";

    assertThat(query("POST /heliograph.v1.AdminService/Flush", host, headers))
        .contains("grpc-status: 7", "grpc-message: " + problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "200 | POST | other.example | " + JSON,
        "200 | OPTIONS | a.example | origin: http://shop.example; access-control-request-method: POST",
        "200 | POST | a.example | "
            + JSON
            + "origin: http://shop.example; sec-fetch-site: cross-site",
        // An application that proxies /v1/logs under its own origin.
        "200 | POST | a.example | "
            + JSON
            + "origin: https://a.example; sec-fetch-site: same-origin",
        "403 | POST | localhost | " + JSON + "origin: http://other.example",
        "403 | POST | other.example | " + JSON + "origin: http://other.example"
      })
  void otlp_http_port_decides_by_origin(int status, String method, String host, String headers)
      throws IOException {
    assertThat(send(server.otlpHttpPort(), method + " /v1/logs", host, headers))
        .startsWith("HTTP/1.1 " + status);
  }

  @Test
  void grpc_clients_use_any_name_but_no_other_origin() {
    ManagedChannel otlp = channel(server.otlpGrpcPort());
    ManagedChannel query = channel(server.queryPort());
    try {
      var _ = HealthGrpc.newBlockingStub(query).check(HealthCheckRequest.getDefaultInstance());
      export(otlp, Map.of());
      export(otlp, Map.of("origin", "http://shop.example"));
      assertThatThrownBy(() -> export(otlp, Map.of("origin", "http://other.example")))
          .hasMessageContainingAll("PERMISSION_DENIED", "otlp.allowed-origins");
    } finally {
      otlp.shutdownNow();
      query.shutdownNow();
    }
  }

  private static ManagedChannel channel(int port) {
    return ManagedChannelBuilder.forAddress("127.0.0.1", port)
        .usePlaintext()
        .overrideAuthority("other.example")
        .build();
  }

  private static void export(ManagedChannel channel, Map<String, String> headers) {
    var _ =
        LogsServiceGrpc.newBlockingStub(GatedServer.with(channel, headers))
            .export(ExportLogsServiceRequest.getDefaultInstance());
  }
}
