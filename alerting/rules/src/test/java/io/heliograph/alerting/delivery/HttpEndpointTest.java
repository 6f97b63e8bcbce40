package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs, responses and the destination policy, against servers on loopback. */
@Timeout(60)
class HttpEndpointTest {

  private static DeliveryResult send(Destination destination) throws InterruptedException {
    try (Channel channel = Channel.open(destination, Duration.ofSeconds(30), Optional.empty())) {
      return channel.send(Messages.of(Messages.alert("a", "warning", false)));
    }
  }

  private static ReceiverAddress address(Object url) {
    return ReceiverAddress.of(url.toString(), UnaryOperator.identity());
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  /** Sends a raw response to one connection, and returns all that the client wrote. */
  private static FutureTask<String> reply(ServerSocket listener, String response) {
    FutureTask<String> request =
        new FutureTask<>(() -> {
          try (Socket socket = listener.accept()) {
            if (socket.getInputStream().read() < 0) {
              return "";
            }
            socket.getOutputStream().write(response.getBytes(US_ASCII));
            socket.shutdownOutput();
            return "P" + new String(socket.getInputStream().readAllBytes(), US_ASCII);
          }
        });
    Thread.ofVirtual().start(request);
    return request;
  }

  @ParameterizedTest
  @ValueSource(strings = {"/hook/", "/hook//", "/hook?next=/a/", "/a%2Fb/?k=%2F"})
  void webhookUrl_isRequestedExactly(String path) throws Exception {
    try (AlertRequests requests = new AlertRequests()) {
      assertThat(send(new Destination.Webhook(address(requests.address(path)))).isAccepted())
          .isTrue();
      assertThat(requests.next().path()).isEqualTo(path);
    }
  }

  @Test
  void receiptIdentity_ignoresTrailingSlashesAsInEarlierReleases() {
    assertThat(new Destination.Webhook(address("http://u:p@h/hook/")).identity())
        .isEqualTo("webhook http://h/hook");
  }

  @ParameterizedTest
  @CsvSource({
    "'', /api/v2/alerts",
    "/, /api/v2/alerts",
    "/api/v2/alerts, /api/v2/alerts",
    "/am/api/v2/alerts/?k=v/, /am/api/v2/alerts?k=v/",
    "/api/v2/, /api/v2/alerts",
    "/api, /api/api/v2/alerts",
    "/am?k=v, /am/api/v2/alerts?k=v"
  })
  void alertmanagerUrlInASecret_getsTheApiPathOnce(String path, String requested) throws Exception {
    try (AlertRequests requests = new AlertRequests()) {
      String url = requests.address("token@" + path).toString();
      send(new Destination.Alertmanager(ReceiverAddress.of("${secret:am}", _ -> url)));
      AlertRequests.Request request = requests.next();
      assertThat(request.path()).isEqualTo(requested);
      assertThat(request.authorization()).as("token:").isEqualTo("Basic dG9rZW46");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 400 PRIVATE\r\nContent-Length: 7\r\n\r\nPRIVATE",
        "PRIVATE-2.0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nContent-Length: PRIVATE\r\n\r\n",
        "HTTP/1.1 200 OK\r\nPRIVATE NAME: x\r\n\r\n"
      })
  void response_isNeverQuoted(String response) throws Exception {
    try (ServerSocket listener = listen()) {
      var _ = reply(listener, response);
      DeliveryResult result =
          send(new Destination.Webhook(address("http://127.0.0.1:" + listener.getLocalPort())));
      assertThat(result.isAccepted()).isFalse();
      assertThat(result.text()).doesNotContainIgnoringCase("PRIVATE");
    }
  }

  @Test
  void redirect_isNotFollowed() throws Exception {
    try (ServerSocket listener = listen();
        AlertRequests other = new AlertRequests()) {
      var _ =
          reply(
              listener,
              "HTTP/1.1 307 Moved\r\nContent-Length: 0\r\nLocation: "
                  + other.address("/")
                  + "\r\n\r\n");
      assertThat(
              send(new Destination.Webhook(address("http://127.0.0.1:" + listener.getLocalPort()))))
          .isEqualTo(DeliveryResult.rejected("status 307: redirects are not followed"));
      assertThat(other.waiting()).isZero();
    }
  }

  @Test
  void hostThatIsDeniedOnlyAfterTheFirstCheck_getsAConnectionButNoByte() throws Exception {
    AtomicInteger lookups = new AtomicInteger();
    DestinationPolicy policy =
        new DestinationPolicy(
            List.of(),
            List.of("loopback"),
            _ ->
                lookups.getAndIncrement() == 0
                    ? new InetAddress[0]
                    : new InetAddress[] {InetAddress.getLoopbackAddress()});
    try (ServerSocket listener = listen()) {
      FutureTask<String> request = reply(listener, "HTTP/1.1 200 OK\r\n\r\n");
      ReceiverAddress address = address("http://127.0.0.1:" + listener.getLocalPort());
      assertThat(send(new Destination.Webhook(address.restrictedBy(policy))).isAccepted())
          .isFalse();
      assertThat(request.get()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://u:pa/ss@h/${secret:a}, ***",
    "u:pass@${secret:host}, ***",
    "https://u:${secret:a}@[::1]:1/x, https://[::1]:1",
    "${secret:a}/token, ${secret:a}"
  })
  void addressInLogsAndMetrics_hasNoCredentials(String url, String shown) {
    assertThat(address(url)).hasToString(shown);
  }
}
