package io.heliograph.server;

import static io.heliograph.server.TestJson.JSON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.api.v1.RpcPermission;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.cli.McpTools;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Tool;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.server.TenantQuestions.Kind;
import io.heliograph.server.TenantQuestions.Question;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.UnusedPort;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member of a team calls every RPC, HTTP route and MCP tool of a cluster with two shards, and
 * sees nothing of {@link OkapiTelemetry}. An administrator sends each request first, which fills
 * the caches and shows that the request can detect a leak.
 */
@Timeout(300)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HiddenServicesIT {
  private static final String ADMIN_TOKEN = "a".repeat(64);
  private static final Pattern DENIED = Pattern.compile("(?s)(PERMISSION_DENIED|403): .*");
  private static final Pattern BASE64 = Pattern.compile("\"([A-Za-z0-9+/]{12,}+)=*\"");

  /**
   * The requests that show no hidden string to an administrator either: they return only numbers,
   * or name a visible item.
   */
  private static final Pattern WITHOUT_HIDDEN_STRINGS =
      Pattern.compile(
          ".*/(Get(Spans|LogContext|LogHistogram|Document|Slo|Incident(Timeline)?|Expectation|Operations|TimeBreakdown)|PlanExport|ExportIncident|PreviewSlo"
              + "|dropped-spans|List(ClockOffsets|DocumentVersions|DroppedSpans|Pods|Rollouts|Secrets)|spans(/metrics)?|clocks|pods|slos(/:)?|documents/.*|secrets|incidents/:.*"
              + "|GetProfile|DownloadProfile|ListProfileAttributes|pprof"
              + "|time-breakdown|expectations|index/stats|api/metrics/.*|operations|remoteServices)|list_(clock_offsets|pods)|read_(incident|slo|profile)|export_incident");

  /** The routes and tools of RPCs that do not support scopes. */
  private static final Pattern UNSUPPORTED =
      Pattern.compile(
          ".*/(usage|error-grouping|query-plan|slow-queries|retention/.*)|get_retention");

  private static final Closeables OPEN = new Closeables();
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Multiset<String> VERSIONS = HashMultiset.create();
  private static HeliographServer front;
  private static ManagedChannel connection;
  private static QuestionClient administrator;
  private static QuestionClient member;
  private static QuestionClient setup;
  private static Map<String, String> variables;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    LocalBrokers brokers =
        OPEN.add(LocalBrokers.start(Files.createDirectory(directory.resolve("kafka")), 1));
    Map<String, String> settings =
        Map.of(
            "ingest-log.kafka.replicas",
            "1",
            "storage.sample-rows",
            "1",
            "query.estimate-after",
            "0s",
            "auth.enabled",
            "true",
            "auth.admin-token-file",
            Files.writeString(directory.resolve("admin.token"), ADMIN_TOKEN).toString());
    front =
        OPEN.add(
                ShardedServers.start(
                    new ClusterFixture(brokers, directory), 2, settings, InstantSource.system()))
            .front();
    connection =
        NettyChannelBuilder.forAddress("127.0.0.1", front.queryPort()).usePlaintext().build();
    ReflectedGrpc grpc =
        ReflectedGrpc.of(GatedServer.with(connection, GatedServer.bearer(ADMIN_TOKEN)));
    administrator =
        new QuestionClient(HTTP, grpc, connection, front.queryPort(), ADMIN_TOKEN, false);
    setup = new QuestionClient(HTTP, grpc, connection, front.queryPort(), ADMIN_TOKEN, true);
    awaitResponse("ClusterService/ChangeShards", "{add: [{number: 1}], now: true}", _ -> true);
    awaitResponse("LogService/ListLogFields", "{}", text -> text.contains("complete"));
    for (String team : List.of("zebra", "okapi")) {
      createDocuments(team);
    }
    String token =
        field(
            "secret",
            call(
                "AccessService/CreateToken",
                "{name: 'member', grant: {rights: ['RIGHT_READ', 'RIGHT_WRITE'], teamTenant: 'default', teams: ['zebra']}}"));
    member = new QuestionClient(HTTP, grpc, connection, front.queryPort(), token, false);
    Instant time = Instant.now().minusSeconds(120);
    send(time, 6);
    variables =
        new ZebraTelemetry(time)
            .variables(field("id", call("LogService/SearchLogs", "{query: 'order'}")));
    createRulesWithoutTeam();
    awaitResponse("DetectionService/GetDetectionHealth", "{}", text -> text.contains("okapi"));
  }

  /** Their results have no job, or that of a visible service. */
  private static void createRulesWithoutTeam() throws Exception {
    String sum = "expr: sum by (okapi_point) (okapi_depth)";
    put(
        "rule-file",
        "okapi",
        "{'text': 'groups: [{name: $, interval: 5s, rules: [{record: $_sum, %1$s}, {alert: $, %1$s}, {record: $_job, %1$s, labels: {job: zebra-shop}}]}]'}"
            .formatted(sum));
    put(
        "alert-silence",
        "okapi",
        "{'matchers': [{'name': 'alertname', 'comparison': 'COMPARISON_EQUAL', 'value': '$'}], 'endUnixNano': '9000000000000000000'}");
    awaitResponse(
        "MetricService/ListSeries",
        "{}",
        text -> text.contains("okapi_job") && text.contains("heliograph_alert_value"));
  }

  @Test
  @Order(5)
  void preview_of_a_silence_reveals_no_hidden_alert() throws Exception {
    String all = "{matchers: [{name: 'alertname', comparison: 'COMPARISON_MATCHES', value: '.+'}]}";
    awaitResponse("AlertService/PreviewSilence", all, HiddenServicesIT::reveals);

    assertThat(
            member.response(
                new Question(Kind.DATA, "heliograph.v1.AlertService/PreviewSilence", all)))
        .contains("zebra")
        .matches(text -> !reveals(text), "reveals nothing");
  }

  @Test
  @Order(6)
  void work_on_a_shared_incident_reveals_nothing_of_other_teams() throws Exception {
    put(
        "incident",
        "shared",
        "{'incident': {'id': '$', 'openedUnixNano': %d, 'findings': [{'service': 'zebra-shop'}, {'service': 'okapi-shop'}, {'service': 'okapi-mail'}]}}"
            .formatted(UnixNanos.of(Instant.now())));
    put(
        "alert-receiver",
        "okapi",
        "{'type': 'TYPE_WEBHOOK', 'url': 'http://127.0.0.1:%d'}"
            .formatted(OPEN.add(UnusedPort.reserve()).number()));
    String hiddenRecord =
        field("id", call("LogService/SearchLogs", "{query: 'service:okapi-shop'}"));
    for (String change :
        List.of(
            "CommentOnIncident {id: 'shared', text: 'okapi-shop is down'}",
            "CommentOnIncident {id: 'shared', text: 'for everybody', allTeams: true}",
            "CommentOnIncident {id: 'zebra', text: 'only about zebra'}",
            "PinToIncident {id: 'shared', allTeams: true, pin: {logId: '" + hiddenRecord + "'}}",
            "PinToIncident {id: 'zebra', pin: {logId: '" + hiddenRecord + "'}}",
            "PinToIncident {id: 'zebra', pin: {chart: {expression: 'okapi_depth', range: {startUnixNano: 1, endUnixNano: 2}}}}",
            "PinToIncident {id: 'zebra', pin: {traceId: '" + variables.get("trace") + "'}}",
            "DetachSymptom {id: 'shared', service: 'okapi-mail'}")) {
      String[] parts = change.split(" ", 2);
      var _ = call("IncidentService/" + parts[0], parts[1]);
    }
    awaitResponse(
        "IncidentService/GetIncidentTimeline",
        "{id: 'shared'}",
        text -> text.contains("notify okapi"));

    assertThat(asMember("CommentOnIncident", "{id: 'shared', text: 'our own'}"))
        .contains("entryId");
    assertThat(asMember("PinToIncident", "{id: 'zebra', pin: {logId: '" + hiddenRecord + "'}}"))
        .startsWith("NOT_FOUND");
    assertThat(asMember("CommentOnIncident", "{id: 'okapi', text: 'x'}")).startsWith("NOT_FOUND");
    assertThat(asMember("ResolveIncident", "{id: 'shared'}")).matches(DENIED);
    assertThat(asMember("MergeIncidents", "{id: 'zebra', intoId: 'shared'}")).matches(DENIED);
    assertThat(asMember("DetachSymptom", "{id: 'shared', service: 'zebra-shop'}")).matches(DENIED);
    for (String rpc : List.of("GetIncidentTimeline", "ExportIncident")) {
      assertThat(call("IncidentService/" + rpc, "{id: 'zebra'}"))
          .matches(HiddenServicesIT::reveals);
      assertThat(asMember(rpc, "{id: 'shared'}"))
          .contains("for everybody", "our own", "outside your scope")
          .matches(text -> !reveals(text), "reveals nothing");
      assertThat(asMember(rpc, "{id: 'zebra'}"))
          .contains("only about zebra", "not in your scope", "pinned a trace: zebra")
          .matches(text -> !reveals(text), "reveals nothing");
    }
  }

  @Test
  @Order(5)
  void a_hidden_service_has_no_profiles_also_as_a_baseline() throws Exception {
    String selection = "selection: {service: '%s', range: " + variables.get("range") + "}";
    Map<String, String> requests =
        Map.of(
            "GetProfile",
                "{" + selection.formatted("zebra-shop") + ", baseline: {service: 'okapi-shop'}}",
            "ListProfileAttributes", "{" + selection.formatted("okapi-shop") + "}");
    for (Map.Entry<String, String> request : requests.entrySet()) {
      String rpc = "ProfileService/" + request.getKey();
      awaitResponse(rpc, request.getValue(), text -> text.matches("(?s).*okapi(.order|-host).*"));
      assertThat(
              member.response(new Question(Kind.DATA, "heliograph.v1." + rpc, request.getValue())))
          .doesNotMatch(QuestionClient.FAILED)
          .matches(
              text -> !reveals(text.replace("okapi-shop", "")), "reveals only the requested name");
    }
  }

  private static String asMember(String rpc, String json) throws Exception {
    return member.response(new Question(Kind.DATA, "heliograph.v1.IncidentService/" + rpc, json));
  }

  @Test
  @Order(5)
  void no_response_reveals_the_hosts_and_pods_of_others() throws Exception {
    put("access-team", "zebra", "{'services': ['$-*'], 'pods': ['$/*'], 'hosts': ['$-*']}");
    for (String team : List.of("zebra", "okapi")) {
      for (String gauge :
          List.of(
              TeamsIT.gauge("k8s_node_memory_working_set_bytes", "k8s.node.name=#-node", ""),
              TeamsIT.gauge(
                  "k8s_pod_memory_working_set_bytes",
                  "k8s.node.name=zebra-node k8s.namespace.name=# k8s.pod.name=#-kubelet",
                  ""),
              TeamsIT.gauge(
                  "node_memory_MemTotal_bytes",
                  "service.name=node service.instance.id=#-exporter:9100",
                  ""),
              TeamsIT.gauge("kube_pod_info", "service.name=state", "namespace=# pod=#-state"))) {
        export("/v1/metrics", gauge.replace("#", team));
      }
    }
    for (String rpc :
        List.of(
            "HostService/ListHosts {}",
            "HostService/ListHosts {pods: true}",
            "MetricService/ListSeries {}")) {
      String[] parts = rpc.split(" ", 2);
      awaitResponse(parts[0], parts[1], text -> text.matches("(?s).*okapi-(exporter|kubelet).*"));
      assertThat(member.response(new Question(Kind.DATA, "heliograph.v1." + parts[0], parts[1])))
          .containsPattern("zebra-(exporter|kubelet)")
          .matches(text -> !reveals(text), "reveals nothing");
    }
    checkRoutes(question ->
        question
            .subject()
            .matches(".*(MetricService|HostService|PodService|/prometheus/|/hosts|/pods).*"));
  }

  @AfterAll
  static void stop() {
    HTTP.shutdownNow();
    connection.shutdownNow();
    OPEN.close();
  }

  private static void createDocuments(String team) throws Exception {
    put("access-team", team, "{'services': ['$-*', 'unknown_service']}");
    put("dashboard", team, "{'team': '$', 'title': '$'}");
    put(
        "incident",
        team,
        "{'incident': {'id': '$', 'title': '$', 'startUnixNano': %d, 'findings': [{'service': '$-shop'}]}}"
            .formatted(UnixNanos.of(Instant.now())));
    put("alert-rule", team, "{'team': '$', 'title': '$', 'expression': '$_depth'}");
    put(
        "slo",
        team,
        "{'team': '$', 'title': '$', 'service': '$-shop', 'requests': {}, 'targetPercent': 99}");
    var _ = call("NoteService/CreateNote", "{text: '$', service: '$-shop'}".replace("$", team));
  }

  private static void put(String kind, String name, String json) throws Exception {
    var _ =
        call(
            "DocumentService/PutDocument",
            "{key: {kind: '%s', name: '%s'}, baseVersion: %d, json: '%s'}"
                .formatted(
                    kind,
                    name,
                    VERSIONS.add(kind + "/" + name, 1),
                    json.replace("$", name).replace('\'', '"')));
  }

  private static void send(Instant time, int furtherServices) throws Exception {
    for (Message request : new OkapiTelemetry(time).requests(furtherServices)) {
      String type = request.getDescriptorForType().getFullName();
      String method = type.replaceAll("Export(\\w+)Request", "$1/Export");
      assertThat(
              administrator.response(
                  new Question(Kind.DATA, method, JsonFormat.printer().print(request))))
          .isEqualTo("{}");
    }
    ZebraTelemetry visible = new ZebraTelemetry(time);
    for (var request :
        Iterables.concat(
            visible.requests().entrySet(), Map.of("/v1/traces", visible.message()).entrySet())) {
      export(request.getKey(), request.getValue());
    }
    export(ZebraTelemetry.PROFILES_PATH, visible.profiles());
    // Its sample is linked to a visible span.
    export(ZebraTelemetry.PROFILES_PATH, visible.profiles().replace("zebra", "okapi"));
  }

  private static void export(String path, String json) throws Exception {
    HttpRequest export =
        GatedServer.request(
            front.otlpHttpPort(), "POST", path, json, GatedServer.bearer(ADMIN_TOKEN));
    assertThat(HTTP.send(export, HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
  }

  /** A small sample has every failure, so it omits something only if there are ordinary items. */
  private static void sendOrdinaryItems(Instant time) throws Exception {
    String span =
        "{'traceId': '%2$032x', 'spanId': '%2$016x', 'name': 'poll', 'startTimeUnixNano': %1$d, 'endTimeUnixNano': %1$d}";
    String record = "{'timeUnixNano': %1$d, 'severityNumber': 9, 'body': {'intValue': %2$d}}";
    export("/v1/traces", ordinaryItems("Spans", "spans", span, time));
    export("/v1/logs", ordinaryItems("Logs", "logRecords", record, time));
  }

  private static String ordinaryItems(String signal, String field, String item, Instant time) {
    List<String> resources = new ArrayList<>();
    for (String service : List.of("zebra-shop", "okapi-shop")) {
      int first = 1_000 * (resources.size() + 1);
      String items =
          IntStream.range(first, first + (resources.isEmpty() ? 200 : 20))
              .mapToObj(number -> item.formatted(UnixNanos.of(time), number))
              .collect(Collectors.joining(","));
      resources.add(
          "{'resource': {'attributes': [{'key': 'service.name', 'value': {'stringValue': '%s'}}]}, 'scope%s': [{'%s': [%s]}]}"
              .formatted(service, signal, field, items));
    }
    return "{'resource%s': %s}".formatted(signal, resources).replace('\'', '"');
  }

  private static String call(String rpc, String json) throws Exception {
    String response = setup.response(new Question(Kind.DATA, "heliograph.v1." + rpc, json));
    assertThat(response).as(json).doesNotMatch(QuestionClient.FAILED);
    return response;
  }

  private static void awaitResponse(String rpc, String json, Predicate<String> condition) {
    await()
        .atMost(Duration.ofSeconds(90))
        .untilAsserted(() -> assertThat(call(rpc, json)).matches(condition));
  }

  private static String field(String name, String json) throws IOException {
    return JSON.readTree(json).findValue(name).asString();
  }

  /** Whether a response has the hidden word as text, in a trace ID, or in bytes. */
  private static boolean reveals(String response) {
    Stream<String> decoded =
        BASE64
            .matcher(response)
            .results()
            .map(found -> found.group(1))
            .filter(text -> text.length() % 4 != 1)
            .map(text -> new String(Base64.getDecoder().decode(text), ISO_8859_1));
    return Stream.concat(Stream.of(response), decoded)
        .anyMatch(Pattern.compile("(?i)okapi|6f6b617069").asPredicate());
  }

  @Test
  @Order(1)
  void no_response_reveals_new_or_summarized_data() throws Exception {
    checkRoutes(_ -> true);
    var _ = call("AdminService/Flush", "{}");
    awaitResponse(
        "ErrorService/ListErrorGroups",
        "{range: " + variables.get("range") + "}",
        text -> !text.contains("pagesDecoded"));
    // The other routes only translate these RPCs.
    checkRoutes(question -> question.subject().startsWith("heliograph.v1."));
  }

  private static void checkRoutes(Predicate<Question> isSelected) throws Exception {
    Map<String, ApiMethod> rpcs =
        Maps.uniqueIndex(ApiServices.methods(), rpc -> rpc.call().getFullMethodName());
    assertThat(TenantQuestions.all()).extracting(Question::subject).containsAll(rpcs.keySet());
    SoftAssertions softly = new SoftAssertions();
    for (Question open : TenantQuestions.all().stream().filter(isSelected).toList()) {
      Question question = open.with(variables);
      ApiMethod rpc = rpcs.get(question.subject());
      if (rpc == null ? UNSUPPORTED.matcher(question.subject()).matches() : !rpc.supportsScopes()) {
        softly.assertThat(member.response(question)).as(question.subject()).matches(DENIED);
      } else if (question.kind() == Kind.DATA
          && (rpc == null || rpc.permission() == RpcPermission.PERMISSION_READ)) {
        check(
            question.subject(),
            administrator.response(question),
            member.response(question),
            softly);
        softly
            .assertThat(responseAbout("okapi", question))
            .as("%s for a hidden name", question.subject())
            .isEqualTo(responseAbout("tapir", question));
      } else if (question.kind() != Kind.TAIL && question.kind() != Kind.ENDLESS) {
        softly
            .assertThat(member.response(question))
            .as(question.subject())
            .matches(text -> !reveals(text));
      }
    }
    softly.assertAll();
  }

  private static void check(String subject, String whole, String scoped, SoftAssertions softly) {
    softly
        .assertThat(scoped)
        .as(subject)
        .doesNotMatch(QuestionClient.FAILED)
        .matches(text -> !reveals(text), "reveals nothing");
    softly
        .assertThat(reveals(whole) || WITHOUT_HIDDEN_STRINGS.matcher(subject).matches())
        .as("%s can detect a leak", subject)
        .isTrue();
  }

  /** A request for a hidden name must not differ from one for a name that does not exist. */
  private static String responseAbout(String name, Question question) throws Exception {
    if (!question.request().contains("zebra")) {
      return "";
    }
    String response =
        member.response(
            new Question(
                question.kind(), question.subject(), question.request().replace("zebra", name)));
    return QuestionClient.VOLATILE
        .matcher(response)
        .replaceAll("")
        .replace(name, "")
        .replaceAll("\\d{19}", "");
  }

  @Test
  @Order(2)
  void no_mcp_tool_reveals_a_hidden_service() {
    String trace = requireNonNull(variables.get("trace"));
    Map<String, Map<String, Object>> arguments =
        Map.ofEntries(
            Map.entry("read_trace", Map.of("trace_id", trace)),
            Map.entry("compare_traces", Map.of("trace_id", trace, "other_trace_id", trace)),
            Map.entry("correlate", Map.of("what", trace)),
            Map.entry("analyze", Map.of("query", "{} | count_over_time() by (name)")),
            Map.entry("explain_difference", Map.of("query", "{ status = error }")),
            Map.entry("analyze_latency", Map.of("operation", "{}", "by", "name")),
            Map.entry("query_metrics", Map.of("promql", "last_over_time(zebra_depth[1h])")),
            Map.entry("read_error", Map.of("id", "e0160330166bc641")),
            Map.entry("read_incident", Map.of("id", "zebra")),
            Map.entry("export_incident", Map.of("id", "zebra")),
            Map.entry("read_profile", Map.of("service", "zebra-shop")),
            Map.entry("read_slo", Map.of("name", "zebra")),
            Map.entry("list_pods", Map.of("service", "zebra-shop")));
    Toolbox whole = toolbox(administrator);
    Toolbox scoped = toolbox(member);
    SoftAssertions softly = new SoftAssertions();
    for (Tool tool : whole.tools()) {
      Map<String, Object> given = arguments.getOrDefault(tool.name(), Map.of());
      String all = whole.call(tool, given).text();
      Toolbox.ToolResult result = scoped.call(scoped.tool(tool.name()), given);
      if (UNSUPPORTED.matcher(tool.name()).matches()) {
        softly.assertThat(result.text()).matches(DENIED);
      } else {
        check(tool.name(), all, (result.isError() ? "ERROR: " : "") + result.text(), softly);
      }
    }
    softly.assertAll();
  }

  private static Toolbox toolbox(QuestionClient user) {
    HeliographClient client =
        OPEN.add(
            HeliographClient.connect(
                "127.0.0.1:" + user.port(),
                HeliographClient.Options.DEFAULT,
                Credentials.NONE.withToken(user.token())));
    return new Toolbox(
        McpTools.all(false),
        client,
        new Links("http://127.0.0.1", Optional.empty()),
        InstantSource.system(),
        _ -> Optional.empty());
  }

  @Test
  @Order(4)
  void no_estimate_reveals_a_hidden_service() throws Exception {
    Instant time = Instant.now().minusSeconds(90);
    sendOrdinaryItems(time);
    send(time, 6);
    var _ = call("AdminService/Flush", "{}");
    Map<String, String> queries =
        Map.of(
            "TraceService/QueryTraceMetrics",
            "{} | rate() by (resource.service.name)",
            "LogService/QueryLogs",
            "sum by (service_name) (count_over_time({service_name=~\".+\"}[2h]))");
    for (Map.Entry<String, String> query : queries.entrySet()) {
      String request =
          "{query: '%s', range: %s, accuracy: 'ACCURACY_ESTIMATE'}"
              .formatted(query.getValue(), variables.get("range"));
      awaitResponse(
          query.getKey(), request, text -> text.contains("sampledItems") && reveals(text));
      assertThat(
              member.response(new Question(Kind.DATA, "heliograph.v1." + query.getKey(), request)))
          .contains("\"estimate\"", "zebra")
          .doesNotContain("sampledItems", "representedItems")
          .matches(text -> !reveals(text), "reveals nothing");
    }
  }

  @Test
  @Order(3)
  void no_tail_reveals_a_hidden_service() throws Exception {
    int sent = 0;
    for (Question question : TenantQuestions.all()) {
      if (question.kind() == Kind.TAIL && !question.subject().matches(".*[iI]ngest.*")) {
        Queue<String> whole = administrator.follow(question);
        Queue<String> scoped = member.follow(question);
        // A tail starts some time after its request. Hidden data is sent between two visible items.
        while (whole.stream().noneMatch(HiddenServicesIT::reveals)
            || scoped.stream().filter(text -> text.contains("zebra")).count() < 2) {
          send(Instant.now().minusSeconds(++sent), 0);
          for (String team : List.of("okapi", "zebra")) {
            put("dashboard", team + sent, "{'team': '" + team + "'}");
          }
        }
        assertThat(scoped).as(question.subject()).noneMatch(HiddenServicesIT::reveals);
      }
    }
  }
}
