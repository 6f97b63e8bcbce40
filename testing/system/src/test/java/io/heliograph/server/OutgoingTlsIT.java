package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests HTTPS webhooks and Alertmanagers that require a client certificate. */
final class OutgoingTlsIT {

  private final TestCa ours = TestCa.create("ours");
  private final TestCa theirs = TestCa.create("theirs");
  private final List<HttpsServer> receivers = new ArrayList<>();
  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
  private final HttpClient client = HttpClient.newBuilder().sslContext(ours.context()).build();

  @TempDir private Path directory;

  @AfterEach
  void close() {
    client.shutdownNow();
    receivers.forEach(receiver -> receiver.stop(0));
  }

  @Test
  void receivers_areVerified_byCasThatMayChange() throws Exception {
    TestCa later = TestCa.create("later");
    String good = receiver(theirs.server());
    String unknown = receiver(later.server());
    Path rules =
        Files.writeString(
            directory.resolve("rules.yml"),
            "groups: [{name: g, interval: 1s, rules: [{alert: A, expr: vector(1)}]}]");
    TestCertificate.PemFiles own = ours.server("127.0.0.1").write(directory, "own");
    Map<String, String> keys =
        Map.of(
            "tls.certificate-file", own.certificate().toString(),
            "tls.key-file", own.key().toString(),
            "tls.ca-file", theirs.write(directory, "ca").toString(),
            "rules.files", rules.toString(),
            "alerts.alertmanagers", good.replace("//", "//user:SECRET@") + "/SECRET?key=SECRET");
    try (HeliographServer server = RunningServer.start(directory.resolve("data"), keys)) {
      String root = "https://127.0.0.1:" + server.queryPort();

      assertThat(heard.poll(60, TimeUnit.SECONDS))
          .startsWith("CN=127.0.0.1 /SECRET/api/v2/alerts?key=SECRET ")
          .contains("\"generatorURL\":\"https://localhost:4319/");
      assertThat(
              send(HttpRequest.newBuilder(URI.create(root + "/prometheus/api/v1/alertmanagers"))))
          .contains(good + "/***/api/v2/alerts")
          .doesNotContain("SECRET");

      assertThat(test(root, good)).contains("status 200");
      assertThat(test(root, unknown)).contains("not signed by a trusted CA");
      assertThat(test(root, receiver(theirs.server("other.example"))))
          .contains("No subject alternative names");
      assertThat(
              test(root, receiver(theirs.server("EC", Instant.EPOCH, Instant.EPOCH, "127.0.0.1"))))
          .contains("validity check failed");

      later.write(directory, "ca");
      ours.server("renewed", "127.0.0.1").write(directory, "own");
      assertThat(test(root, unknown)).contains("status 200");
      assertThat(heard).anyMatch(request -> request.startsWith("CN=renewed /hook "));
      assertThat(test(root, good)).contains("not signed by a trusted CA");
    }
  }

  private String test(String root, String address) throws Exception {
    String answer =
        send(
            HttpRequest.newBuilder(
                    URI.create(root + "/api/heliograph/v1/AlertService/TestReceiver"))
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"unsaved\": {\"type\": \"TYPE_WEBHOOK\", \"url\": \""
                            + address
                            + "/hook\"}}")));
    assertThat(answer).doesNotContain("/hook");
    return answer;
  }

  private String send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
  }

  /** Returns its address. */
  private String receiver(TestCertificate certificate) throws IOException {
    HttpsServer receiver =
        HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    receivers.add(receiver);
    receiver.setHttpsConfigurator(
        new HttpsConfigurator(ours.context(certificate)) {
          @Override
          public void configure(HttpsParameters parameters) {
            SSLParameters mutualTls = getSSLContext().getDefaultSSLParameters();
            mutualTls.setNeedClientAuth(true);
            parameters.setSSLParameters(mutualTls);
          }
        });
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            heard.add(
                String.join(
                    " ",
                    ((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName(),
                    exchange.getRequestURI().toString(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    receiver.start();
    return "https://127.0.0.1:" + receiver.getAddress().getPort();
  }
}
