package io.heliograph.cli.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.FakeApi;
import io.heliograph.client.HeliographClient;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.client.McpClient;
import io.modelcontextprotocol.modern.client.McpSyncClient;
import io.modelcontextprotocol.modern.client.transport.HttpClientMcpTransport;
import io.modelcontextprotocol.modern.client.transport.McpClientTransport;
import io.modelcontextprotocol.modern.client.transport.StdioMcpClientTransport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The SDK's client of the protocol since 2026, whose requests each name their version. */
@Timeout(60)
class VersionedClientTest {

  private final FakeApi api = StdioProcess.answering(new FakeApi());
  private final HeliographClient queryClient = api.client(HeliographClient.Options.DEFAULT);
  private final McpDispatcher dispatcher = StdioProcess.dispatcher(queryClient);

  @AfterEach
  void close() {
    queryClient.close();
    api.close();
  }

  private static void verifyTools(McpClientTransport transport) {
    McpSyncClient client = McpClient.sync(transport).build();

    assertThat(client.discover().instructions()).isEqualTo(Toolbox.INSTRUCTIONS);
    assertThat(client.listTools().list().tools()).hasSizeGreaterThan(10);
    McpSchema.CallToolResult found =
        client.tool("search_traces").arguments(Map.of("limit", 3)).call();
    assertThat(found.isError()).isNotEqualTo(true);
    assertThat(((McpSchema.TextContent) found.content().getFirst()).text())
        .contains("shop POST /orders");
    assertThat(client.tool("get_changes").arguments(Map.of()).call().isError()).isTrue();
  }

  @Test
  void tools_are_served_on_streams() throws Exception {
    Pipe in = Pipe.open();
    Pipe out = Pipe.open();
    try (OutputStream queries = Channels.newOutputStream(in.sink());
        InputStream requests = Channels.newInputStream(in.source());
        OutputStream answers = Channels.newOutputStream(out.sink());
        InputStream answered = Channels.newInputStream(out.source())) {
      Thread server =
          Thread.ofPlatform()
              .start(() -> {
                try {
                  StdioTransport.serve(
                      dispatcher, requests, new PrintStream(answers, true, StandardCharsets.UTF_8));
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
      try (StdioMcpClientTransport transport =
          StdioMcpClientTransport.builder(answered, queries).start()) {
        verifyTools(transport);
      }
      queries.close();
      // The end of the input ends the server.
      server.join();
    }
  }

  @Test
  void tools_are_served_over_http() throws IOException {
    try (HttpTransport server =
        HttpTransport.open(dispatcher, StdioProcess.callers(queryClient), 0)) {
      verifyTools(HttpClientMcpTransport.builder(server.url()).build());
    }
  }

  /** The list is part of every conversation's context. */
  @Test
  void list_of_tools_has_at_most_15_kB() {
    String meta =
        """
        "_meta":{"io.modelcontextprotocol/protocolVersion":"2026-07-28",\
        "io.modelcontextprotocol/clientInfo":{"name":"test","version":"1"},\
        "io.modelcontextprotocol/clientCapabilities":{}}\
        """;
    for (String parameters : List.of("", meta)) {
      String request =
          "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/list\",\"params\":{%s}}"
              .formatted(parameters);

      String list = StdioProcess.answer(dispatcher, request).orElseThrow();

      assertThat(list).contains("search_traces");
      assertThat(list.getBytes(StandardCharsets.UTF_8).length).isLessThanOrEqualTo(15_000);
    }
  }

  @Test
  void invalid_message_gets_an_error_response() {
    for (String message : new String[] {"[]", "5", "{\"jsonrpc\":\"2.0\"}"}) {
      assertThat(StdioProcess.answer(dispatcher, message))
          .get()
          .asString()
          .contains("\"code\":-32600");
    }
    assertThat(StdioProcess.answer(dispatcher, "{")).get().asString().contains("\"code\":-32700");
    assertThat(
            StdioProcess.answer(
                dispatcher, "{\"jsonrpc\":\"2.0\",\"method\":\"notifications/initialized\"}"))
        .isEmpty();
  }
}
