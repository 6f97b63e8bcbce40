package io.heliograph.cli.mcp;

import static io.heliograph.client.GuardedApi.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.client.Credentials;
import io.heliograph.client.FakeApi;
import io.heliograph.client.GuardedApi;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process has a valid token, which HTTP callers must not be able to use. */
@Timeout(60)
class CallersTest {

  private static final String VERSIONED =
      """
      ,"_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28",\
      "io.modelcontextprotocol/clientInfo":{"name":"test","version":"1"},\
      "io.modelcontextprotocol/clientCapabilities":{}}\
      """;

  private static final GetIdentityResponse UNAUTHENTICATED_IDENTITY =
      GetIdentityResponse.newBuilder().setRequiresAuthentication(true).build();

  private final FakeApi api = StdioProcess.answering(new FakeApi());

  private GuardedApi server;
  private HeliographClient client;
  private HttpTransport transport;

  @BeforeEach
  void start() throws IOException {
    api.answer(
        AccessServiceGrpc.getGetIdentityMethod(),
        UNAUTHENTICATED_IDENTITY.toBuilder().setPrincipal("token:a").build());
    server = GuardedApi.plain(api);
    client =
        HeliographClient.connect(
            server.address(), HeliographClient.Options.DEFAULT, Credentials.NONE.withToken(TOKEN));
    transport =
        HttpTransport.open(StdioProcess.dispatcher(client), StdioProcess.callers(client), 0);
  }

  @AfterEach
  void close() {
    transport.close();
    client.close();
    server.close();
    api.close();
  }

  private static String search(String meta) {
    return """
    {"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"search_traces","arguments":{"limit":1}%s}}
    """
        .formatted(meta);
  }

  private HttpResponse<String> post(String message, String... tokens) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(transport.url()))
            .POST(HttpRequest.BodyPublishers.ofString(message));
    if (message.contains(VERSIONED)) {
      request.headers(
          "mcp-protocol-version",
          "2026-07-28",
          "mcp-method",
          "tools/call",
          "mcp-name",
          "search_traces");
    }
    for (String token : tokens) {
      request.header("Authorization", "Bearer " + token);
    }
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void request_withoutAGoodToken_is401() throws Exception {
    HttpResponse<String> missing = post(search(""));
    HttpResponse<String> wrong = post(search(""), "wrong");

    assertThat(missing.statusCode()).isEqualTo(401);
    assertThat(missing.headers().firstValue("WWW-Authenticate"))
        .hasValue("Bearer realm=\"heliograph\"");
    assertThat(wrong.statusCode()).isEqualTo(401);
    assertThat(wrong.headers().firstValue("WWW-Authenticate"))
        .get()
        .asString()
        .contains("invalid_token");
    assertThat(server.shown).containsExactly("", "Bearer wrong");
  }

  @Test
  void request_thatTheServerCannotAuthenticate_is401() throws Exception {
    api.answer(AccessServiceGrpc.getGetIdentityMethod(), UNAUTHENTICATED_IDENTITY);

    assertThat(post(search(""), TOKEN).statusCode()).isEqualTo(401);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", VERSIONED})
  void tool_overHttp_queriesWithTheCallersToken(String meta) throws Exception {
    assertThat(post(search(meta), TOKEN).body()).contains("shop POST /orders");

    // If the server does not report the caller's identity, it still authorizes the tool call.
    api.forget(AccessServiceGrpc.getGetIdentityMethod());
    assertThat(post(search(meta), "wrong").body())
        .contains(Status.Code.UNAUTHENTICATED.name())
        .doesNotContain("shop");
  }

  @Test
  void tool_onStreams_queriesWithTheCommandsToken() {
    assertThat(StdioProcess.answer(StdioProcess.dispatcher(client), search("")))
        .get()
        .asString()
        .contains("shop POST /orders");
  }
}
