package io.heliograph.alertingruntime.detection;

import static io.heliograph.alertingruntime.detection.TwoServices.START;
import static io.heliograph.alertingruntime.detection.TwoServices.receive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelRequest.Action;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.ModelTrial;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a candidate model from its first step through promotion and rollback. */
class ModelTrialTest {

  private static final String TENANT = DetectionFixture.TENANT;
  private static final long NANOS = 1_000_000_000;
  private static final long DAY = 86_400;

  /** A model that never alerts. */
  private static final String BLIND = "alone=1000,together=1000";

  @TempDir Path directory;

  private static ChangeModelResponse change(DetectionFixture server, Action action, String settings)
      throws InterruptedException {
    ChangeModelRequest request =
        ChangeModelRequest.newBuilder().setAction(action).setSettings(settings).build();
    return server.queries.changeModel(TENANT, request, "ann");
  }

  private static ModelTrial trial(DetectionFixture server) {
    return server.queries.health(TENANT).getTrial();
  }

  @Test
  @Tag("slow")
  void shadow_sendsNoNotifications_andIsScoredByTheSameLabels() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, START, START + 2 * DAY, 0);
      server.score();
      assertThat(change(server, Action.ACTION_TRY, "steps=1").getTrial().getStage())
          .isEqualTo("shadow");

      receive(server, START + 2 * DAY, START + 2 * DAY + 60, 0.3);
      server.score();
      assertThat(server.notified).hasSize(1);
      var _ =
          server.queries.label(
              TENANT,
              server.notified.getFirst().getId(),
              IncidentLabel.newBuilder().setVerdict(Verdict.VERDICT_NOISE).build());

      ModelTrial trial = trial(server);
      assertThat(trial.getName()).isEqualTo("steps=1");
      assertThat(trial.getCandidate().getIncidentCount()).isEqualTo(1);
      assertThat(trial.getCandidate().getNoiseCount()).isEqualTo(1);
      assertThat(trial.getPresent().getNoiseCount()).isEqualTo(1);

      var _ = change(server, Action.ACTION_TRY, BLIND);
      assertThat(trial(server).getCandidate().getIncidentCount()).isZero();
      assertThat(change(server, Action.ACTION_END, "").hasTrial()).isFalse();
      assertThat(server.queries.health(TENANT).hasTrial()).isFalse();
    }
  }

  /** After a stop, after a kill, and for another server that has the same log. */
  @Test
  @Tag("slow")
  void sameLog_givesTheSameTrial_regardlessOfRestarts() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, START, START + 2 * DAY, 0);
      server.score();
      var _ = change(server, Action.ACTION_TRY, "alone=5,steps=1");
      receive(server, START + 2 * DAY, START + 2 * DAY + 7_200, 0.3);
      server.score();
      byte[] expected = server.shadowState();
      assertThat(expected).isNotEmpty();

      server.restart(false);
      receive(server, START + 2 * DAY + 7_200, START + 2 * DAY + 10_800, 0);
      server.score();
      byte[] later = server.shadowState();
      byte[] activeState = server.state();

      Files.delete(directory.resolve("s").resolve(TENANT + ".detector"));
      server.restart(true);
      server.score();
      assertThat(server.shadowState()).isEqualTo(later).isNotEqualTo(expected);
      assertThat(server.state()).isEqualTo(activeState);

      var _ = change(server, Action.ACTION_SPLIT, "");
      receive(server, START + 2 * DAY + 10_800, START + 2 * DAY + 14_400, 0.3, 0.3);
      server.score();
      activeState = server.state();
      server.restart(true);
      server.score();
      assertThat(server.state()).isEqualTo(activeState);
      assertThat(server.shadowState()).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void halfOfTheServices_useTheCandidate() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, START, START + 2 * DAY, 0);
      server.score();
      var _ = change(server, Action.ACTION_TRY, BLIND);
      receive(server, START + 2 * DAY, START + 2 * DAY + 60, 0);
      server.score();
      assertThat(change(server, Action.ACTION_SPLIT, "").getEffect())
          .isEqualTo("half of the services use " + BLIND + ", the others use standard");

      receive(server, START + 2 * DAY + 60, START + 2 * DAY + 360, 0.3, 0.3);
      server.score();

      assertThat(server.notified)
          .allSatisfy(notification ->
              assertThat(notification.getFindingsList())
                  .extracting(IncidentFinding::getService)
                  .containsOnly("ledger"));
      assertThat(trial(server).getPresent().getIncidentCount()).isEqualTo(1);
      assertThat(trial(server).getCandidate().getIncidentCount()).isZero();
    }
  }

  @Test
  @Tag("slow")
  void promotion_needsLabels_andCanBeRolledBack() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, START, START + 2 * DAY, 0);
      server.score();
      assertThatThrownBy(() -> change(server, Action.ACTION_PROMOTE, ""))
          .hasMessageContaining("there is no candidate");
      var _ = change(server, Action.ACTION_TRY, "alone=5");
      receive(server, START + 2 * DAY, START + 2 * DAY + 60, 0);
      server.score();
      assertThatThrownBy(() -> change(server, Action.ACTION_PROMOTE, ""))
          .hasMessageContaining("the candidate has only run in shadow mode");
      var _ = change(server, Action.ACTION_SPLIT, "");
      receive(server, START + 2 * DAY + 60, START + 4 * DAY, 0);
      server.score();
      assertThatThrownBy(() -> change(server, Action.ACTION_PROMOTE, ""))
          .hasMessageContaining(
              "not enough data to decide; candidate: 0 true positives and 0 false alerts in 0.3");

      label(server, "ledger", 100);
      assertThatThrownBy(() -> change(server, Action.ACTION_PROMOTE, ""))
          .hasMessageContaining("worse than the active model; candidate: 0 true positives");
      label(server, "orders", 95);
      assertThat(change(server, Action.ACTION_PROMOTE, "").getEffect())
          .isEqualTo("all services use alone=5");
      receive(server, START + 4 * DAY, START + 4 * DAY + 60, 0);
      server.score();
      GetDetectionHealthResponse health = server.queries.health(TENANT);
      assertThat(health.getModel()).isEqualTo("alone=5");
      assertThat(health.hasTrial()).isFalse();

      assertThat(change(server, Action.ACTION_BACK, "").getEffect())
          .isEqualTo("all services use standard");
      assertThat(server.queries.health(TENANT).getModel()).isEqualTo("standard");
    }
  }

  /** Incidents of the last two days that users labelled as problems. */
  private static void label(DetectionFixture server, String service, int count)
      throws InterruptedException {
    for (int i = 0; i < count; i++) {
      long at = (START + 2 * DAY + 600 + i * 600L) * NANOS;
      Incident incident =
          Incident.newBuilder()
              .setId(service + i)
              .setStartUnixNano(at)
              .setOpenedUnixNano(at)
              .setClosedUnixNano(at + 300 * NANOS)
              .addFindings(IncidentFinding.newBuilder().setService(service))
              .setLabel(IncidentLabel.newBuilder().setVerdict(Verdict.VERDICT_PROBLEM))
              .build();
      var _ =
          server.incidents.change(
              TENANT,
              incident.getId(),
              "ann",
              known -> GetIncidentResponse.newBuilder().setIncident(incident).build());
    }
  }

  @Test
  void unknownSettings_areRejected() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      assertThatThrownBy(() -> change(server, Action.ACTION_TRY, "alone=5"))
          .hasMessageContaining("there are no spans to train on yet");
      receive(server, START, START + 3_600, 0);
      server.score();
      assertThatThrownBy(() -> change(server, Action.ACTION_TRY, "alone=x"))
          .hasMessageContaining("settings: 'alone=x' (expected: alone=N, together=N");
      assertThatThrownBy(() -> change(server, Action.ACTION_TRY, "standard"))
          .hasMessageContaining("standard is already the active model");
      assertThatThrownBy(() -> change(server, Action.ACTION_BACK, ""))
          .hasMessageContaining("there is no previous model");
    }
  }
}
