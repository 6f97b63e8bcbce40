package io.heliograph.alertingruntime.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.DetectionDecision;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service whose models have drifted is retrained on its last two weeks. */
class RetrainingTest {

  private static final String TENANT = DetectionFixture.TENANT;
  private static final Operation POST = new Operation("ledger", "Post", "SPAN_KIND_SERVER");
  private static final long START = TwoServices.START;
  private static final long NANOS = 1_000_000_000;
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;

  @TempDir Path directory;

  private static void receive(DetectionFixture server, long fromUnixSeconds, long toUnixSeconds) {
    for (long part = fromUnixSeconds; part < toUnixSeconds; part += DAY / 4) {
      SpanSeries series = new SpanSeries();
      long end = Math.min(toUnixSeconds, part + DAY / 4);
      for (long at = part; at < end; at += Step.SECONDS) {
        SplittableRandom random = new SplittableRandom(at);
        series
            .spans(at, POST, 180 + random.nextInt(40), random.nextInt(3), 8 + random.nextDouble())
            .version(at, "ledger", "1.0");
      }
      server.receive(series, end);
    }
  }

  private static void callNoise(DetectionFixture server, long unixSeconds)
      throws InterruptedException {
    Incident incident =
        Incident.newBuilder()
            .setId("noise" + unixSeconds)
            .setOpenedUnixNano(unixSeconds * NANOS)
            .setClosedUnixNano((unixSeconds + 600) * NANOS)
            .addFindings(IncidentFinding.newBuilder().setService("ledger"))
            .setLabel(IncidentLabel.newBuilder().setVerdict(Verdict.VERDICT_NOISE))
            .build();
    var _ =
        server.incidents.change(
            TENANT,
            incident.getId(),
            "ann",
            known -> GetIncidentResponse.newBuilder().setIncident(incident).build());
  }

  private static List<DetectionDecision> retrained(DetectionFixture server) {
    return server.detection().decisions().of(TENANT, "ledger").getDecisionsList().stream()
        .filter(DetectionDecision::hasRelearnedFromUnixNano)
        .toList();
  }

  /** All that is known of the service. */
  private static byte[] ledger(DetectionFixture server) {
    return server
        .detection()
        .of(TENANT)
        .orElseThrow()
        .read(detector -> detector.only("ledger").encode());
  }

  @Test
  @Tag("slow")
  void noiseLabels_retrainTheService_identicallyInEveryReplay() throws Exception {
    long night = START + 16 * DAY;
    try (DetectionFixture server = new DetectionFixture(directory)) {
      receive(server, START, night - HOUR);
      server.score();
      callNoise(server, night - 2 * DAY);
      receive(server, night - HOUR, night + 60);
      server.score();
      assertThat(retrained(server)).isEmpty();

      callNoise(server, night - DAY);
      receive(server, night + 60, night + DAY + 60);
      List<String> reasons = new ArrayList<>();
      while (server.detection().scoreNext()) {
        reasons.add(server.queries.health(TENANT).getServices(0).getRelearning());
      }
      assertThat(reasons).contains("2 incidents in the last two weeks were labelled as noise");
      assertThat(server.queries.health(TENANT).getServices(0).getRelearning()).isEmpty();
      assertThat(retrained(server)).hasSize(1);
      DetectionDecision decision = retrained(server).getFirst();
      assertThat(decision.getTimeUnixNano()).isEqualTo((night + DAY + 60) * NANOS);
      assertThat(decision.getRelearnedFromUnixNano())
          .isEqualTo((night + DAY + 60 - 14 * DAY) * NANOS);

      byte[] before = ledger(server);
      receive(server, night + DAY + 60, night + DAY + HOUR);
      server.score();
      byte[] after = ledger(server);
      assertThat(server.queries.health(TENANT).getServices(0).getLearnedSinceUnixNano())
          .isEqualTo(decision.getRelearnedFromUnixNano());

      Files.delete(directory.resolve("s").resolve(TENANT + ".detector"));
      server.restart(true);
      server.score();
      assertThat(ledger(server)).isEqualTo(after).isNotEqualTo(before);
    }
  }
}
