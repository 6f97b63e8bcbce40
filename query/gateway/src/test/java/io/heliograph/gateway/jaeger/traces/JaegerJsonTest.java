package io.heliograph.gateway.jaeger.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.server.Server;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.heliograph.query.BossLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class JaegerJsonTest {

  /** Many times the server's output buffer for a client. */
  private static final int MANY = 1_000_000;

  private static ManagedChannel channel;
  private static Server server;

  /** Writes the requested count of numbers, then fails if requested. */
  @BeforeAll
  static void start() {
    channel = InProcessChannelBuilder.forName("nobody").build();
    server =
        Server.builder()
            .bossGroupFactory(BossLoop::start)
            .http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .requestTimeout(Duration.ZERO)
            .gracefulShutdownTimeout(Duration.ZERO, Duration.ZERO)
            .service(
                "/numbers",
                JaegerJson.service(
                    channel,
                    (out, status, message) -> out.writeString(status.code() + " " + message),
                    (traces, parameters, out) -> {
                      out.writeStartArray();
                      for (int i = 0; i < parameters.count("count"); i++) {
                        out.writeNumber(i);
                      }
                      if (parameters.flag("fail")) {
                        throw Status.DATA_LOSS.withDescription("no more").asRuntimeException();
                      }
                      out.writeEndArray();
                    }))
            .build();
    server.start().join();
  }

  @AfterAll
  static void stop() {
    server.stop().join();
    channel.shutdownNow();
  }

  /** Uses HTTP/2. The JDK may lose bytes of a long response to the upgrade request. */
  private static HttpResponse<String> get(String parameters)
      throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(get(client, "count=1").version()).isEqualTo(HttpClient.Version.HTTP_2);
      return get(client, parameters);
    }
  }

  private static HttpResponse<String> get(HttpClient client, String parameters)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + server.activeLocalPort() + "/numbers?" + parameters);
    return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void response_of_any_size_is_complete() throws Exception {
    assertThat(get("count=3").body()).isEqualTo("[0,1,2]");
    assertThat(get("count=" + MANY).body()).startsWith("[0,1,2,").endsWith("," + (MANY - 1) + "]");
  }

  @Test
  void failure_is_an_error_as_long_as_nothing_was_sent() throws Exception {
    HttpResponse<String> response = get("count=3&fail=true");

    assertThat(response.statusCode()).isEqualTo(500);
    assertThat(response.body()).isEqualTo("\"500 no more\"");
  }

  @Test
  void failure_after_the_first_bytes_aborts_the_response() {
    assertThatThrownBy(() -> get("fail=true&count=" + MANY)).isInstanceOf(IOException.class);
  }
}
