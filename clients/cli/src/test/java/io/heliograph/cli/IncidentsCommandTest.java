package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AcknowledgeIncidentRequest;
import io.heliograph.api.v1.AcknowledgeIncidentResponse;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetIncidentTimelineResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.IncidentServiceGrpc;
import io.heliograph.api.v1.LabelIncidentRequest;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.api.v1.LabelRootCauseRequest;
import io.heliograph.api.v1.LabelRootCauseResponse;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListIncidentsResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.cli.option.ExitStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentsCommandTest {

  private static final long NOON = 1_700_049_600_000_000_000L;

  private static final Incident INCIDENT =
      Incident.newBuilder()
          .setId("8f2c")
          .setTitle("ledger: errors of Post 4.1 %")
          .setSummary("ledger: errors of Post 4.1 %, usual 0.3 to 0.9 %")
          .setStartUnixNano(NOON)
          .setClosedUnixNano(NOON + 90_000_000_000L)
          .addFindings(
              IncidentFinding.newBuilder()
                  .setService("ledger")
                  .setOperation("Post")
                  .setSignal(DetectedSignal.DETECTED_SIGNAL_ERRORS)
                  .setSeen(0.041)
                  .setUsualLow(0.003)
                  .setUsualHigh(0.009)
                  .setCallCount(1_412))
          .build();

  private final Console console = new Console();

  @BeforeEach
  void answerTimeline() {
    GetIncidentTimelineResponse.Builder timeline = GetIncidentTimelineResponse.newBuilder();
    timeline.addEntriesBuilder().setTimeUnixNano(NOON).setText("noticed");
    console.api.answer(IncidentServiceGrpc.getGetIncidentTimelineMethod(), timeline.build());
  }

  @AfterEach
  void close() {
    console.close();
  }

  @Test
  void incidents_are_listed_by_service_and_state() throws InterruptedException {
    console.api.answer(
        DetectionServiceGrpc.getListIncidentsMethod(),
        ListIncidentsResponse.newBuilder().addIncidents(INCIDENT).setTotal(2).build());

    assertThat(console.run("incidents", "--service", "ledger", "--open")).isZero();

    ListIncidentsRequest request = (ListIncidentsRequest) console.api.takeRequest();
    assertThat(request.getService()).isEqualTo("ledger");
    assertThat(request.getOpen()).isTrue();
    assertThat(console.outLines())
        .containsExactly(
            "ID    START, UTC           DURATION  LABEL  SUMMARY",
            "8f2c  2023-11-15 12:00:00   90.00 s         ledger: errors of Post 4.1 %");
    assertThat(console.err()).contains("showing 1 of 2 incidents");
  }

  @Test
  void incident_is_shown_with_its_baseline_and_timeline() {
    console.api.answer(
        DetectionServiceGrpc.getGetIncidentMethod(),
        GetIncidentResponse.newBuilder().setIncident(INCIDENT).build());

    assertThat(console.run("incidents", "8f2c")).isZero();

    assertThat(console.out())
        .contains("4.10 %", "0.30 %", "0.90 %", "1412", "2023-11-15 12:00:00", "noticed");
  }

  @Test
  void incident_lists_its_alerts() {
    Incident.Builder incident = INCIDENT.toBuilder().setAlertCount(3);
    incident
        .addAlertsBuilder()
        .setSummary("TooSlow: 3 s")
        .setStartUnixNano(NOON)
        .getRuleBuilder()
        .putLabels("pod", "a");
    console.api.answer(
        DetectionServiceGrpc.getGetIncidentMethod(),
        GetIncidentResponse.newBuilder().setIncident(incident).build());

    assertThat(console.run("incidents", "8f2c")).isZero();

    assertThat(console.out()).containsSubsequence("alerts: 3", "pod=a", "TooSlow: 3 s", "timeline");
  }

  @Test
  void incident_starts_with_its_title_and_its_cause() {
    Incident.Builder incident =
        INCIDENT.toBuilder().setTitle("ledger: 4.1 % errors").setCause("The cause is db");
    incident.getCauseRangeBuilder().setStartUnixNano(NOON).setEndUnixNano(NOON + 60_000_000_000L);
    console.api.answer(
        DetectionServiceGrpc.getGetIncidentMethod(),
        GetIncidentResponse.newBuilder().setIncident(incident).build());

    assertThat(console.run("incidents", "8f2c")).isZero();

    assertThat(console.out())
        .containsSubsequence(
            "ledger: 4.1 % errors", "The cause is db (2023-11-15 12:00:00 to 12:01:00 UTC).")
        .doesNotContain(INCIDENT.getSummary());
  }

  @Test
  void recovered_incident_shows_the_duration_of_the_fault_and_names_the_statistic() {
    Incident.Builder recovered =
        INCIDENT.toBuilder()
            .clearClosedUnixNano()
            .setUpdatedUnixNano(NOON)
            .setEndUnixNano(NOON + 40_000_000_000L);
    recovered
        .getFindingsBuilder(0)
        .setSignal(DetectedSignal.DETECTED_SIGNAL_DURATION)
        .setEndUnixNano(recovered.getEndUnixNano());
    console.api.answer(
        DetectionServiceGrpc.getGetIncidentMethod(),
        GetIncidentResponse.newBuilder().setIncident(recovered).build());

    assertThat(console.run("incidents", "8f2c")).isZero();

    assertThat(console.out())
        .contains(
            "40.00 s",
            "recovered; the incident resolves",
            "typical latency",
            "2023-11-15 12:00:40");
  }

  @Test
  void label_is_sent_with_its_reason_and_its_effect_is_printed() throws InterruptedException {
    console.api.answer(
        DetectionServiceGrpc.getLabelIncidentMethod(),
        LabelIncidentResponse.newBuilder()
            .setIncident(INCIDENT)
            .setEffect("ledger: what it does now counts as usual")
            .build());

    assertThat(console.run("incidents", "8f2c", "--label", "expected", "--reason", "load test"))
        .isZero();

    assertThat(console.api.takeRequest())
        .isEqualTo(
            LabelIncidentRequest.newBuilder()
                .setId("8f2c")
                .setVerdict(Verdict.VERDICT_EXPECTED)
                .setReason("load test")
                .build());
    assertThat(console.err()).contains("counts as usual");
  }

  @Test
  void label_without_an_incident_is_rejected() {
    assertThat(console.run("incidents", "--label", "noise")).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).contains("--label requires an incident ID");
  }

  @Test
  void root_cause_is_labelled_and_shown_before_the_anomalies() throws InterruptedException {
    RootCause.Builder cause = RootCause.newBuilder();
    cause
        .addSuspectsBuilder()
        .setService("postgresql")
        .addDetailsBuilder()
        .setText("Calls are slow")
        .addTraceIds("ab12");
    cause
        .addSuspectsBuilder()
        .setService("risk")
        .setWeak(true)
        .addDetailsBuilder()
        .setText("A note says so");
    Incident.Builder incident = INCIDENT.toBuilder().setRootCause(cause);
    incident.getRootCauseLabelBuilder().setService("risk");
    console.api.answer(
        DetectionServiceGrpc.getLabelRootCauseMethod(),
        LabelRootCauseResponse.getDefaultInstance());
    console.api.answer(
        DetectionServiceGrpc.getGetIncidentMethod(),
        GetIncidentResponse.newBuilder().setIncident(incident).build());

    assertThat(console.run("incidents", "8f2c", "--cause", "risk")).isZero();

    assertThat(console.api.takeRequest())
        .isEqualTo(LabelRootCauseRequest.newBuilder().setId("8f2c").setService("risk").build());
    assertThat(console.out())
        .containsSubsequence(
            "1. postgresql",
            "Calls are slow; trace ab12",
            "2. risk (weak evidence)",
            "according to a user: risk",
            "4.10 %");
    assertThat(console.run("incidents", "--cause", "risk")).isEqualTo(ExitStatus.WRONG_USAGE);
  }

  @ParameterizedTest
  @CsvSource({"--acknowledge, false", "--no-acknowledge, true"})
  void acknowledgement_is_sent_and_shown(String option, boolean isWithdrawn)
      throws InterruptedException {
    Incident.Builder incident = INCIDENT.toBuilder();
    incident.getAcknowledgementBuilder().setPrincipal("ann");
    console.api.answer(
        DetectionServiceGrpc.getAcknowledgeIncidentMethod(),
        AcknowledgeIncidentResponse.getDefaultInstance());
    console.api.answer(
        DetectionServiceGrpc.getGetIncidentMethod(),
        GetIncidentResponse.newBuilder().setIncident(incident).build());

    assertThat(console.run("incidents", "8f2c", option)).isZero();

    assertThat(console.api.takeRequest())
        .isEqualTo(
            AcknowledgeIncidentRequest.newBuilder().setId("8f2c").setWithdraw(isWithdrawn).build());
    assertThat(console.out()).contains("acknowledged by ann at ");
  }
}
