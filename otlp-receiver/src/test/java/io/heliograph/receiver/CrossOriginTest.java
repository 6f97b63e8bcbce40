package io.heliograph.receiver;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** CORS requests and responses that let pages of other origins send data. */
final class CrossOriginTest {

  private static final String ALLOWED = "https://ui.example";

  private final OpenReceiver open = OpenReceiver.open();

  @AfterEach
  void close() {
    open.close();
  }

  /**
   * The status line and headers of the response; the JDK's client does not allow setting Origin.
   */
  private String send(String request) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), open.receiver.httpPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(request.replace("\n", "\r\n").getBytes(US_ASCII));
      // Does not read to the end: the server closes the connection three seconds later.
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII))
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .collect(joining("\r\n", "", "\r\n"));
    }
  }

  private String preflight(String origin) throws IOException {
    return send(
        """
        OPTIONS /v1/traces HTTP/1.1
        Host: a
        Origin: %s
        Access-Control-Request-Method: POST
        Access-Control-Request-Headers: authorization,content-type,x-api-key
        Connection: close

        """
            .formatted(origin));
  }

  private String export() throws IOException {
    String body =
        "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[{\"body\":{\"intValue\":1}}]}]}]}";
    return send(
        """
        POST /v1/logs HTTP/1.1
        Host: a
        Origin: %s
        Content-Type: application/json
        Content-Length: %d
        Connection: close

        %s\
        """
            .formatted(ALLOWED, body.length(), body));
  }

  @Test
  void listedOriginsOnly_maySend() throws IOException {
    assertThat(preflight(ALLOWED)).contains("access-control-allow-origin: " + ALLOWED);
    assertThat(preflight("https://evil.example")).doesNotContain("access-control-allow-");
  }

  /** {@code sendBeacon} always sends credentials, and no browser takes {@code *} then. */
  @Test
  void credentialsAndHeadersOfExporters_areAllowed() throws IOException {
    assertThat(preflight(ALLOWED))
        .contains("access-control-allow-credentials: true")
        .contains("access-control-allow-headers: authorization,content-type,x-api-key");
    assertThat(export())
        .startsWith("HTTP/1.1 200")
        .contains("access-control-allow-origin: " + ALLOWED)
        .contains("access-control-allow-credentials: true");
  }

  /** Scripts see only the response headers that are listed. */
  @Test
  void retryAfter_isExposedToScripts() throws IOException {
    open.log.reject(new AppendResult.Rejected(AppendResult.Reason.FAILING, Duration.ofSeconds(2)));

    assertThat(export())
        .startsWith("HTTP/1.1 503")
        .contains("retry-after: 2")
        .contains("access-control-expose-headers: retry-after");
  }
}
