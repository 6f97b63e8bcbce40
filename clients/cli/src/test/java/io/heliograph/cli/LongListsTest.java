package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Dependency;
import io.heliograph.api.v1.DependencyServiceGrpc;
import io.heliograph.api.v1.DroppedSpanServiceGrpc;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.GetServiceGraphResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.ListDroppedSpansResponse;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.ListSlosResponse;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SloServiceGrpc;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.text.Terminal;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of 600 rows, whose abnormal ones are the last that the server returns. */
class LongListsTest {
  private static final Terminal TERMINAL = new Terminal(200, false);

  @AutoClose private final Console console = new Console();

  private static <T> List<T> rows(int limit, IntFunction<T> row) {
    return IntStream.range(0, Math.min(limit, 600)).mapToObj(row).toList();
  }

  /** The first is the busiest, and the last is the second busiest. */
  private static Service service(int number) {
    return Service.newBuilder()
        .setName("item-" + number)
        .setRequests(SpanMetrics.newBuilder().setSpanCount(number == 0 ? 1_000 : number))
        .build();
  }

  private static GraphNode node(GraphNode.Type type, int number) {
    return GraphNode.newBuilder().setType(type).setName("item-" + number).build();
  }

  @BeforeEach
  void stubServices() {
    console.api.answer(
        TraceServiceGrpc.getListServicesMethod(),
        ListServicesResponse.newBuilder()
            .addAllServices(rows(600, LongListsTest::service))
            .build());
    console.api.answer(
        TraceServiceGrpc.getGetServiceGraphMethod(),
        GetServiceGraphResponse.newBuilder()
            .addAllCalls(
                rows(
                    600,
                    i ->
                        ServiceCalls.newBuilder()
                            .setTo(node(GraphNode.Type.TYPE_DATABASE, i))
                            .build()))
            .build());
    console.api.answer(
        DroppedSpanServiceGrpc.getListDroppedSpansMethod(),
        ListDroppedSpansResponse.getDefaultInstance());
    console.api.answerBy(
        StateServiceGrpc.getListStatesMethod(),
        request ->
            List.of(
                request.getSubjects() == ListStatesRequest.Subjects.SUBJECTS_SERVICES
                    ? failing(GraphNode.Type.TYPE_SERVICE, 113)
                    : failing(GraphNode.Type.TYPE_DATABASE, 1)));
  }

  private static ListStatesResponse failing(GraphNode.Type type, int count) {
    return ListStatesResponse.newBuilder()
        .addAllStates(
            rows(
                count,
                i ->
                    SubjectState.newBuilder()
                        .setNode(node(type, 599 - i))
                        .setState(SubjectState.State.STATE_FAILING)
                        .build()))
        .build();
  }

  @BeforeEach
  void stubOtherLists() {
    IntFunction<Host> host =
        i ->
            Host.newBuilder()
                .setName("item-" + i)
                .putUsage("disk_utilization", i == 599 ? 0.95 : 0.5)
                .addAllServices(rows(10, n -> "s" + n))
                .build();
    IntFunction<Dependency> dependency =
        i -> Dependency.newBuilder().setNode(node(GraphNode.Type.TYPE_DATABASE, i)).build();
    IntFunction<ErrorGroup> group =
        i ->
            ErrorGroup.newBuilder()
                .setId("item-" + i)
                .setState(ErrorGroupState.newBuilder().setStatus(ErrorStatus.ERROR_STATUS_OPEN))
                .setRisingSinceUnixNano(i == 599 ? 1 : 0)
                .build();
    console.api.answerBy(
        HostServiceGrpc.getListHostsMethod(),
        request ->
            List.of(
                ListHostsResponse.newBuilder()
                    .addAllHosts(rows(request.getLimit(), host))
                    .setTotalCount(600)
                    .build()));
    console.api.answerBy(
        DependencyServiceGrpc.getListDependenciesMethod(),
        request ->
            List.of(
                ListDependenciesResponse.newBuilder()
                    .addAllDependencies(rows(request.getLimit(), dependency))
                    .setTotal(600)
                    .build()));
    console.api.answerBy(
        ErrorServiceGrpc.getListErrorGroupsMethod(),
        request ->
            List.of(
                ListErrorGroupsResponse.newBuilder()
                    .addAllGroups(rows(request.getLimit(), group))
                    .setTotal(600)
                    .build()));
    console.api.answer(
        SloServiceGrpc.getListSlosMethod(),
        ListSlosResponse.newBuilder()
            .addAllSlos(
                rows(
                    600,
                    i -> SloStatus.newBuilder().setName("item-" + i).setAtRisk(i == 599).build()))
            .build());
  }

