package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ConsumerDelay;
import io.heliograph.api.v1.Dependency;
import io.heliograph.api.v1.DependencyServiceGrpc;
import io.heliograph.api.v1.GetDependencyRequest;
import io.heliograph.api.v1.GetDependencyResponse;
import io.heliograph.api.v1.GetQueueDelayResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.NPlusOnePattern;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.RankStatementsResponse;
import io.heliograph.api.v1.RankedStatement;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.HeliographClient;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The command, and the MCP tool that prints the same views. */
@Timeout(60)
class DependenciesCommandTest {

  private static final SpanMetrics METRICS =
      SpanMetrics.newBuilder()
          .setSpanCount(7_200)
          .setStoredSpanCount(900)
          .setErrorCount(72)
          .setDurationNanos(9_000_000_000L)
          .setP50Nanos(1_000_000)
          .setP99Nanos(5_000_000)
          .build();

  private final Console console = new Console();

  @AfterEach
  void close() {
    console.close();
  }

  private void serve(GraphNode.Type type) {
    GraphNode node = GraphNode.newBuilder().setType(type).setName("a/b").build();
    Dependency dependency =
        Dependency.newBuilder()
            .setNode(node)
            .setMetrics(METRICS)
            .addCallers(
                ServiceCalls.newBuilder()
                    .setFrom(GraphNode.newBuilder().setName("shop"))
                    .setTo(node)
                    .setMetrics(METRICS))
            .build();
    console.api.answer(
        DependencyServiceGrpc.getListDependenciesMethod(),
        ListDependenciesResponse.newBuilder().addDependencies(dependency).setTotal(3).build());
    console.api.answer(
        DependencyServiceGrpc.getGetDependencyMethod(),
        GetDependencyResponse.newBuilder().setDependency(dependency).build());
    console.api.answer(
        DependencyServiceGrpc.getRankStatementsMethod(),
        RankStatementsResponse.newBuilder()
            .addStatements(
                RankedStatement.newBuilder()
                    .setText("SELECT ?")
                    .setMetrics(METRICS)
                    .setDurationShare(0.75))
            .addPatterns(NPlusOnePattern.newBuilder().setService("shop").setOperation("GET /cart"))
            .setTotal(4)
            .setSampled(true)
            .setExaminedCalls(900)
            .build());
    console.api.answer(
        DependencyServiceGrpc.getGetQueueDelayMethod(),
        GetQueueDelayResponse.newBuilder()
            .addConsumers(ConsumerDelay.newBuilder().setService("mailer").setDelay(METRICS))
            .build());
  }

  @Test
  void list_showsRatesOfTheLastHour_andTheNumberOfOmittedRows() {
    serve(GraphNode.Type.TYPE_DATABASE);
    console.api.answer(
        StateServiceGrpc.getListStatesMethod(), ListStatesResponse.getDefaultInstance());

    assertThat(console.run("dependencies")).isZero();

    assertThat(console.outLines().getLast()).matches("database a/b +2.00 +1.00 % .* shop");
    assertThat(console.err()).contains("showing 1 of 3 dependencies");
  }

  @Test
  void database_showsStatementsPatternsAndTheSample() throws InterruptedException {
    serve(GraphNode.Type.TYPE_DATABASE);

    assertThat(console.run("dependencies", "a/b", "--type", "database", "--exact")).isZero();

    assertThat(console.out())
        .contains("shop GET /cart", "(1 of 4)", "sample of 900 calls")
        .containsPattern("75 % +7200 .* SELECT \\?")
        .doesNotContain("send to processing");
    assertThat(((GetDependencyRequest) console.api.takeRequest()).getType())
        .isEqualTo(GraphNode.Type.TYPE_DATABASE);
    assertThat(((RankStatementsRequest) console.api.takeRequest()).getExact()).isTrue();
  }

  @Test
  void tool_showsTheDelayOfAQueue_andLinksToItsPage() {
    serve(GraphNode.Type.TYPE_MESSAGING);
    try (HeliographClient client = console.api.client(HeliographClient.Options.DEFAULT)) {
      Links links = new Links("http://host", Optional.empty());
      Toolbox tools =
          new Toolbox(McpTools.all(false), client, links, () -> Console.NOW, _ -> Optional.empty());

      String text = tools.call(tools.tool("get_dependencies"), Map.of("name", "a/b")).text();

      assertThat(text)
          .contains("time from send to processing", "mailer|900|1.000 ms")
          .containsPattern("http://host/dependencies/queue\\?.*name=a%2Fb");
    }
  }
}
