package io.heliograph.server.http;

import static io.heliograph.testkit.Niceness.niceness;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.receiver.connection.PortGuard;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class QueryPortTest {

  private static final String LONG_ANSWER = "up 1\n".repeat(40_000);

  private static QueryPort port;

  @BeforeAll
  static void open() throws IOException {
    port =
        QueryPort.open(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
            PortGuard.NONE,
            "",
            (builder, urgent) -> {
              builder.service("/query", (_, _) -> threadReport());
              builder.service("/body", (_, request) -> bodyThreads(request));
              urgent.get().path("/write").build((_, _) -> threadReport());
            },
            AlwaysReady.INSTANCE,
            () -> LONG_ANSWER,
            Optional.empty(),
            Duration.ofSeconds(30),
            Duration.ofMillis(10));
  }

  /** The nice value of the thread on which the response's filters, such as compression, run. */
  private static com.linecorp.armeria.common.HttpResponse threadReport() {
    return com.linecorp.armeria.common.HttpResponse.of("?")
        .mapHeaders(headers -> headers.toBuilder().addInt("nice", niceness()).build());
  }

  /** The threads that take the body from the connection, and that get it. */
  private static com.linecorp.armeria.common.HttpResponse bodyThreads(
      com.linecorp.armeria.common.HttpRequest request) {
    var reader = request.whenComplete().thenApply(_ -> Thread.currentThread().getName());
    var handler =
        request
            .aggregate()
            .thenApply(body -> Thread.currentThread().getName() + " " + body.content().length());
    return com.linecorp.armeria.common.HttpResponse.of(
        reader.thenCombine(
            handler,
            (first, second) -> com.linecorp.armeria.common.HttpResponse.of(first + " " + second)));
  }

  @AfterAll
  static void close() {
    port.close();
  }

  private static HttpResponse<String> send(HttpClient client, String method, String path)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void longResponse_toTheDefaultJdkClient_arrivesCompleteOverHttp1() throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (int request = 0; request < 2; request++) {
        HttpResponse<String> answer = send(client, "GET", "/metrics");

        assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
        assertThat(answer.body()).isEqualTo(LONG_ANSWER);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"OPTIONS", "HEAD"})
  void upgrade_byARequestWithoutALongResponse_isAccepted(String method) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(send(client, method, "/healthz").version()).isEqualTo(HttpClient.Version.HTTP_2);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void urgentRoute_hasThePriorityOfAcknowledgements_andOthersThatOfIndexing() throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(send(client, "GET", "/query").headers().firstValueAsLong("nice"))
          .hasValue(Math.min(19, niceness() + 8));
      assertThat(send(client, "GET", "/write").headers().firstValueAsLong("nice"))
          .hasValue(niceness());
    }
  }

  @Test
  void largeBody_isReadByTheConnectionsLoop_andHandledByTheRoutes() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.port() + "/body"))
            .PUT(HttpRequest.BodyPublishers.ofByteArray(new byte[800_000]))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
          .matches("query-io\\S* query-http\\S* 800000");
    }
  }

  @Test
  void manyCancelledCalls_asBetweenShards_keepTheConnectionOpen() throws Exception {
    assertThat(CancellingClient.staysConnected(port.port(), 1_000)).isTrue();
  }

  @Test
  void url_atTheHttp2LengthLimit_isServed() throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      assertThat(send(client, "GET", "/metrics?q=" + "a".repeat(8_000)).statusCode())
          .isEqualTo(200);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET /abc HTTP, GET /abc| HTTP",
    "GET| /abc HTTP, GET| /abc| HTTP",
    "GET /abc| HTTP, GET /abc|| HTTP"
  })
  void firstBytes_inAnyPieces_goAheadAlone(String pieces, String expected) {
    EmbeddedChannel channel = new EmbeddedChannel(new DeclinedUpgrades());
    for (String piece : pieces.split("\\|", -1)) {
      channel.writeInbound(Unpooled.copiedBuffer(piece, US_ASCII));
    }

    List<String> passed = new ArrayList<>();
    for (Object message : channel.inboundMessages()) {
      passed.add(((ByteBuf) message).toString(US_ASCII));
    }
    assertThat(String.join("|", passed)).isEqualTo(expected);
    assertThat(channel.pipeline().get(DeclinedUpgrades.class)).isNull();
    channel.finishAndReleaseAll();
  }
}