  private String call(String tool, Map<String, Object> arguments) {
    try (HeliographClient client = console.api.client(HeliographClient.Options.DEFAULT)) {
      Toolbox tools =
          new Toolbox(
              McpTools.all(false),
              client,
              new Links("http://127.0.0.1", Optional.empty()),
              () -> Console.NOW,
              _ -> Optional.empty());
      return tools.call(tools.tool(tool), arguments).text();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "services, list_services, services",
    "services --calls, list_services, calls",
    "hosts, list_hosts, hosts",
    "dependencies, get_dependencies, dependencies",
    "errors, list_errors, error groups",
    "slos, list_slos, SLOs"
  })
  void a_short_list_starts_with_the_abnormal_row_and_reports_the_rest(
      String command, String tool, String noun) {
    assertThat(console.run((command + " --limit 2").split(" "))).isZero();

    assertThat(console.outLines()).hasSize(3).element(1).asString().contains("item-599");
    assertThat(console.err()).contains("showing 2 of 600 " + noun, "--limit", "--team");
    assertThat(call(tool, Map.of("limit", 2)))
        .contains("item-599", "showing 2 of 600 " + noun, "larger limit");
  }

  @Test
  void only_a_terminal_shortens_a_list_by_default() {

    console.run(TERMINAL, "services");
    assertThat(console.outLines()).hasSize(51);
    assertThat(console.err()).contains("showing 50 of 600 services, and 50 of 113 abnormal ones");

    console.run("services");
    assertThat(console.outLines()).hasSize(601);
    assertThat(console.err()).doesNotContain("showing");

    console.run(TERMINAL, "services", "-o", "json");
    assertThat(console.outLines()).hasSize(600).first().asString().contains("item-0");
  }

  @Test
  void json_and_an_explicit_sort_keep_the_order_of_the_server() {
    console.run("hosts", "--limit", "1", "-o", "json");
    assertThat(console.outLines()).singleElement().asString().contains("item-0");
    assertThat(console.err()).contains("showing 1 of 600");

    console.run(TERMINAL, "hosts", "--sort", "name");
    assertThat(console.outLines().get(1)).startsWith("item-0").endsWith("s0, s1, s2 and 7 more");
  }

  @Test
  void a_tool_counts_only_the_rows_that_fit_its_bytes() {
    String text = call("list_hosts", Map.of("limit", 600, "max_bytes", 2_000));

    long shown = text.lines().filter(line -> line.startsWith("item-")).count();
    assertThat(text).contains("showing " + shown + " of 600 hosts; retry with a larger max_bytes");
  }

  @Test
  void a_filter_is_sent_as_a_header_and_kept_in_links() throws InterruptedException {
    assertThat(console.run("slos", "--namespace", "café")).isZero();
    assertThat(call("list_slos", Map.of("team", "payments"))).contains("/slos?team=payments");

    for (String expected : List.of("namespace=caf%C3%A9", "team=payments")) {
      assertThat(console.api.takeHeader("x-heliograph-filter")).isEqualTo(expected);
    }
  }

  @Test
  void two_filters_are_rejected() {
    assertThat(console.run("services", "--team", "a", "--namespace", "b"))
        .isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(call("list_services", Map.of("team", "a", "service_namespace", "b")))
        .contains("only one of");
  }
}
