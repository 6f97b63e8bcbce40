package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests documents and secrets through the client API. */
@Timeout(300)
class DocumentsIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String DOCUMENT = "/documents/dashboard/orders";

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir Path directory;

  private HttpResponse<String> send(
      int port, String method, String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/heliograph/v1" + path))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    return http.send(
        headers.length == 0 ? request.build() : request.headers(headers).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void acknowledgedDocument_survivesAKill() throws Exception {
    QuickJava java = QuickJava.open(directory.resolve("java"));
    try (ServerProcess process = new ServerProcess(java, directory.resolve("data"), directory)) {
      process.start();
      process.awaitReady();
      int port = process.queryPort();
      assertThat(send(port, "PUT", DOCUMENT, "{\"a\": 1}", "If-None-Match", "*").statusCode())
          .isEqualTo(201);
      assertThat(send(port, "PUT", DOCUMENT, "{\"a\": 2}", "If-Match", "\"1\"").statusCode())
          .isEqualTo(200);
      process.kill();

      process.start();
      process.awaitReady();
      HttpResponse<String> found =
          send(port, "GET", DOCUMENT, "", "x-heliograph-consistency", "strong");
      assertThat(found.body()).isEqualTo("{\"a\": 2}");
      assertThat(found.headers().firstValue("etag")).hasValue("\"2\"");
    }
  }

  @Test
  void dashboardFiles_becomeDocuments_andNewVersionsWhenTheyChange() throws Exception {
    Path files = Files.createDirectory(directory.resolve("dashboards"));
    Files.writeString(files.resolve("orders.json"), "{\"title\": \"Orders\"}");
    Files.writeString(files.resolve("broken.json"), "{\"title\": ");
    Map<String, String> settings = Map.of("dashboards.files", files + "/*.json");
    Path data = directory.resolve("data");
    try (HeliographServer server = RunningServer.start(data, settings)) {
      int port = server.queryPort();
      await()
          .atMost(TIMEOUT)
          .until(() -> send(port, "GET", DOCUMENT, "").body().equals("{\"title\": \"Orders\"}"));
      assertThat(send(port, "GET", "/documents", "").body())
          .contains("\"principal\":\"file:" + files)
          .contains("\"total\":1");
      assertThat(send(port, "PUT", DOCUMENT, "{}", "If-Match", "\"1\"").statusCode())
          .isEqualTo(200);
    }
    try (HeliographServer server = RunningServer.start(data, settings)) {
      int port = server.queryPort();
      Files.writeString(files.resolve("broken.json"), "{\"title\": \"Whole\"}");
      await()
          .atMost(TIMEOUT)
          .until(() -> send(port, "GET", "/documents/dashboard/broken", "").statusCode() == 200);
      assertThat(send(port, "GET", DOCUMENT, "").body()).isEqualTo("{}");
      Files.writeString(files.resolve("orders.json"), "{\"title\": \"New orders\"}");
      await()
          .atMost(TIMEOUT)
          .until(() -> send(port, "GET", DOCUMENT, "").body().contains("New orders"));
    }
  }

  @Test
  void secret_isReferencedByAUrl_andNeverReturned() throws Exception {
    BlockingQueue<String> requestUris = new LinkedBlockingQueue<>();
    HttpServer receiver = receiver(requestUris);
    Path rules = directory.resolve("rules.yml");
    Files.writeString(
        rules,
        """
        groups:
          - name: g
            interval: 1s
            rules: [{alert: Always, expr: vector(1)}]
        """);
    Map<String, String> settings =
        Map.of(
            "rules.files",
            rules.toString(),
            "alerts.denied-destinations",
            "loopback",
            "alerts.webhooks",
            "http://127.0.0.1:" + receiver.getAddress().getPort() + "/${secret:token}");
    Path data = directory.resolve("data");
    try (HeliographServer server = RunningServer.start(data, settings)) {
      int port = server.queryPort();
      assertThat(send(port, "PUT", "/secrets/token", "T0KEN\n").statusCode()).isEqualTo(200);
      assertThat(requestUris.poll(60, TimeUnit.SECONDS)).isEqualTo("/T0KEN");
      // The policy restricts a tenant's receivers, but not the operator's.
      String test =
          "{\"unsaved\": {\"type\": \"TYPE_WEBHOOK\", \"url\": \"http://localhost:%d\"}}"
              .formatted(receiver.getAddress().getPort());
      assertThat(
              send(
                      port,
                      "POST",
                      "/AlertService/TestReceiver",
                      test,
                      "Content-Type",
                      "application/json")
                  .body())
          .contains("the host is in alerts.denied-destinations");
      assertThat(send(port, "GET", "/secrets", "").body())
          .contains("\"name\":\"token\"")
          .doesNotContain("T0KEN");
      assertThat(send(port, "GET", "/documents/secret/token", "").statusCode()).isEqualTo(400);
      Path key = data.resolve("secrets.key");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
          .isEqualTo("rw-------");
      Files.delete(key);
      assertThat(send(port, "PUT", "/secrets/other", "x").body())
          .contains("FAILED_PRECONDITION", "missing file " + key, "1 secrets were encrypted with");
    } finally {
      receiver.stop(0);
    }
  }

  private static HttpServer receiver(BlockingQueue<String> requestUris) throws IOException {
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          requestUris.add(exchange.getRequestURI().toString());
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.start();
    return receiver;
  }
}
