package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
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

/** The service quiet has two requests per minute. Half of them fail from minute 55 to 60. */
class IncidentEffectsTest {

  private QueryFixture server;
  private int traces;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = AnalysisFixture.server(directory);
    server.clock.advance(Duration.ofMinutes(70));
    send("quiet", "", 0, 55, false);
    send("quiet", "", 55, 60, true);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static long minute(int minute) {
    return Telemetry.START_UNIX_NANOS / MINUTE * MINUTE + minute * MINUTE;
  }

  private void send(String service, String environment, int from, int to, boolean fails) {
    TracesData.Builder data = TracesData.newBuilder();
    var spans =
        data.addResourceSpansBuilder()
            .setResource(
                Telemetry.resource(service).toBuilder()
                    .addAttributes(Telemetry.text("deployment.environment.name", environment)))
            .addScopeSpansBuilder();
    for (long start = minute(from); start < minute(to); start += MINUTE / 2) {
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++traces))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("serve")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + 1_000)
          .getStatusBuilder()
          .setCodeValue(fails && start % MINUTE == 0 ? 2 : 0);
    }
    server.send(Signal.TRACES, QueryFixture.TENANT, data.build());
    server.tick();
  }

  private List<SubjectState> list(int minute) {
    server.server.detection.now = Instant.EPOCH.plusNanos(minute(minute));
    return server
        .stub(StateServiceGrpc.StateServiceBlockingStub.class)
        .listStates(ListStatesRequest.getDefaultInstance())
        .getStatesList();
  }

  private List<String> states(int minute) {
    return list(minute).stream()
        .map(one -> one.getNode().getName() + " " + one.getState())
        .toList();
  }

  @Test
  void alertsThatResolvedLongAgo_areReadOnlyWithALabel() {
    Incident.Builder old = Incident.newBuilder().setClosedUnixNano(minute(40));
    server.server.detection.put(old.clone().setId("anomaly").addServices("quiet").build());
    server.server.detection.put(old.setId("alert").setRule(FiredRule.getDefaultInstance()).build());
    server.server.detection.put(old.clone().setId("recent").setClosedUnixNano(minute(50)).build());
    server.server.detection.put(
        old.setId("labelled").setLabel(IncidentLabel.getDefaultInstance()).build());
    WorkStates states =
        new WorkStates(
            server.shards(),
            server.documents(),
            server::change,
            server.server.detection,
            new WorkHistories());

    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 20), () -> 0)) {
      assertThat(
              states.incidents(new Call(TenantScope.all(QueryFixture.TENANT), budget), minute(60)))
          .extracting(Incident::getId)
          .containsExactlyInAnyOrder("anomaly", "recent", "labelled");
    }
  }

  private static Incident.Builder incident(String service, int start) {
    return Incident.newBuilder()
        .setId("fault")
        .setStartUnixNano(minute(start))
        .addFindings(
            IncidentFinding.newBuilder()
                .setService(service)
                .setSignal(DetectedSignal.DETECTED_SIGNAL_ERRORS));
  }

  private void ended(String service, int start) {
    server.server.detection.put(
        incident(service, start)
            .setEndUnixNano(minute(60))
            .setCauseEndUnixNano(minute(60))
            .build());
  }

  @Test
  void fault_ends_with_its_incident_until_later_work_fails() {
    assertThat(states(62)).containsExactly("quiet STATE_FAILING");
    ended("quiet", 55);
    assertThat(states(62)).containsExactly("quiet STATE_UNKNOWN");
    assertThat(list(62).getFirst().getReason()).isEqualTo("no requests since the incident ended");

    assertThat(list(60).getFirst().getReason()).isEqualTo("the incident has only just ended");

    send("quiet", "", 62, 63, false);
    assertThat(states(63)).containsExactly("quiet STATE_RECOVERED");
    assertThat(list(63).getFirst().getCurrent().getErrorRatio()).isZero();

    send("quiet", "", 63, 69, true);
    assertThat(states(69)).containsExactly("quiet STATE_FAILING");
  }

  @Test
  void faultOfTwoIncidents_endsWithTheSecond_unlessWorkFailedBetweenThem() {
    ended("quiet", 55);
    send("quiet", "", 60, 62, false);
    send("quiet", "", 62, 68, true);
    assertThat(states(70)).containsExactly("quiet STATE_FAILING");

    Incident.Builder second = incident("quiet", 66).setId("second").setEndUnixNano(minute(68));
    server.server.detection.put(second.setCauseEndUnixNano(minute(68)).build());
    assertThat(states(70)).containsExactly("quiet STATE_FAILING");

    server.server.detection.put(second.setStartUnixNano(minute(62)).build());
    assertThat(states(70)).containsExactly("quiet STATE_UNKNOWN");
  }

  @Test
  void faultThatResumesAfterItsIncident_beginsAgain() {
    ended("quiet", 55);
    send("quiet", "", 60, 62, false);
    send("quiet", "", 62, 68, true);

    assertThat(list(68).getFirst().getState()).isEqualTo(SubjectState.State.STATE_FAILING);
    assertThat(list(68).getFirst().getSinceUnixNano()).isEqualTo(minute(62));
  }

  @Test
  void wideIncident_endsTheFaultOfAServiceThatItDoesNotList() {
    Incident.Builder wide =
        incident("other", 55).setEndUnixNano(minute(60)).setCauseEndUnixNano(minute(60));
    IntStream.range(0, 20).forEach(i -> wide.addServices("service-" + i));
    server.server.detection.put(wide.build());

    assertThat(states(62)).containsExactly("quiet STATE_UNKNOWN");
  }

  @Test
  void incident_ends_neither_an_older_fault_nor_that_of_another_service() {
    ended("quiet", 58);
    assertThat(states(62)).containsExactly("quiet STATE_FAILING");
    ended("other", 55);
    assertThat(states(62)).containsExactly("quiet STATE_FAILING");
  }

  @Test
  void errorByChanceBeforeTheIncident_doesNotKeepItsFaultOpen() {
    send("busy", "", 0, 60, false);
    send("busy", "", 0, 60, false);
    send("busy", "", 0, 60, false);
    send("busy", "", 52, 53, true);
    send("busy", "", 55, 60, true);
    assertThat(list(61).stream().filter(one -> one.getNode().getName().equals("busy")))
        .singleElement()
        .matches(one -> one.getSinceUnixNano() <= minute(53), "begins with the first error");

    ended("busy", 55);
    assertThat(states(61)).contains("busy STATE_UNKNOWN");
  }

  @Test
  void origin_shows_the_incident_without_a_finding_of_its_own() {
    send("core", "", 0, 60, false);
    Incident.Builder incident = incident("quiet", 55);
    incident
        .getOriginBuilder()
        .setKind(IncidentOrigin.Kind.KIND_SERVICE)
        .setName("core")
        .setSignal(DetectedSignal.DETECTED_SIGNAL_ERRORS);
    server.server.detection.put(incident.build());

    assertThat(states(60)).contains("core STATE_FAILING");
  }

  @Test
  void production_ranks_before_a_more_urgent_state_elsewhere() {
    send("quiet", "staging", 0, 40, false);
    send("beta", "pre-prod", 0, 40, false);
    send("core", "prod-eu", 0, 60, false);

    assertThat(states(60))
        .containsExactly("quiet STATE_FAILING", "beta STATE_SILENT", "core STATE_NORMAL");
  }
}
