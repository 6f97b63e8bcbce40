package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentRequest;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListSlosRequest;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SloServiceGrpc;
import io.heliograph.api.v1.StateCorrection;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.team.Teams;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The services {@code shop/api}, {@code billing/api}, {@code shop/web}, {@code shop-legacy} and one
 * whose name is {@code shop/old}, for ten minutes. Only the second shard has billing, which stops
 * after seven minutes. Each {@code api} throws an exception in its first request.
 */
@Tag("slow")
class NamesakesTest {

  private static final long MINUTE = 60_000_000_000L;
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final TimeRange RANGE =
      TimeRange.newBuilder().setStartUnixNano(START).setEndUnixNano(START + 10 * MINUTE).build();

  private ShardedFixture cluster;
  private QueryFixture front;
  private Channel channel;
  private int traces;

  @BeforeEach
  void send(@TempDir Path directory) {
    cluster = AnalysisFixture.cluster(directory, 2);
    front = cluster.front();
    channel = front.channel();
    cluster.advance(Duration.ofMinutes(10));
    front.server.detection.now = Instant.EPOCH.plusNanos(START + 10 * MINUTE);
    send(0, resource("shop", "api"), 10, resource("shop", "web"));
    send(1, resource("billing", "api"), 7, resource("", "shop-legacy"));
    send(0, resource("", "shop/old"), 10, resource("", "shop-legacy"));
    cluster.tick();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static Resource resource(String namespace, String name) {
    Resource.Builder resource = Telemetry.resource(name).toBuilder();
    return (namespace.isEmpty()
            ? resource
            : resource
                .addAttributes(Telemetry.text("service.namespace", namespace))
                .addAttributes(Telemetry.text("host.name", namespace + "-host")))
        .build();
  }

  /** Sends 30 calls per minute. */
  private void send(int shard, Resource callee, int minutes, Resource caller) {
    TracesData.Builder data = TracesData.newBuilder();
    var clients = data.addResourceSpansBuilder().setResource(caller).addScopeSpansBuilder();
    var servers = data.addResourceSpansBuilder().setResource(callee).addScopeSpansBuilder();
    for (int i = 0; i < 30 * minutes; i++) {
      long start = START + i * MINUTE / 30;
      Span client =
          Span.newBuilder()
              .setTraceId(Telemetry.traceId(++traces))
              .setSpanId(ByteString.copyFromUtf8("client.."))
              .setName("call")
              .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
              .setStartTimeUnixNano(start)
              .setEndTimeUnixNano(start + 1_000)
              .build();
      Span.Builder server =
          client.toBuilder()
              .setParentSpanId(client.getSpanId())
              .setSpanId(ByteString.copyFromUtf8("server.."))
              .setName("serve")
              .setKind(Span.SpanKind.SPAN_KIND_SERVER);
      if (i >= 210 && callee.equals(resource("shop", "pay"))) {
        server.getStatusBuilder().setCodeValue(2);
      }
      if (i == 0 && callee.toString().contains("\"api\"")) {
        server
            .addEventsBuilder()
            .setName("exception")
            .setTimeUnixNano(start)
            .addAttributes(Telemetry.text("exception.type", "Timeout"));
      }
      clients.addSpans(client);
      servers.addSpans(server);
    }
    cluster.sendCounted(shard, data.build());
  }

  private void rollUp() {
    cluster.checkpoint();
    cluster.forEachServer(AnalysisFixture::rollUp);
  }

  private void restrictTo(List<String> services, List<String> namespaced) {
    channel =
        front.channel(
            ServiceScope.HEADER,
            ServiceScope.of(List.of("team"), ServiceScope.patterns(services, namespaced)).encode());
  }

  private List<String> services(String service, boolean withMetrics) {
    return TraceServiceGrpc.newBlockingStub(channel)
        .listServices(
            ListServicesRequest.newBuilder()
                .setRange(RANGE)
                .setWithMetrics(withMetrics)
                .setService(service)
                .build())
        .getServicesList()
        .stream()
        .map(one -> one.getName() + " " + one.getSpanCount())
        .toList();
  }

  private List<String> calls() {
    return TraceServiceGrpc.newBlockingStub(channel)
        .getServiceGraph(GetServiceGraphRequest.newBuilder().setRange(RANGE).build())
        .getCallsList()
        .stream()
        .map(one -> one.getFrom().getName() + " > " + one.getTo().getName())
        .toList();
  }

  private List<String> errors(String service) {
    var stub = ErrorServiceGrpc.newBlockingStub(channel);
    return stub
        .listErrorGroups(
            ListErrorGroupsRequest.newBuilder().setRange(RANGE).setService(service).build())
        .getGroupsList()
        .stream()
        .flatMap(group -> group.getVersionsList().stream())
        .map(one -> one.getService() + " " + one.getCount())
        .toList();
  }

  private List<String> states(String service) {
    return StateServiceGrpc.newBlockingStub(channel)
        .listStates(ListStatesRequest.newBuilder().setService(service).build())
        .getStatesList()
        .stream()
        .map(one -> one.getNode().getName() + " " + one.getState())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_namesakes_get_qualified_names(boolean isRolledUp) {
    if (isRolledUp) {
      rollUp();
    }

    assertThat(services("", true))
        .containsExactly(
            "billing/api 210", "shop-legacy 510", "shop/api 300", "shop/old 300", "web 300");
    assertThat(calls())
        .containsExactlyInAnyOrder(
            "web > shop/api", "shop-legacy > billing/api", "shop-legacy > shop/old");
    assertThat(errors("")).containsExactly("billing/api 1", "shop/api 1");
    assertThat(states("api")).containsExactly("billing/api STATE_SILENT", "shop/api STATE_NORMAL");

    assertThat(services("api", true)).as("a plain name").containsExactly("api 510");
    assertThat(errors("api")).hasSize(2);
    assertThat(services("billing/api", true)).containsExactly("billing/api 210");
    assertThat(errors("billing/api")).containsExactly("billing/api 1");
    assertThat(services("shop/web", true)).containsExactly("web 300");
    assertThat(services("shop/old", true)).containsExactly("shop/old 300");
    assertThat(services("billing/web", true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void scope_selects_by_namespace_only_with_a_namespaced_pattern(boolean isRolledUp) {
    if (isRolledUp) {
      rollUp();
    }

    restrictTo(List.of("shop/*"), List.of("shop/*"));
    assertThat(services("", true)).containsExactly("shop/api 300", "shop/old 300", "web 300");
    assertThat(services("", false))
        .as("counts of pages")
        .containsExactly("api 300", "shop/old 300", "web 300");
    assertThat(services("api", true)).containsExactly("api 300");
    assertThat(calls()).containsExactlyInAnyOrder("web > shop/api", "shop-legacy > shop/old");
    assertThat(errors("")).containsExactly("shop/api 1");
    assertThat(states("api")).containsExactly("shop/api STATE_NORMAL");

    restrictTo(List.of("shop/*"), List.of());
    assertThat(services("", true)).as("a released pattern").containsExactly("shop/old 300");
    restrictTo(List.of("shop*"), List.of());
    assertThat(services("", true)).containsExactly("shop-legacy 510", "shop/old 300");
    assertThat(errors("")).isEmpty();
    restrictTo(List.of("api"), List.of());
    assertThat(services("", true)).containsExactly("billing/api 210", "shop/api 300");
  }

  private List<String> series(String selector) {
    return MetricServiceGrpc.newBlockingStub(channel)
        .query(
            QueryRequest.newBuilder()
                .setQuery(
                    "group by (service, service_namespace, server, server_service_namespace) (last_over_time(%s[1h]))"
                        .formatted(selector))
                .setStartUnixNano(START + 11 * MINUTE)
                .setStepNanos(MINUTE)
                .setEndUnixNano(START + 11 * MINUTE)
                .build())
        .getSeriesList()
        .stream()
        .map(one -> String.join(" ", new TreeMap<>(one.getLabelsMap()).values()))
        .toList();
  }

  @Test
  void span_metrics_have_the_namespace_in_a_label_of_its_own() {
    cluster.advance(Duration.ofMinutes(1));
    cluster.forEachServer(server -> server.enqueue(TimeFrames.frame(server.clock.instant())));
    cluster.tick();

    assertThat(series("traces_spanmetrics_calls_total{service=\"api\"}"))
        .containsExactlyInAnyOrder("api billing", "api shop");
    assertThat(series("traces_spanmetrics_calls_total{service=\"billing/api\"}"))
        .containsExactly("api billing");
    Map.of(
            "!=\"shop/api\"",
            "billing",
            "=~\"shop/api|x\"",
            "shop",
            "=~\"sh.p/.*\"",
            "shop",
            "!~\"shop/.+\"",
            "billing")
        .forEach((matcher, namespace) ->
            assertThat(
                    series(
                        "traces_spanmetrics_calls_total{service=\"api\", service" + matcher + "}"))
                .as(matcher)
                .containsExactly("api " + namespace));
    assertThat(series("traces_spanmetrics_calls_total{service=~\"/.+\"}")).isEmpty();
    restrictTo(List.of("billing/*"), List.of("billing/*"));
    assertThat(series("traces_spanmetrics_calls_total")).containsExactly("api billing");
    assertThat(series("traces_service_graph_request_total")).containsExactly("api billing");
  }

  @Test
  void root_cause_is_sought_in_the_traces_of_one_namesake() {
    send(0, resource("shop", "pay"), 10, resource("shop", "web"));
    send(1, resource("billing", "pay"), 10, resource("shop", "web"));
    cluster.tick();
    FindRootCauseResponse found =
        CorrelationServiceGrpc.newBlockingStub(channel)
            .findRootCause(
                FindRootCauseRequest.newBuilder()
                    .setService("shop/pay")
                    .setRange(RANGE.toBuilder().setStartUnixNano(START + 7 * MINUTE))
                    .setBaseline(RANGE.toBuilder().setEndUnixNano(START + 7 * MINUTE))
                    .build());

    assertThat(found.getRootCause().getBaselineTraceCount()).isEqualTo(210);
    assertThat(found.getRootCause().getSuspects(0).getService()).isEqualTo("shop/pay");
  }

  @Test
  void search_selects_the_traces_of_one_namesake() {
    SearchTracesRequest.Builder request =
        SearchTracesRequest.newBuilder().setRange(RANGE).setLimit(1_000);
    request
        .getFilterBuilder()
        .getConditionBuilder()
        .setIntrinsic("service")
        .setComparison(Comparison.COMPARISON_EQUAL)
        .getValueBuilder()
        .setStringValue("billing/api");

    assertThat(
            TraceServiceGrpc.newBlockingStub(channel).searchTraces(request.build()).getTracesList())
        .hasSize(210);
  }

  @Test
  void hosts_are_those_of_one_namesake() {
    assertThat(states("api")).hasSize(2);

    assertThat(
            HostServiceGrpc.newBlockingStub(channel)
                .listHosts(
                    ListHostsRequest.newBuilder().setRange(RANGE).setService("shop/api").build())
                .getHostsList())
        .extracting(host -> host.getName())
        .containsExactly("shop-host");
  }

  @Test
  void alert_that_sums_by_service_has_the_namespace_of_its_query() {
    FiredRule.Builder rule =
        FiredRule.newBuilder()
            .putLabels("service", "api")
            .setExpression("sum by (service) (calls{service=\"billing/api\"})");
    front.server.detection.put(
        Incident.newBuilder().setId("alert").setStartUnixNano(START).setRule(rule).build());

    assertThat(states("api")).contains("shop/api STATE_NORMAL");
  }

  @ParameterizedTest
  @CsvSource({"api, true", "shop/api, false"})
  void slo_says_that_it_counts_namesakes(String service, boolean hasNotice) {
    assertThat(states("api")).hasSize(2);
    var _ =
        DocumentServiceGrpc.newBlockingStub(channel)
            .putDocument(
                PutDocumentRequest.newBuilder()
                    .setKey(DocumentKey.newBuilder().setKind("slo").setName("ours"))
                    .setJson(
                        "{\"title\": \"ours\", \"service\": \"%s\", \"requests\": {}, \"targetPercent\": 99}"
                            .formatted(service))
                    .build());

    String listed =
        SloServiceGrpc.newBlockingStub(channel)
            .listSlos(ListSlosRequest.getDefaultInstance())
            .toString();

    assertThat(listed.contains("2 services with this name")).as(listed).isEqualTo(hasNotice);
  }

  @Test
  void correction_does_not_apply_to_a_later_namesake() {
    send(0, resource("billing", "pay"), 10, resource("shop", "web"));
    cluster.tick();
    var correction =
        StateCorrection.newBuilder()
            .setService("pay")
            .setOperation("serve")
            .setTreatment(StateCorrection.Treatment.TREATMENT_IGNORED);
    var _ =
        StateServiceGrpc.newBlockingStub(channel)
            .correctState(CorrectStateRequest.newBuilder().setCorrection(correction).build());

    send(0, resource("shop", "pay"), 10, resource("shop", "web"));
    cluster.tick();

    assertThat(states("pay"))
        .contains("shop/pay STATE_FAILING")
        .doesNotContain("billing/pay STATE_NORMAL");
  }

  @Test
  void saving_a_team_of_a_release_does_not_change_what_its_patterns_mean() {
    var key = DocumentKey.newBuilder().setKind("access-team").setName("shop");
    var documents = DocumentServiceGrpc.newBlockingStub(channel);
    var _ =
        front.change(
            QueryFixture.TENANT,
            new DocumentChange(
                io.heliograph.documentstore.DocumentKey.ofTeam("shop"),
                0,
                "",
                "{\"services\": [\"shop/*\"]}"),
            new UUID(0, 1));

    for (int version = 1; version <= 2; version++) {
      var _ =
          documents.putDocument(
              PutDocumentRequest.newBuilder()
                  .setKey(key)
                  .setBaseVersion(version)
                  .setJson("{\"services\": [\"shop/*\", \"billing/api\"]}")
                  .build());
      channel =
          front.channel(
              ServiceScope.HEADER,
              new Teams(front.documents()).scope(QueryFixture.TENANT, "shop").services().encode());

      assertThat(services("", true)).containsExactly("billing/api 210", "shop/old 300");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "job=shop/api | shop/api",
        "job=api | billing/api shop/api",
        "service=api service_namespace=billing | billing/api",
        "job=shop/web | web",
        "service=api job=shop/api | shop/api",
        "job=billing/web | billing/web",
        "job=shop/old | shop/old",
        "job=shop/unseen | unseen",
        "service=web-metrics job=web | web",
        "service=kube-state-metrics job=kube-state-metrics container=web | web",
        "service=postgres container=exporter | postgres"
      })
  void alert_belongs_to_the_first_service_that_its_labels_name(String labels, String expected) {
    assertThat(states("")).as("a query has told the front server of billing").isNotEmpty();
    FiredRule.Builder rule =
        FiredRule.newBuilder()
            .putAllLabels(Splitter.on(' ').withKeyValueSeparator('=').split(labels));
    front.server.detection.put(
        Incident.newBuilder().setId("alert").setStartUnixNano(START).setRule(rule).build());

    Incident incident =
        DetectionServiceGrpc.newBlockingStub(channel)
            .getIncident(GetIncidentRequest.newBuilder().setId("alert").build())
            .getIncident();

    assertThat(String.join(" ", incident.getServicesList())).isEqualTo(expected);
    assertThat(states("").contains("shop/api STATE_ALERTING"))
        .isEqualTo(expected.contains("shop/api"));
  }
}
