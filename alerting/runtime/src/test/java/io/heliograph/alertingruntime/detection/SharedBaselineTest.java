package io.heliograph.alertingruntime.detection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server after an upgrade. Its state was trained on the sum of the environments of {@link
 * #receive}, from {@code START} to {@code UPGRADE}.
 */
class SharedBaselineTest {

  private static final String TENANT = DetectionFixture.TENANT;
  private static final Operation POST = new Operation("ledger", "Post", "SPAN_KIND_SERVER");
  private static final long START = TwoServices.START;
  private static final long UPGRADE = START + 25 * 3_600;

  @TempDir Path directory;

  @BeforeEach
  void storeState() throws IOException {
    Files.write(
        Files.createDirectories(directory.resolve("s")).resolve(TENANT + ".detector"),
        Resources.toByteArray(Resources.getResource("detection/shared.detector")));
  }

  /** Production has a fifth of the calls and is slower, and a tenth of staging's calls fail. */
  private static void receive(DetectionFixture server, long from, long to, int failing)
      throws InterruptedException {
    SpanSeries series = new SpanSeries();
    for (long at = from; at < to; at += Step.SECONDS) {
      SplittableRandom random = new SplittableRandom(at);
      series
          .spans(
              at, POST.in("production"), 90 + random.nextInt(20), failing, 40 + random.nextDouble())
          .spans(
              at,
              POST.in("staging"),
              340 + random.nextInt(40),
              35 + random.nextInt(10),
              8 + random.nextDouble());
    }
    server.receive(series, to);
    server.score();
  }

  private static List<String> health(DetectionFixture server) {
    return server.queries.health(TENANT).getServicesList().stream()
        .map(one ->
            "%s %s %s"
                .formatted(
                    one.getEnvironment(),
                    one.getTrainingEndUnixNano() == 0 ? "trained" : "training",
                    one.getLimit()))
        .toList();
  }

  @Test
  void environments_getTheirBaselinesFromTheStoredHistory_withoutAnIncident() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, START, UPGRADE + 60, 0);
      receive(server, UPGRADE + 60, UPGRADE + 900, 0);
      assertThat(health(server)).containsExactly("staging trained 1.0", "production trained 1.0");
      assertThat(server.notified).isEmpty();

      receive(server, UPGRADE + 900, UPGRADE + 1_020, 8);
      Incident incident = server.notified.getFirst();
      assertThat(incident.getEnvironment()).isEqualTo("production");
      assertThat(incident.getFindingsList())
          .map(IncidentFinding::getEnvironment)
          .containsExactly("production");

      var noise =
          IncidentLabel.newBuilder().setVerdict(IncidentLabel.Verdict.VERDICT_NOISE).build();
      var _ = server.queries.label(TENANT, incident.getId(), noise);
      receive(server, UPGRADE + 1_020, UPGRADE + 1_040, 8);
      assertThat(health(server)).containsExactly("staging trained 1.0", "production trained 1.5");

      byte[] state = server.state();
      server.restart(true);
      server.score();
      assertThat(server.state()).as("after a replay from the old state").isEqualTo(state);
    }
  }

  /** Few spans remain, and a fractional weight does not show in their counts. */
  @Test
  void samplingWeights_thatBeginAtTheUpgrade_openNoIncident() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      SplittableRandom random = new SplittableRandom(1);
      SpanSeries series = new SpanSeries();
      for (long at = UPGRADE; at < UPGRADE + 1_800; at += Step.SECONDS) {
        long errors = random.doubles(3).filter(chance -> chance < 0.08).count();
        series.sampled(at, POST, 3 - errors, errors, 11.5, 166.7);
      }
      server.receive(series, UPGRADE + 1_800);
      server.score();

      assertThat(health(server)).containsExactly(" trained 1.0");
      assertThat(server.notified).isEmpty();
    }
  }

  @Test
  void withoutStoredHistory_theSharedBaselineStays() throws Exception {
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, UPGRADE, UPGRADE + 60, 0);
      receive(server, UPGRADE + 60, UPGRADE + 900, 0);

      assertThat(health(server)).containsExactly(" trained 1.0");
      assertThat(server.notified).isEmpty();
    }
  }
}
