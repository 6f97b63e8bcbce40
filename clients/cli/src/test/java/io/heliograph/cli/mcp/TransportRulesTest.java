package io.heliograph.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.client.FakeApi;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the transport requirements of the protocol: statuses, headers, batches and cancellation.
 */
@Timeout(60)
class TransportRulesTest {

  private static final String NEW = "2026-07-28";
  private static final String META =
      """
      "_meta":{"io.modelcontextprotocol/protocolVersion":"VERSION",\
      "io.modelcontextprotocol/clientCapabilities":{}}\
      """;
  private static final String PING = "{\"jsonrpc\":\"2.0\",\"id\":\"p\",\"method\":\"ping\"}";
  private static final String NOTICE =
      "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}";

  private final FakeApi api = StdioProcess.answering(new FakeApi());
  private final HeliographClient client = api.client(HeliographClient.Options.DEFAULT);
  private final McpDispatcher dispatcher = StdioProcess.dispatcher(client);
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private HttpTransport transport;

  @BeforeEach
  void open() throws IOException {
    transport = HttpTransport.open(dispatcher, StdioProcess.callers(client), 0);
  }

  @AfterEach
  void close() {
    http.shutdownNow();
    client.close();
    transport.close();
    api.close();
  }

  /**
   * @param version empty for the generation with a handshake
   */
  private static String request(String method, String version) {
    return "{\"jsonrpc\":\"2.0\",\"id\":7,\"method\":\"%s\",\"params\":{\"name\":\"search_traces\",\"arguments\":{}%s}}"
        .formatted(method, version.isEmpty() ? "" : "," + META.replace("VERSION", version));
  }

  /**
   * @param mirrored version, method and name, if given
   */
  private HttpRequest.Builder posting(String body, String... mirrored) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(transport.url()))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    List<String> names = List.of("MCP-Protocol-Version", "Mcp-Method", "Mcp-Name");
    for (int i = 0; i < mirrored.length; i++) {
      request.header(names.get(i), mirrored[i]);
    }
    return request;
  }

  private String post(String body, String... mirrored) throws Exception {
    HttpResponse<String> response = send(posting(body, mirrored));
    return response.statusCode() + " " + response.body();
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void headers_mustAgreeWithTheBody() throws Exception {
    String call = request("tools/call", NEW);

    assertThat(post(call, NEW, "tools/call", "search_traces")).startsWith("200").contains("shop");
    assertThat(post(call, NEW, "tools/call", "=?base64?c2VhcmNoX3RyYWNlcw==?=")).startsWith("200");
    for (String answer :
        List.of(
            post(call),
            post(call, NEW),
            post(call, NEW, "tools/call"),
            post(call, "2025-11-25", "tools/call", "search_traces"),
            post(call, NEW, "tools/list", "search_traces"),
            post(call, NEW, "tools/call", "search_logs"),
            post(call, NEW, "tools/call", "=?base64?="))) {
      assertThat(answer).startsWith("400").contains("-32020", "\"id\":7");
    }
  }

  @Test
  void errors_haveTheirStatus_inTheNewGenerationOnly() throws Exception {
    assertThat(post(request("no/such", NEW), NEW, "no/such")).startsWith("404").contains("-32601");
    assertThat(post(request("tools/list", "2099-01-01"), "2099-01-01", "tools/list"))
        .startsWith("400")
        .contains("-32022", NEW);
    assertThat(post(request("tools/list", ""), NEW, "tools/list"))
        .startsWith("400")
        .contains("-32602");
    assertThat(post("{")).startsWith("400").contains("-32700");
    assertThat(post(request("no/such", ""), "2025-11-25")).startsWith("200").contains("-32601");
  }

  @Test
  void batch_hasAResponseForEachRequest() throws Exception {
    String batch = "[%s,%s,%s,5]".formatted(PING, NOTICE, request("tools/call", ""));

    assertThat(post(batch)).startsWith("200 [").containsSubsequence("\"p\"", "shop", "-32600");
    assertThat(post("[" + NOTICE + "]")).isEqualTo("202 ");
    assertThat(post("[" + request("tools/call", NEW) + "]"))
        .contains("-32600")
        .doesNotContain("shop");
    assertThat(post(batch, "2025-06-18")).startsWith("400").contains("-32600");
    assertThat(post("[" + (PING + ",").repeat(100) + PING + "]")).startsWith("400").contains("101");
  }

  @Test
  void preflight_isAnsweredForPagesOfThisMachineOnly() throws Exception {
    HttpRequest.Builder options =
        posting("").method("OPTIONS", HttpRequest.BodyPublishers.noBody());
    String origin = "http://localhost:6274";

    HttpResponse<String> allowed = send(options.setHeader("origin", origin));
    HttpResponse<String> rejected = send(options.setHeader("origin", "https://example.com"));

    assertThat(allowed.statusCode()).isEqualTo(204);
    assertThat(allowed.headers().allValues("access-control-allow-origin")).containsExactly(origin);
    assertThat(allowed.headers().firstValue("access-control-allow-headers"))
        .get()
        .asString()
        .contains("mcp-name", "authorization");
    assertThat(rejected.statusCode()).isEqualTo(403);
    assertThat(rejected.headers().allValues("access-control-allow-origin")).isEmpty();
  }

  @Test
  void hostName_ofAnotherSite_isRejected() throws Exception {
    assertThat(statusOfPreflight("host.docker.internal:4330")).startsWith("HTTP/1.1 204");
    assertThat(statusOfPreflight("localhost.other.example:4330")).startsWith("HTTP/1.1 403");
  }

  /** The JDK's client cannot set Host. */
  private String statusOfPreflight(String host) throws Exception {
    URI uri = posting("").build().uri();
    try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
      String request = "OPTIONS /mcp HTTP/1.1\r\nhost: " + host + "\r\nconnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void neverAnswer() {
    api.answerWithoutEnd(
        TraceServiceGrpc.getSearchTracesMethod(), SearchTracesResponse.getDefaultInstance());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", NEW})
  void cancellation_endsTheServerCall_andSendsNoResponse(String version) throws Exception {
    neverAnswer();
    McpDispatcher.Caller caller = dispatcher.ownCaller();
    FutureTask<Optional<Reply>> reply =
        new FutureTask<>(dispatcher.take(request("tools/call", version), caller)::get);
    Thread.startVirtualThread(reply);
    var _ = api.takeRequest();

    var _ =
        dispatcher.take(
            "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/cancelled\",\"params\":{\"requestId\":7}}",
            caller);

    api.awaitCancellation();
    assertThat(reply.get()).isEmpty();
  }

  @Test
  void clientThatClosesTheStream_endsTheCallOfTheServer() throws Exception {
    neverAnswer();
    HttpResponse<InputStream> response =
        http.send(
            posting(request("tools/call", NEW), NEW, "tools/call", "search_traces")
                .header("accept", "application/json, text/event-stream")
                .build(),
            HttpResponse.BodyHandlers.ofInputStream());
    assertThat(response.headers().firstValue("content-type")).hasValue("text/event-stream");
    var _ = api.takeRequest();

    response.body().close();

    api.awaitCancellation();
  }
}
