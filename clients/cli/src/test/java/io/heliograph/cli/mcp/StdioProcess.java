package io.heliograph.cli.mcp;

import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.cli.Console;
import io.heliograph.cli.McpTools;
import io.heliograph.cli.SampleTelemetry;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.FakeApi;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.util.Optional;

/** A process that serves the tools on standard input and output, backed by a fake API. */
final class StdioProcess {

  private StdioProcess() {}

  public static void main(String[] arguments) throws IOException {
    try (FakeApi api = answering(new FakeApi());
        HeliographClient client = api.client(HeliographClient.Options.DEFAULT)) {
      StdioTransport.serve(dispatcher(client), System.in, System.out);
    }
  }

  /** One trace to find, and nothing else. */
  static FakeApi answering(FakeApi api) {
    return api.answer(
        TraceServiceGrpc.getSearchTracesMethod(),
        SearchTracesResponse.newBuilder().addTraces(SampleTelemetry.summary(7)).build());
  }

  static McpDispatcher dispatcher(HeliographClient client) {
    return new McpDispatcher(tools(client));
  }

  /** The response to one message from the parent process. */
  static Optional<String> answer(McpDispatcher dispatcher, String message) {
    return dispatcher.take(message, dispatcher.ownCaller()).get().map(Reply::json);
  }

  static Callers callers(HeliographClient client) {
    return new Callers(client, StdioProcess::tools);
  }

  private static Toolbox tools(HeliographClient client) {
    return new Toolbox(
        McpTools.all(false),
        client,
        new Links("http://127.0.0.1:4319", Optional.empty()),
        () -> Console.NOW,
        _ -> Optional.empty());
  }
}
