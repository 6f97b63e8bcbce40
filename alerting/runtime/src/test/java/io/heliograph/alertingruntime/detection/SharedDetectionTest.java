package io.heliograph.alertingruntime.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.alertingruntime.detection.decision.Decisions;
import io.heliograph.alertingruntime.detection.scoring.StateFile;
import io.heliograph.api.v1.DetectionDecision;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.detection.detector.Detector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two servers score the same steps; the holder of the lease writes. */
@Tag("slow")
class SharedDetectionTest {

  private static final String TENANT = DetectionFixture.TENANT;
  private static final long NANOS = 1_000_000_000;
  private static final long DAY = 86_400;

  @TempDir Path directory;

  private final List<DetectionFixture> servers = new ArrayList<>();
  private DetectionFixture first;
  private DetectionFixture second;
  private long now = TwoServices.START;

  @BeforeEach
  void open() throws Exception {
    first = new DetectionFixture(Files.createDirectory(directory.resolve("a")), servers);
    second = new DetectionFixture(Files.createDirectory(directory.resolve("b")), servers);
    first.epoch = 1;
    pass(DAY + DAY / 2, 0);
  }

  @AfterEach
  void close() {
    servers.forEach(DetectionFixture::close);
  }

  private void pass(long seconds, double failing) throws InterruptedException {
    for (DetectionFixture server : servers) {
      TwoServices.receive(server, now, now + seconds, failing);
      server.score();
    }
    now += seconds;
  }

  private List<Incident> incidents() {
    return second.incidents.all(TENANT).stream().map(GetIncidentResponse::getIncident).toList();
  }

  private long savedUnixSeconds() throws IOException {
    return StateFile.read(directory.resolve("b/s/" + TENANT + ".detector")).scoredUnixSeconds();
  }

  @Test
  void incidentWithoutALeader_delaysSavingTheState_untilALeaderWritesIt() throws Exception {
    pass(600, 0);
    long beforeFault = now;
    first.epoch = 0;
    pass(600, 0.3);
    assertThat(incidents()).isEmpty();
    assertThat(savedUnixSeconds()).isEqualTo(beforeFault);

    first.epoch = 2;
    first.score();
    assertThat(incidents()).hasSize(1);
    pass(600, 0.3);
    assertThat(savedUnixSeconds()).isEqualTo(now);

    first.epoch = 0;
    pass(7_200, 0);
    second.epoch = 3;
    second.score();
    assertThat(incidents()).singleElement().matches(incident -> incident.getClosedUnixNano() > 0);
  }

  @Test
  void incidentThatTheNextLeaderDetectedLater_isNotDuplicated() throws Exception {
    TwoServices.receive(first, now, now + 60, 0.3);
    TwoServices.receive(second, now, now + 60, 0);
    now += 60;
    pass(120, 0.3);
    String id = incidents().getFirst().getId();
    assertThat(second.detection().of(TENANT).orElseThrow().read(Detector::incidents))
        .singleElement()
        .matches(own -> !own.id().equals(id));

    first.epoch = 0;
    second.epoch = 2;
    pass(600, 0.3);
    assertThat(incidents())
        .extracting(Incident::getId, Incident::getClosedUnixNano)
        .containsExactly(tuple(id, 0L));
    pass(7_200, 0);
    assertThat(incidents()).singleElement().matches(incident -> incident.getClosedUnixNano() > 0);
  }

  @Test
  void incidentOfTheFormerLeader_closesAlthoughItsOperationIsNowIgnored() throws Exception {
    TwoServices.receive(first, now, now + 60, 0.3);
    TwoServices.receive(second, now, now + 60, 0);
    now += 60;
    pass(120, 0.3);
    first.correct("ledger", "Post", "IGNORED");
    first.epoch = 0;
    second.epoch = 2;
    pass(60, 0.3);
    assertThat(incidents()).singleElement().matches(incident -> incident.getClosedUnixNano() == 0);

    pass(1_800, 0);

    assertThat(incidents()).singleElement().matches(incident -> incident.getClosedUnixNano() > 0);
  }

  @Test
  void labelOnAFollower_trainsBothServersIdentically_evenIfTheOtherIsAhead() throws Exception {
    pass(60, 0.3);
    TwoServices.receive(first, now, now + 20, 0.3);
    first.score();
    IncidentLabel label =
        IncidentLabel.newBuilder().setVerdict(IncidentLabel.Verdict.VERDICT_EXPECTED).build();
    assertThat(second.queries.label(TENANT, incidents().getFirst().getId(), label)).isPresent();
    TwoServices.receive(second, now, now + 20, 0.3);
    now += 20;
    pass(600, 0.3);

    assertThat(second.detection().decisions().all(TENANT)).hasSize(1);
    assertThat(second.state()).isEqualTo(first.state());
  }

  @Test
  void nightWithoutALeader_isCaughtUp_once() throws Exception {
    Decisions decisions = second.detection().decisions();
    decisions.add(
        TENANT,
        "ledger",
        DetectionDecision.newBuilder().setTimeUnixNano(now * NANOS).setLearnedLimit(3).build(),
        "");
    first.epoch = 0;
    pass(DAY / 2 + 60, 0);
    assertThat(decisions.all(TENANT)).hasSize(1);

    for (DetectionFixture holder : List.of(second, first)) {
      holder.epoch = 2L + servers.reversed().indexOf(holder);
      pass(600, 0);
      holder.epoch = 0;
      assertThat(decisions.all(TENANT)).hasSize(2);
    }
    assertThat(second.state()).isEqualTo(first.state());
  }
}
