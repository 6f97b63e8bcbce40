package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListSlosRequest;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.SloServiceGrpc;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.api.v1.StateCorrection;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.cache.ResultCacheStatistics;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ten minutes in two shards. Half of ledger's requests fail in the last three, and feed stops then.
 * The SLO of quotes has bad events in minutes 3 to 6.
 */
class StateApiTest {

  private ShardedFixture cluster;
  private QueryFixture front;

  @BeforeEach
  void send(@TempDir Path directory) {
    cluster = AnalysisFixture.cluster(directory, 2);
    front = cluster.front();
    cluster.advance(Duration.ofMinutes(10));
    front.server.detection.now = Instant.EPOCH.plusNanos(minute(10));
    cluster.send(0, Signal.TRACES, QueryFixture.TENANT, requests("ledger", 10, 7));
    cluster.send(1, Signal.TRACES, QueryFixture.TENANT, requests("feed", 7, 10));
    cluster.send(1, Signal.TRACES, QueryFixture.TENANT, requests("quotes", 10, 10));
    cluster.tick();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static long minute(int minute) {
    return Telemetry.START_UNIX_NANOS / MINUTE * MINUTE + minute * MINUTE;
  }

  private static TracesData requests(String service, int minutes, int failingFrom) {
    TracesData.Builder data = TracesData.newBuilder();
    ScopeSpans.Builder spans =
        data.addResourceSpansBuilder()
            .setResource(Telemetry.resource(service))
            .addScopeSpansBuilder();
    for (int i = 0; i < 30 * minutes; i++) {
      long start = minute(0) + i * MINUTE / 30;
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(1_000 * service.charAt(0) + i))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("serve")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + 1_000)
          .getStatusBuilder()
          .setCodeValue(start >= minute(failingFrom) && i % 2 == 0 ? 2 : 0);
    }
    return data.build();
  }

  private List<String> states(ListStatesRequest.Builder request) {
    return front
        .stub(StateServiceGrpc.StateServiceBlockingStub.class)
        .listStates(request.build())
        .getStatesList()
        .stream()
        .map(one ->
            "%s %s %s"
                .formatted(
                    one.getNode().getName(),
                    one.getState().name().substring("STATE_".length()),
                    one.getIncidentIdsList()))
        .toList();
  }

  private static ListStatesRequest.Builder at(long time) {
    return ListStatesRequest.newBuilder().setEndUnixNano(time);
  }

  private void fire(String id, FiredRule.Builder rule) {
    front.server.detection.put(
        Incident.newBuilder().setId(id).setStartUnixNano(minute(5)).setRule(rule).build());
  }

  @Test
  void dependencies_are_listed_only_with_calls_in_the_last_15_minutes() {
    TracesData.Builder data = requests("quotes", 1, 1).toBuilder();
    for (Span.Builder span :
        data.getResourceSpansBuilder(0).getScopeSpansBuilder(0).getSpansBuilderList()) {
      span.setKind(Span.SpanKind.SPAN_KIND_CLIENT).setSpanId(ByteString.copyFromUtf8("database"));
      span.addAttributesBuilder()
          .setKey("db.system.name")
          .getValueBuilder()
          .setStringValue("redis");
    }
    cluster.send(1, Signal.TRACES, QueryFixture.TENANT, data.build());
    cluster.tick();
    front.server.detection.now = Instant.EPOCH.plusNanos(minute(20));

    var subjects = ListStatesRequest.Subjects.SUBJECTS_DEPENDENCIES;
    assertThat(states(at(minute(15)).setSubjects(subjects)))
        .singleElement()
        .asString()
        .startsWith("redis");
    assertThat(states(at(minute(16)).setSubjects(subjects))).isEmpty();
    assertThat(states(at(minute(15)).setSubjects(subjects).setService("quotes"))).hasSize(1);
    assertThat(states(at(minute(15)).setSubjects(subjects).setService("feed"))).isEmpty();
  }

  @Test
  void alert_of_a_team_changes_only_the_states_of_its_services() {
    var _ =
        front
            .stub(DocumentServiceGrpc.DocumentServiceBlockingStub.class)
            .putDocument(
                PutDocumentRequest.newBuilder()
                    .setKey(DocumentKey.newBuilder().setKind("access-team").setName("desk"))
                    .setJson("{\"services\": [\"ledger\"]}")
                    .build());
    FiredRule.Builder rule = FiredRule.newBuilder().putLabels("heliograph_team", "desk");
    fire("own", rule.putLabels("service", "ledger"));
    fire("other", rule.putLabels("service", "quotes"));

    assertThat(states(at(0))).contains("ledger FAILING [own]", "quotes NORMAL []");
  }

  @Test
  void states_combine_requests_and_alerts_at_any_time() {
    fire("query", FiredRule.newBuilder().setExpression("sum(depth{job=\"shop/quotes\"}) > 1"));
    fire("label", FiredRule.newBuilder().putLabels("service_name", "ledger"));
    fire(
        "both",
        FiredRule.newBuilder().setExpression("a{service=\"feed\"} > a{service=\"ledger\"}"));

    assertThat(states(at(0)))
        .containsExactly("feed SILENT []", "ledger FAILING [label]", "quotes ALERTING [query]");
    assertThat(states(at(minute(30)))).as("a client whose clock is ahead").isEqualTo(states(at(0)));
    assertThat(states(at(minute(0) + 1)))
        .as("the first request")
        .containsExactly("feed UNKNOWN []", "ledger UNKNOWN []", "quotes UNKNOWN []");
    assertThat(states(at(1))).isEmpty();
    assertThat(
            states(
                at(0)
                    .setSubjects(ListStatesRequest.Subjects.SUBJECTS_OPERATIONS)
                    .setService("ledger")))
        .containsExactly("ledger FAILING []");
  }

  private void correct(StateCorrection.Builder correction) {
    var _ =
        front
            .stub(StateServiceGrpc.StateServiceBlockingStub.class)
            .correctState(CorrectStateRequest.newBuilder().setCorrection(correction).build());
  }

  @Test
  void users_can_ignore_an_operation_and_accept_a_state() {
    StateCorrection.Builder serve =
        StateCorrection.newBuilder().setService("ledger").setOperation("serve");
    correct(serve.setTreatment(StateCorrection.Treatment.TREATMENT_IGNORED));
    correct(StateCorrection.newBuilder().setService("feed"));
    assertThat(states(at(0))).containsExactly("quotes NORMAL []", "feed IDLE []", "ledger IDLE []");

    correct(serve.clearTreatment());
    assertThat(states(at(0))).contains("ledger FAILING []");
    assertThatThrownBy(() -> correct(serve.setEnvironment("staging")))
        .hasMessageContaining("INVALID_ARGUMENT");
  }

  /** Reads the states as the leader does for its notifications. */
  private WorkStates.Abnormal abnormal() {
    SearchBudget.Limits limits =
        new SearchBudget.Limits(QueryFixture.TIMEOUT, Long.MAX_VALUE, 1 << 26);
    try (SearchBudget budget =
        new SearchBudget(limits, new MemoryBudget(limits.memoryBytes()), System::nanoTime)) {
      return new WorkStates(
              front.shards(),
              front.documents(),
              front::change,
              front.server.detection,
              new WorkHistories())
          .abnormal(new Call(TenantScope.all(QueryFixture.TENANT), budget), minute(10));
    }
  }

  private List<String> abnormalServices() {
    return abnormal().states().stream().map(one -> one.getNode().getName()).toList();
  }

  @Test
  void correction_by_a_qualified_name_also_applies_to_notifications() {
    assertThat(abnormalServices()).containsExactlyInAnyOrder("feed", "ledger");

    correct(StateCorrection.newBuilder().setService("/feed"));

    assertThat(states(at(0))).contains("feed IDLE []");
    assertThat(abnormalServices()).containsExactly("ledger");
  }

  @Test
  void only_a_recent_gap_in_the_ingest_log_pauses_notifications() {
    front.gap(minute(-600), minute(-590));
    cluster.tick();
    assertThat(abnormal().isComplete()).isTrue();

    front.gap(minute(5), minute(6));
    cluster.tick();
    assertThat(abnormal().isComplete()).isFalse();
  }

  @Test
  void closure_and_an_expected_incident_explain_a_pause() {
    front.server.detection.closures = time -> time > minute(7);
    assertThat(states(at(0))).contains("feed IDLE []", "ledger FAILING []");

    front.server.detection.closures = _ -> false;
    Incident.Builder incident =
        Incident.newBuilder().setId("stop").setStartUnixNano(minute(7)).setEndUnixNano(minute(9));
    incident.addFindings(IncidentFinding.newBuilder().setService("feed"));
    front.server.detection.put(incident.build());
    assertThat(states(at(0))).contains("feed SILENT []");
    incident
        .getLabelBuilder()
        .setVerdict(IncidentLabel.Verdict.VERDICT_EXPECTED)
        .setTimeUnixNano(minute(9));
    front.server.detection.put(incident.build());
    assertThat(states(at(0))).contains("feed IDLE []");
  }

  @Test
  void operation_without_a_finding_starts_with_the_incident() {
    long start = minute(7) + MINUTE / 3;
    front.server.detection.put(
        Incident.newBuilder().setId("anomaly").setStartUnixNano(start).build());
    ListStatesRequest request =
        at(0)
            .setSubjects(ListStatesRequest.Subjects.SUBJECTS_OPERATIONS)
            .setService("ledger")
            .build();

    assertThat(
            front
                .stub(StateServiceGrpc.StateServiceBlockingStub.class)
                .listStates(request)
                .getStates(0)
                .getSinceUnixNano())
        .isEqualTo(start);
  }

  @Test
  void slo_incident_and_service_recover_together_while_the_alert_fires() {
    MetricsData.Builder gauges = MetricsData.newBuilder();
    for (String name : List.of("bad", "total")) {
      Metric.Builder gauge = Metric.newBuilder().setName(name);
      for (int i = 1; i <= 10; i++) {
        gauge
            .getGaugeBuilder()
            .addDataPointsBuilder()
            .setTimeUnixNano(minute(i))
            .setAsInt(name.equals("total") ? 500 : i >= 3 && i <= 6 ? 50 : 1);
      }
      gauges.addResourceMetrics(Telemetry.metrics("quotes", gauge.build()));
    }
    cluster.send(0, Signal.METRICS, QueryFixture.TENANT, gauges.build());
    cluster.tick();
    putSlo("fresh");
    fire(
        "slo",
        FiredRule.newBuilder()
            .setName("SLO: Fresh")
            .putLabels("slo", "fresh")
            .putLabels("service", "quotes"));

    assertThat(views(6)).containsExactly("BURN_BURNING", "STATE_ONGOING", "quotes ALERTING [slo]");
    assertThat(views(8)).containsExactly("BURN_RECOVERING", "STATE_RECOVERING", "quotes NORMAL []");
    assertThat(slo(8).getBurnReason())
        .contains(
            "fallen to 0.2× in the last 2 min", "warning condition holds: over 75 % of the budget");

    // Among many SLOs, all lists of incidents and states share one check.

    IntStream.range(0, 20).forEach(i -> putSlo("other-" + i));
    assertThat(states(at(0).setService("quotes"))).containsExactly("quotes NORMAL []");
    ResultCacheStatistics lookups = front.cacheStatistics();
    assertThat(firstIncident().getState()).isEqualTo(Incident.State.STATE_RECOVERING);
    assertThat(front.cacheStatistics()).isEqualTo(lookups);
  }

  private void putSlo(String name) {
    var _ =
        front
            .stub(DocumentServiceGrpc.DocumentServiceBlockingStub.class)
            .putDocument(
                PutDocumentRequest.newBuilder()
                    .setKey(DocumentKey.newBuilder().setKind("slo").setName(name))
                    .setJson(
                        """
                        {"title": "Fresh", "targetPercent": 99, "window": {"duration": "1d"},
                         "ratio": {"bad": "bad", "total": "total", "sampled": true}}
                        """)
                    .build());
  }

  private Incident firstIncident() {
    return front
        .stub(DetectionServiceGrpc.DetectionServiceBlockingStub.class)
        .listIncidents(ListIncidentsRequest.getDefaultInstance())
        .getIncidents(0);
  }

  private List<String> views(int minute) {
    front.server.detection.now = Instant.EPOCH.plusNanos(minute(minute));
    Incident incident = firstIncident();
    return List.of(
        slo(minute).getBurn().name(),
        incident.getState().name(),
        states(at(0).setService("quotes")).getFirst());
  }

  private SloStatus slo(int minute) {
    return front
        .stub(SloServiceGrpc.SloServiceBlockingStub.class)
        .listSlos(ListSlosRequest.newBuilder().setEndUnixNano(minute(minute)).build())
        .getSlos(0);
  }
}
