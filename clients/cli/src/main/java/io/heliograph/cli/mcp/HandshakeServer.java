package io.heliograph.cli.mcp;

import static java.util.Objects.requireNonNull;

import io.heliograph.cli.tool.Tool;
import io.heliograph.cli.tool.Toolbox;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.server.McpServer;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.SyncToolSpecification;
import io.modelcontextprotocol.server.McpStatelessServerHandler;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpStatelessServerTransport;
import io.modelcontextprotocol.spec.ProtocolVersions;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Implements the MCP versions that start with a handshake. Thread-safe. */
final class HandshakeServer {

  static final List<String> VERSIONS =
      List.of(
          ProtocolVersions.MCP_2024_11_05,
          ProtocolVersions.MCP_2025_03_26,
          ProtocolVersions.MCP_2025_06_18,
          ProtocolVersions.MCP_2025_11_25);

  /** Exposes the SDK's handler, so that any transport can pass messages to it directly. */
  private static final class DirectTransport implements McpStatelessServerTransport {

    private @Nullable McpStatelessServerHandler handler;

    @Override
    public void setMcpHandler(McpStatelessServerHandler handler) {
      this.handler = handler;
    }

    @Override
    public Mono<Void> closeGracefully() {
      return Mono.empty();
    }

    @Override
    public List<String> protocolVersions() {
      return VERSIONS;
    }
  }

  private final McpStatelessServerHandler handler;

  /**
   * @param toolboxes returns the toolbox for a request's caller
   */
  HandshakeServer(List<Tool> tools, Function<McpTransportContext, Toolbox> toolboxes) {
    DirectTransport transport = new DirectTransport();
    var _ =
        McpServer.sync(transport)
            // Run tools on the request's thread, so that cancelling its context cancels their
            // calls.
            .immediateExecution(true)
            .serverInfo("heliograph", VersionedServer.version())
            .instructions(Toolbox.INSTRUCTIONS)
            .capabilities(McpSchema.ServerCapabilities.builder().tools(false).build())
            .tools(tools.stream().map(tool -> specification(toolboxes, tool)).toList())
            .build();
    this.handler = requireNonNull(transport.handler, "handler");
  }

  private static SyncToolSpecification specification(
      Function<McpTransportContext, Toolbox> toolboxes, Tool tool) {
    McpSchema.Tool definition =
        McpSchema.Tool.builder(tool.name(), tool.schema())
            .description(tool.description())
            .annotations(
                McpSchema.ToolAnnotations.builder()
                    .readOnlyHint(tool.isReadOnly())
                    .openWorldHint(false)
                    .build())
            .build();
    return new SyncToolSpecification(
        definition,
        (context, request) -> {
          Toolbox toolbox = toolboxes.apply(context);
          Toolbox.ToolResult result = toolbox.call(toolbox.tool(tool.name()), request.arguments());
          return McpSchema.CallToolResult.builder()
              .addTextContent(result.text())
              .isError(result.isError())
              .build();
        });
  }

  /** Handles a request and returns the JSON-RPC response. */
  Object handle(McpTransportContext context, JsonRpc.JSONRPCRequest request) {
    return requireNonNull(
        handler
            .handleRequest(
                context,
                new McpSchema.JSONRPCRequest(
                    request.jsonrpc(), request.method(), request.id(), request.params()))
            .block(),
        "response");
  }
}
