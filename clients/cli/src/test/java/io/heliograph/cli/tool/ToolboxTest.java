package io.heliograph.cli.tool;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import io.grpc.Status;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.api.v1.AcknowledgeIncidentRequest;
import io.heliograph.api.v1.AssignIncidentRequest;
import io.heliograph.api.v1.CommentOnIncidentRequest;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.PreviewSilenceRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RpcPermission;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.cli.Console;
import io.heliograph.cli.HostileApi;
import io.heliograph.cli.McpTools;
import io.heliograph.cli.SampleTelemetry;
import io.heliograph.client.FakeApi;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ToolboxTest {

  private final FakeApi api = new FakeApi();
  private final HeliographClient client = api.client(HeliographClient.Options.DEFAULT);
  private final Toolbox toolbox =
      new Toolbox(
          McpTools.all(false),
          client,
          new Links("http://host:4319", Optional.of("risk")),
          () -> Console.NOW,
          _ -> Optional.empty());

  @AfterEach
  void close() {
    client.close();
    api.close();
  }

  private Toolbox.ToolResult call(String name, Map<String, Object> arguments) {
    Tool tool =
        toolbox.tools().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    return toolbox.call(tool, arguments);
  }

  @Test
  void found_traces_come_with_a_cursor_and_a_link() throws InterruptedException {
    api.answer(
        TraceServiceGrpc.getSearchTracesMethod(),
        SearchTracesResponse.newBuilder()
            .addTraces(SampleTelemetry.summary(7))
            .setNextCursor("c8")
            .build());

    Toolbox.ToolResult answer =
        call("search_traces", Map.of("query", "{ status = error }", "since", "1h", "limit", 1));

    assertThat(answer.isError()).isFalse();
    assertThat(answer.text())
        .contains("|500.000 ms|202|2|shop POST /orders|" + String.format("%032x", 7))
        .contains("more results: cursor=c8")
        .contains("in the browser: http://host:4319/trace/TRACE?tenant=risk");
    SearchTracesRequest request = (SearchTracesRequest) api.takeRequest();
    assertThat(request.getQuery()).isEqualTo("{ status = error }");
    assertThat(request.getRange().getStartUnixNano())
        .isEqualTo(SampleTelemetry.START + 500_000_000 - 3_600_000_000_000L);
  }

  @Test
  void invalid_arguments_return_the_expected_values() {
    assertThat(call("read_trace", Map.of()))
        .isEqualTo(new Toolbox.ToolResult("trace_id: missing (expected: a string)", true));
    assertThat(call("search_traces", Map.of("limit", 1_000)).text())
        .isEqualTo("limit: 1000 (expected: 1 to 100)");
    assertThat(call("search_traces", Map.of("order", "oldest")).text())
        .isEqualTo("order: 'oldest' (expected: newest or longest)");
    assertThat(call("read_slo", Map.of("name", " ")).text())
        .isEqualTo("name: missing (expected: a string)");
    assertThat(call("search_logs", Map.of("since", "yesterday")).text())
        .startsWith("since: 'yesterday' (expected: a duration before now such as 15m");
    assertThat(call("get_changes", Map.of("max_bytes", 5_000_000)).text())
        .isEqualTo("max_bytes: 5000000 (expected: 1 to 100000)");
  }

  @Test
  void arguments_have_the_types_of_their_options_and_set_them() throws InterruptedException {
    api.answer(
        ErrorServiceGrpc.getListErrorGroupsMethod(), ListErrorGroupsResponse.getDefaultInstance());

    var _ = call("list_errors", Map.of("status", "ignored", "service", " risk ", "text", ""));

    assertThat(properties(toolbox.tool("list_errors")))
        .containsEntry("limit", Map.of("type", "integer"))
        .containsEntry(
            "status",
            Map.of("type", "string", "enum", List.of("open", "regressed", "resolved", "ignored")));
    assertThat(properties(toolbox.tool("analyze_latency")))
        .containsEntry("exact", Map.of("type", "boolean"))
        .containsEntry("tail_quantile", Map.of("type", "number"))
        .containsEntry("values", Map.of("type", "array", "items", Map.of("type", "string")));
    ListErrorGroupsRequest request = (ListErrorGroupsRequest) api.takeRequest();
    assertThat(request.getStatusList()).containsExactly(ErrorStatus.ERROR_STATUS_IGNORED);
    assertThat(request.getService()).isEqualTo("risk");
  }

  @SuppressWarnings("unchecked") // a JSON Schema
  private static Map<String, Map<String, Object>> properties(Tool tool) {
    return (Map<String, Map<String, Object>>) requireNonNull(tool.schema().get("properties"));
  }

  @Test
  void options_that_a_tool_does_not_list_are_rejected() {
    assertThat(call("read_profile", Map.of("service", "a", "pprof", "out.pb")).text())
        .startsWith("pprof: unknown argument (expected: service, type,");
    assertThat(call("read_incident", Map.of("id", "a", "resolve", true)).isError()).isTrue();
  }

  @Test
  void a_query_is_never_read_as_an_option_or_a_file() throws InterruptedException {
    api.answer(LogServiceGrpc.getSearchLogsMethod(), SearchLogsResponse.getDefaultInstance());

    for (String query : List.of("--follow --token-file=pom.xml", "@pom.xml", "\"two  spaces\"")) {
      assertThat(call("search_logs", Map.of("query", query)).isError()).isFalse();
      assertThat(((SearchLogsRequest) api.takeRequest()).getQuery()).isEqualTo(query);
    }
  }

  @Test
  void a_search_returns_one_page_and_continues_at_a_cursor() throws InterruptedException {
    api.answer(
        LogServiceGrpc.getSearchLogsMethod(),
        SearchLogsResponse.newBuilder().setNextCursor("c2").build());

    assertThat(call("search_logs", Map.of("cursor", "c1", "order", "oldest")).text())
        .contains("more results: cursor=c2");

    SearchLogsRequest request = (SearchLogsRequest) api.takeRequest();
    assertThat(request.getCursor()).isEqualTo("c1");
    assertThat(request.getOrder()).isEqualTo(SearchLogsRequest.Order.ORDER_OLDEST);
    assertThat(request.getLimit()).isEqualTo(50);
  }

  /** Assistants have rules that allow tools by name, and prompts that name their arguments. */
  @Test
  void tools_and_arguments_of_releases_still_exist() throws IOException {
    Map<String, Tool> tools = Maps.uniqueIndex(McpTools.all(true), Tool::name);
    for (String line :
        Resources.readLines(Resources.getResource("released-tools.txt"), StandardCharsets.UTF_8)) {
      List<String> names = Splitter.on(' ').splitToList(line);
      assertThat(tools).containsKey(names.getFirst());
      assertThat(properties(requireNonNull(tools.get(names.getFirst()))).keySet())
          .containsAll(names.subList(1, names.size()))
          .contains("max_bytes");
    }
  }

  @Test
  void no_argument_makes_a_reading_tool_write() {
    HostileApi.answer(api, 0);
    ApiServices.methods().stream()
        .filter(method -> method.permission() != RpcPermission.PERMISSION_READ)
        .forEach(method -> api.forget(method.call()));

    for (Tool tool : toolbox.tools()) {
      properties(tool)
          .forEach((name, schema) -> {
            for (Object value : examples(name, schema)) {
              Map<String, Object> arguments = requiredArguments(tool);
              arguments.put(name, value);

              Toolbox.ToolResult result = toolbox.call(tool, arguments);

              // The made-up trace has no span with this ID.
              assertThat(result.isError())
                  .as(tool.name() + result)
                  .isEqualTo(name.equals("span_ids"));
            }
          });
    }
  }

  private static List<?> examples(String name, Map<String, Object> schema) {
    return switch (String.valueOf(schema.get("type"))) {
      case "boolean" -> List.of(true);
      case "integer", "number" -> List.of(1);
      case "array" -> List.of(List.of("a=b"));
      default -> (List<?>) schema.getOrDefault("enum", List.of(name.equals("until") ? "1m" : "1h"));
    };
  }

  private static Map<String, Object> requiredArguments(Tool tool) {
    Map<String, Object> arguments = new HashMap<>();
    if (tool.schema().get("required") instanceof List<?> required) {
      required.forEach(name -> arguments.put((String) name, SampleTelemetry.TRACE_ID));
    }
    return arguments;
  }

  @Test
  void changing_tools_make_one_change_each() throws InterruptedException {
    HostileApi.answer(api, 0);
    Map<String, Tool> tools = Maps.uniqueIndex(McpTools.all(true), Tool::name);
    BiConsumer<String, Map<String, Object>> change =
        (name, arguments) ->
            assertThat(toolbox.call(requireNonNull(tools.get(name)), arguments).text())
                .isEqualTo("done\n");

    change.accept("acknowledge_incident", Map.of("id", "a"));
    change.accept("acknowledge_incident", Map.of("id", "a", "withdraw", true));
    change.accept("assign_incident", Map.of("id", "a"));
    change.accept("assign_incident", Map.of("id", "a", "assignee", "Ada"));
    change.accept("comment_on_incident", Map.of("id", "a", "text", "--resolve", "all_teams", true));

    assertThat(((AcknowledgeIncidentRequest) api.takeRequest()).getWithdraw()).isFalse();
    assertThat(((AcknowledgeIncidentRequest) api.takeRequest()).getWithdraw()).isTrue();
    assertThat(((AssignIncidentRequest) api.takeRequest()).getAssignee()).isEmpty();
    assertThat(((AssignIncidentRequest) api.takeRequest()).getAssignee()).isEqualTo("Ada");
    assertThat(api.takeRequest())
        .isEqualTo(
            CommentOnIncidentRequest.newBuilder()
                .setId("a")
                .setText("--resolve")
                .setAllTeams(true)
                .build());
    assertThat(toolbox.tools()).allMatch(Tool::isReadOnly).hasSize(tools.size() - 4);
  }

  @Test
  void a_silence_takes_its_matchers_and_its_end() throws InterruptedException {
    HostileApi.answer(api, 0);
    api.answer(
        DocumentServiceGrpc.getPutDocumentMethod(), PutDocumentResponse.getDefaultInstance());
    Tool silence = McpTools.all(true).getLast();

    assertThat(
            toolbox
                .call(silence, Map.of("matchers", List.of("a=b c"), "end", "2h", "owner", "risk"))
                .text())
        .contains("until 2023-11-15 00:13:20 UTC");

    PreviewSilenceRequest preview = (PreviewSilenceRequest) api.takeRequest();
    assertThat(preview.getMatchers(0).getValue()).isEqualTo("b c");
    assertThat(preview.getTeam()).isEqualTo("risk");
  }

  @Test
  void server_rejections_are_returned_as_tool_results() {
    assertThat(call("get_changes", Map.of()).text()).startsWith("the server does not support this");

    api.fail(
        TraceServiceGrpc.getSearchTracesMethod(),
        Status.INVALID_ARGUMENT.withDescription("position 3: x (expected: a field)"));
    assertThat(call("search_traces", Map.of("query", "{ x")))
        .isEqualTo(new Toolbox.ToolResult("position 3: x (expected: a field)", true));
  }

  @Test
  void changes_are_queried_against_the_same_range_earlier() throws InterruptedException {
    api.answer(
        CorrelationServiceGrpc.getGetChangesMethod(), GetChangesResponse.getDefaultInstance());

    assertThat(call("get_changes", Map.of("against", "7d")).isError()).isFalse();

    GetChangesRequest request = (GetChangesRequest) api.takeRequest();
    assertThat(request.getRange().getStartUnixNano() - request.getBaseline().getStartUnixNano())
        .isEqualTo(7 * 86_400_000_000_000L);
  }

  @Test
  void root_cause_reports_weak_evidence_and_precedes_the_changes() throws InterruptedException {
    RootCause.Builder cause = RootCause.newBuilder().setWeak(true);
    cause.getRangeBuilder().setStartUnixNano(60_000_000_000L).setEndUnixNano(120_000_000_000L);
    cause
        .addSuspectsBuilder()
        .setService("risk")
        .addDetailsBuilder()
        .setText("Calls are slow")
        .addTraceIds("ab12");
    api.answer(
        CorrelationServiceGrpc.getFindRootCauseMethod(),
        FindRootCauseResponse.newBuilder().setRootCause(cause).build());
    api.answer(
        CorrelationServiceGrpc.getGetChangesMethod(),
        GetChangesResponse.newBuilder().setRootCause(cause).build());

    assertThat(call("find_root_cause", Map.of("service", "shop")).text())
        .containsSubsequence(
            "the evidence is weak",
            "1. risk",
            "Calls are slow",
            "analysed 1970-01-01 00:01:00 to 00:02:00 UTC",
            "/trace/ab12");
    assertThat(((FindRootCauseRequest) api.takeRequest()).getService()).isEqualTo("shop");
    assertThat(call("get_changes", Map.of()).text()).containsSubsequence("1. risk", "p99");
  }

  /** Tests every tool with responses whose strings try to close the telemetry tag. */
  @Test
  void no_server_response_escapes_the_telemetry_delimiter() {
    for (int variant = 0; variant < 7; variant++) {
      HostileApi.answer(api, variant);
      for (Tool tool : toolbox.tools()) {
        Toolbox.ToolResult answer = toolbox.call(tool, requiredArguments(tool));

        assertThat(answer.isError()).as(tool.name() + answer).isFalse();
        assertThat(answer.text()).as(tool.name()).containsOnlyOnce("</telemetry>");
        assertThat(answer.text().codePoints().filter(point -> point != '\n'))
            .noneMatch(Character::isISOControl);
      }
    }
  }

  @Test
  void errorsSinceTheLatestDeploy_reportThatNoDeployIsRecorded() throws InterruptedException {
    api.answer(
        ErrorServiceGrpc.getListErrorGroupsMethod(), ListErrorGroupsResponse.getDefaultInstance());

    assertThat(call("list_errors", Map.of("since_deploy", "latest")).text())
        .contains("no deploy is recorded");

    ListErrorGroupsRequest request = (ListErrorGroupsRequest) api.takeRequest();
    assertThat(request.getSinceDeploy()).isTrue();
    assertThat(request.getVersion()).isEmpty();
  }
}
