package io.heliograph.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.FakeApi;
import io.heliograph.client.HeliographClient;
import io.modelcontextprotocol.client.McpClient;
import io.modelcontextprotocol.client.McpSyncClient;
import io.modelcontextprotocol.client.transport.HttpClientStreamableHttpTransport;
import io.modelcontextprotocol.client.transport.ServerParameters;
import io.modelcontextprotocol.client.transport.StdioClientTransport;
import io.modelcontextprotocol.json.McpJsonDefaults;
import io.modelcontextprotocol.spec.McpClientTransport;
import io.modelcontextprotocol.spec.McpSchema;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The SDK's client of the protocol's versions up to 2025, which begin with a handshake. */
@Timeout(120)
class HandshakeClientTest {

  /** The first response waits for the JVM to start; the SDK would allow only 20 s. */
  private static final Duration TIMEOUT = Duration.ofSeconds(100);

  private static McpSchema.CallToolResult call(
      McpSyncClient client, String tool, Map<String, Object> arguments) {
    return client.callTool(McpSchema.CallToolRequest.builder(tool).arguments(arguments).build());
  }

  private static String text(McpSchema.CallToolResult result) {
    return ((McpSchema.TextContent) result.content().getFirst()).text();
  }

  private static void verifyTools(McpClientTransport transport) {
    try (McpSyncClient client =
        McpClient.sync(transport).initializationTimeout(TIMEOUT).requestTimeout(TIMEOUT).build()) {
      assertThat(client.initialize().instructions()).isEqualTo(Toolbox.INSTRUCTIONS);
      assertThat(client.listTools().tools())
          .hasSizeGreaterThan(10)
          .allSatisfy(tool -> {
            assertThat(tool.description()).hasSizeGreaterThan(50);
            assertThat(tool.annotations().readOnlyHint()).isTrue();
            assertThat(tool.inputSchema()).containsKey("properties");
          });

      McpSchema.CallToolResult found = call(client, "search_traces", Map.of("limit", 3));
      assertThat(found.isError()).isFalse();
      assertThat(text(found)).contains("shop POST /orders");

      McpSchema.CallToolResult rejected = call(client, "search_traces", Map.of("limit", 5_000));
      assertThat(rejected.isError()).isTrue();
      assertThat(text(rejected)).contains("limit");

      assertThat(call(client, "get_changes", Map.of()).isError()).isTrue();
    }
  }

  @Test
  void tools_are_served_on_standard_input_and_output() {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    verifyTools(
        new StdioClientTransport(
            ServerParameters.builder(java)
                .args(
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("java.class.path"),
                    StdioProcess.class.getName())
                .build(),
            McpJsonDefaults.getMapper()));
  }

  @Test
  void tools_are_served_over_http_to_this_machine_only() throws Exception {
    try (FakeApi api = StdioProcess.answering(new FakeApi());
        HeliographClient client = api.client(HeliographClient.Options.DEFAULT);
        HttpTransport server =
            HttpTransport.open(StdioProcess.dispatcher(client), StdioProcess.callers(client), 0);
        HttpClient http = HttpClient.newHttpClient()) {
      URI uri = URI.create(server.url());
      verifyTools(
          HttpClientStreamableHttpTransport.builder("http://" + uri.getAuthority())
              .endpoint(uri.getPath())
              .build());

      HttpRequest foreign =
          HttpRequest.newBuilder(uri)
              .header("origin", "https://127.0.0.1.example.com")
              .POST(HttpRequest.BodyPublishers.ofString("{}"))
              .build();
      assertThat(http.send(foreign, HttpResponse.BodyHandlers.ofString()).statusCode())
          .isEqualTo(403);
    }
  }
}
