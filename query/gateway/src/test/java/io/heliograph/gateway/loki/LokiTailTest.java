package io.heliograph.gateway.loki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.gateway.GatewayFixture;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lines over a WebSocket. */
@Timeout(60)
class LokiTailTest {

  private static final long SECOND = 1_000_000_000;

  @TempDir Path directory;

  private GatewayFixture gateway;

  @BeforeEach
  void open() {
    gateway = new GatewayFixture(directory);
  }

  @AfterEach
  void close() {
    gateway.close();
  }

  /** Stores lines of a service, each a second after the one before. */
  private void store(String service, int firstSecond, String... lines) {
    List<LogRecord> records =
        IntStream.range(0, lines.length)
            .mapToObj(i ->
                LogRecord.newBuilder()
                    .setTimeUnixNano(Telemetry.START_UNIX_NANOS + (firstSecond + i) * SECOND)
                    .setBody(AnyValue.newBuilder().setStringValue(lines[i]))
                    .build())
            .toList();
    gateway.send(Signal.LOGS, GatewayFixture.TENANT, Telemetry.logs(service, records));
    gateway.tick();
  }

  /** The messages of a tail, whole. */
  private static final class Messages implements WebSocket.Listener {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final StringBuilder text = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(
        WebSocket socket, CharSequence part, boolean isLast) {
      text.append(part);
      if (isLast) {
        received.add(text.toString());
        text.setLength(0);
      }
      socket.request(1);
      return null;
    }
  }

  private WebSocket tail(String parameters, Messages messages) {
    return HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .buildAsync(
            URI.create(
                "ws://127.0.0.1:%d/loki/loki/api/v1/tail?start=%d&%s"
                    .formatted(gateway.port(), Telemetry.START_UNIX_NANOS, parameters)),
            messages)
        .join();
  }

  private static String query(String text) {
    return "query=" + URLEncoder.encode(text, UTF_8);
  }

  @Test
  void tail_beginsWithTheLatestLines_andContinuesWithNewOnes() throws Exception {
    store("shop", 0, "order 1", "order 2", "order 3");
    Messages messages = new Messages();
    WebSocket socket =
        tail(
            "limit=2&" + query("{service_name=\"shop\"} |= \"order\" | keep service_name"),
            messages);
    assertThat(messages.received.take())
        .isEqualTo(
            ("{\"streams\":[{\"stream\":{\"service_name\":\"shop\"},"
                    + "\"values\":[[\"%d\",\"order 2\"],[\"%d\",\"order 3\"]]}]}")
                .formatted(
                    Telemetry.START_UNIX_NANOS + SECOND, Telemetry.START_UNIX_NANOS + 2 * SECOND));

    store("bank", 3, "order 4");
    store("shop", 4, "refund 5", "order 6");

    assertThat(messages.received.take())
        .isEqualTo(
            "{\"streams\":[{\"stream\":{\"service_name\":\"shop\"},\"values\":[[\"%d\",\"order 6\"]]}]}"
                .formatted(Telemetry.START_UNIX_NANOS + 5 * SECOND));
    socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
  }

  @Test
  void tail_withADelay_putsLinesInOrder() throws Exception {
    store("shop", 0, "first");
    Messages messages = new Messages();
    WebSocket socket = tail("delay_for=1&" + query("{} | drop host_name"), messages);
    messages.received.take();

    store("shop", 9, "late");
    store("shop", 5, "early");

    assertThat(messages.received.take()).containsSubsequence("\"early\"", "\"late\"");
    socket.abort();
  }

  @Test
  void invalidTail_isRejectedBeforeItBegins() {
    for (String wrong : List.of(query("{a="), query("vector(1)"), "delay_for=6")) {
      assertThatThrownBy(() -> tail(wrong, new Messages()))
          .isInstanceOf(CompletionException.class)
          .cause()
          .isInstanceOfSatisfying(
              WebSocketHandshakeException.class,
              rejected -> assertThat(rejected.getResponse().statusCode()).isEqualTo(400));
    }
  }
}
