package io.heliograph.cli.mcp;

import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Advice;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.ServerOptions;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Tool;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code heliograph mcp}. */
@Command(
    name = "mcp",
    description =
        "Serves query tools to language models over the Model Context Protocol (MCP),"
            + " on standard input and output or over HTTP (docs/command-line.md).")
public final class McpCommand implements Callable<Integer> {

  private final Environment environment;
  private final Function<Boolean, List<Tool>> tools;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final ServerOptions server;

  @Option(
      names = "--http",
      paramLabel = "PORT",
      description =
          "serve http://127.0.0.1:PORT/mcp until Ctrl-C; each request must carry its own token")
  private @Nullable Integer port;

  @Option(
      names = "--allow-changes",
      description = "also serve the tools that acknowledge, assign, comment and silence")
  private boolean allowsChanges;

  @Mixin private final Author author = new Author();

  /**
   * @param tools returns the tools, given whether they may make changes
   */
  public McpCommand(Environment environment, Function<Boolean, List<Tool>> tools) {
    this.tools = tools;
    this.environment = environment;
    this.server = new ServerOptions(environment);
  }

  @Override
  @SuppressWarnings("SystemOut") // The stdio transport writes to System.out.
  public Integer call() throws IOException, InterruptedException {
    try (HeliographClient client =
        port == null ? server.connect(author.name()) : server.connectWithoutToken()) {
      Links links = new Links(server.url(), server.tenant());
      Advice advice = server.advice();
      List<Tool> offered = tools.apply(allowsChanges);
      Callers callers =
          new Callers(
              client,
              caller -> new Toolbox(offered, caller, links, environment.clock(), advice::on));
      McpDispatcher dispatcher = new McpDispatcher(callers.tools().apply(client));
      if (port == null) {
        StdioTransport.serve(dispatcher, System.in, System.out);
      } else {
        serveHttp(dispatcher, callers, port);
      }
      return ExitStatus.FOUND;
    }
  }

  private void serveHttp(McpDispatcher dispatcher, Callers callers, int chosenPort)
      throws IOException, InterruptedException {
    try (HttpTransport transport = HttpTransport.open(dispatcher, callers, chosenPort)) {
      new Notices(spec.commandLine().getErr()).print("serving " + transport.url());
      // Block until a signal terminates the process.
      new CountDownLatch(1).await();
    }
  }
}
