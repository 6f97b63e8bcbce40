package io.heliograph.cli.mcp;

import static java.util.Objects.requireNonNull;

import io.heliograph.cli.tool.Tool;
import io.heliograph.cli.tool.Toolbox;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.modern.JsonRpc;
import io.modelcontextprotocol.modern.McpSchema;
import io.modelcontextprotocol.modern.server.McpRequestContext;
import io.modelcontextprotocol.modern.server.McpServer;
import io.modelcontextprotocol.modern.server.McpSyncResponse;
import io.modelcontextprotocol.modern.server.McpTransportResponse;
import io.modelcontextprotocol.modern.server.feature.McpSyncTool;
import io.modelcontextprotocol.modern.server.feature.McpSyncToolRepository;
import io.modelcontextprotocol.modern.server.feature.ToolsFeature;
import io.modelcontextprotocol.modern.server.feature.ToolsPage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implements the MCP versions in which each request states its version. Thread-safe. */
final class VersionedServer {

  /** The tools by name. */
  private record Repository(Map<String, McpSyncTool> tools) implements McpSyncToolRepository {

    @Override
    public ToolsPage list(McpRequestContext context, @Nullable String cursor) {
      return ToolsPage.of(tools.values().stream().map(McpSyncTool::definition).toList());
    }

    @Override
    public @Nullable McpSyncTool find(McpRequestContext context, String name) {
      return tools.get(name);
    }
  }

  private final McpServer server;

  /**
   * @param toolboxes returns the toolbox for a request's caller
   */
  VersionedServer(List<Tool> offered, Function<McpTransportContext, Toolbox> toolboxes) {
    Map<String, McpSyncTool> tools = new LinkedHashMap<>();
    offered.forEach(tool -> tools.put(tool.name(), tool(toolboxes, tool)));
    this.server =
        McpServer.builder()
            .serverInfo(McpSchema.Implementation.builder("heliograph", version()).build())
            .instructions(Toolbox.INSTRUCTIONS)
            .features(List.of(ToolsFeature.ofSync(new Repository(tools))))
            .build();
  }

  /** Returns the version in the JAR manifest, or "development" if there is none. */
  static String version() {
    return Optional.ofNullable(VersionedServer.class.getPackage().getImplementationVersion())
        .orElse("development");
  }

  private static McpSyncTool tool(Function<McpTransportContext, Toolbox> toolboxes, Tool tool) {
    McpSchema.Tool definition =
        McpSchema.Tool.builder(tool.name(), tool.schema())
            .description(tool.description())
            .annotations(
                McpSchema.ToolAnnotations.builder()
                    .readOnlyHint(tool.isReadOnly())
                    .openWorldHint(false)
                    .build())
            .build();
    return McpSyncTool.of(
        definition,
        (context, request) -> {
          Toolbox toolbox = toolboxes.apply(context.transportContext());
          Toolbox.ToolResult reply =
              toolbox.call(
                  toolbox.tool(tool.name()),
                  Optional.ofNullable(request.arguments()).orElse(Map.of()));
          return McpSyncResponse.result(
              McpSchema.CallToolResult.builder()
                  .addContent(McpSchema.TextContent.builder(reply.text()).build())
                  .isError(reply.isError())
                  .build());
        });
  }

  JsonRpc.JSONRPCResponse handle(McpTransportContext context, JsonRpc.JSONRPCRequest request) {
    McpTransportResponse response =
        requireNonNull(server.handleBlocking(context, request).block(), "response");
    return switch (response) {
      case McpTransportResponse.Result result -> result.response();
      case McpTransportResponse.Error error -> error.response();
      // No tool reports progress. If one did, the response would be the stream's last message.
      case McpTransportResponse.Streaming stream ->
          (JsonRpc.JSONRPCResponse) requireNonNull(stream.messages().blockLast(), "last message");
      default -> throw new IllegalStateException("unknown response: " + response);
    };
  }
}
