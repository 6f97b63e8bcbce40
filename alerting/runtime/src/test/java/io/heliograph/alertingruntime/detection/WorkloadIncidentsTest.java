package io.heliograph.alertingruntime.detection;

import static io.heliograph.alertingruntime.detection.DetectionFixture.TENANT;
import static io.heliograph.alertingruntime.detection.TwoServices.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.state.WorkStates;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.StateFigures;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.incidents.source.States;
import io.heliograph.incidents.text.IncidentTitle;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults of Kubernetes workloads open one incident per cause. */
class WorkloadIncidentsTest {
  private static final long MINUTE = 60_000_000_000L;

  private DetectionFixture server;
  private States checks;
  private long now = START * 1_000_000_000L;
  private boolean hasAllWorkloads = true;
  private boolean hasAllSpans = true;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = new DetectionFixture(directory);
    checks = new States(server.trackers);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private SubjectState fault(String service, int available, String lostNode) {
    SubjectState.Builder state =
        SubjectState.newBuilder()
            .setState(SubjectState.State.STATE_ALERTING)
            .setReason("pods crash")
            .setSinceUnixNano(now - 5 * MINUTE);
    state.getNodeBuilder().setName(service);
    state.getWorkloadBuilder().setName(service).setAvailableCount(available).setLostNode(lostNode);
    return state.build();
  }

  private SubjectState failing(String service) {
    return fault(service, 0, "").toBuilder()
        .clearWorkload()
        .setState(SubjectState.State.STATE_FAILING)
        .setCurrent(StateFigures.newBuilder().setErrorRatio(1))
        .build();
  }

  /** Returns the open incidents. */
  private List<Incident> check(int minutes, SubjectState... states) throws InterruptedException {
    for (int i = 0; i < minutes; i++) {
      now += MINUTE;
      var _ =
          checks.check(
              TENANT,
              () -> new WorkStates.Abnormal(List.of(states), hasAllSpans, 10, hasAllWorkloads),
              _ -> true,
              (symptom, _) -> symptom,
              now);
    }
    server.poll();
    return server.incidents.stream(TENANT).filter(one -> one.getClosedUnixNano() == 0).toList();
  }

  @Test
  void fault_opensAtOnce_andEndsOnlyIfAllWorkloadsWereRead() throws Exception {
    assertThat(check(1, fault("cart", 1, "")))
        .map(IncidentTitle::of)
        .containsExactly("cart: pods crash");
    assertThat(server.notified.getLast().getSeverity()).isEqualTo("warning");
    assertThat(check(1, fault("cart", 0, "")))
        .map(Incident::getSeverity)
        .containsExactly("critical");
    hasAllWorkloads = false;
    assertThat(check(7)).hasSize(1);
    hasAllWorkloads = true;
    assertThat(check(7)).isEmpty();
  }

  @Test
  void fault_opensAndEnds_whileSpansAreUnreadable() throws Exception {
    hasAllSpans = false;
    assertThat(check(1, fault("cart", 1, ""))).hasSize(1);
    assertThat(check(7)).isEmpty();
  }

  @Test
  void workload_keepsItsIncident_whenItsServiceIsForgotten() throws Exception {
    SubjectState.Builder known = fault("web", 0, "").toBuilder().setEnvironment("prod");
    known.getNodeBuilder().setName("checkout");
    String id = check(1, known.build()).getFirst().getId();
    assertThat(check(7, fault("web", 0, ""))).map(Incident::getId).containsExactly(id);
  }

  @Test
  void lostNode_isOneIncident_withTheFailuresOfItsServices() throws Exception {
    List<Incident> open =
        check(
            7,
            failing("cart"),
            fault("cart", 0, "c"),
            fault("stock", 0, "c"),
            fault("other", 1, ""));
    assertThat(open)
        .map(one -> one.getOrigin().getName() + " " + one.getFindingsCount())
        .containsExactlyInAnyOrder("c 3", "other 1");
  }

  @Test
  void manySimultaneousFaults_areOneIncident() throws Exception {
    assertThat(
            check(
                1,
                IntStream.range(0, 20)
                    .mapToObj(i -> fault("service-" + i, 1, ""))
                    .toArray(SubjectState[]::new)))
        .map(Incident::getServicesCount)
        .containsExactly(20);
  }
}
