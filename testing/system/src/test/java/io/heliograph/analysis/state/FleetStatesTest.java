package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.demo.fleet.Fleet;
import io.heliograph.demo.fleet.FleetShape;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.FleetSpan;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.source.States;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.incidents.view.IncidentWatch;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.testkit.Rounds;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the incidents of states on the healthy days of {@code FleetIncidentsTest}, which counts
 * those of the detector. The long form has 600 services and two days.
 *
 * <p>A server checks each minute, and waits until it has seen a state for five. This test checks
 * every five minutes, and assumes that each state was already seen then.
 */
@Tag("slow")
class FleetStatesTest {

  private static final long MONDAY = 1_796_601_600_000_000_000L;
  private static final int CHECK_MINUTES = 5;

  private final FleetSimulation fleet =
      new FleetSimulation(Fleet.of(FleetShape.of(1, Rounds.of(60, 600))), MONDAY);
  private final Map<List<String>, SimulatedWork> work = new LinkedHashMap<>();
  private final Map<String, Incident> notified = new LinkedHashMap<>();

  /** The consecutive checks in which each service and environment was abnormal. */
  private Map<List<String>, Integer> abnormalChecks = Map.of();

  private DocumentStore documents;
  private States incidents;
  private IncidentWatch watch;
  private long changes;

  @BeforeEach
  void open(@TempDir Path directory) {
    documents = DocumentStore.open(directory, () -> 0);
    Incidents stored =
        new Incidents(documents, this::change, RetentionGuard.none(), _ -> ServiceNames.NONE);
    incidents = new States(new Trackers(stored));
    watch = new IncidentWatch(stored, (_, one) -> onNotification(one), true, () -> Instant.EPOCH);
  }

  @AfterEach
  void close() {
    documents.close();
  }

  @Test
  void healthyFleet_hasAtMostOneIncidentPerDay() throws InterruptedException {
    assertThat(List.of(healthyDay(false), healthyDay(true)))
        .allMatch(day -> day.size() <= Rounds.of(0, 1));
  }

  private List<String> healthyDay(boolean isTrained) throws InterruptedException {
    long start = fleet.nowUnixNanos();
    long lasting = 0;
    for (int minute = 1; minute <= Rounds.of(3, 24) * 60; minute++) {
      simulateUntil(start + minute * MINUTE);
      if (minute % CHECK_MINUTES == 0) {
        lasting += countLasting(check(isTrained));
      }
    }
    List<String> opened =
        notified.values().stream()
            .filter(one -> one.getOpenedUnixNano() >= start)
            .map(Incident::getSummary)
            .toList();
    System.out.printf(
        "%s day: %d lasting states, %d incidents %s%n",
        isTrained ? "trained" : "first", lasting, opened.size(), opened);
    return opened;
  }

  private void simulateUntil(long end) {
    while (fleet.nowUnixNanos() < end) {
      for (FleetSpan span : fleet.advance()) {
        if (span.isIncoming()) {
          work.computeIfAbsent(
                  List.of(span.pod().service().name(), span.pod().environment().label()),
                  _ -> new SimulatedWork(span))
              .add(span);
        }
      }
    }
    work.values().forEach(one -> one.finishMinute(end));
  }

  private List<SubjectState> check(boolean isTrained) throws InterruptedException {
    Timeline timeline = new Timeline(fleet.nowUnixNanos());
    List<SubjectState> active =
        work.values().stream()
            .map(one -> one.state(timeline))
            .filter(one -> one.getState() != State.STATE_IDLE)
            .toList();
    List<SubjectState> abnormal =
        active.stream()
            .filter(one -> one.getStateValue() <= State.STATE_SLOW_VALUE)
            .map(one -> isTrained ? asObserved(one) : one)
            .toList();
    for (long time : List.of(timeline.end - CHECK_MINUTES * MINUTE, timeline.end)) {
      var _ =
          incidents.check(
              "default",
              () -> new WorkStates.Abnormal(abnormal, true, active.size()),
              _ -> isTrained,
              (own, _) -> own,
              time);
      watch.poll("default");
    }
    return abnormal;
  }

  /** A silence notifies only after a week of history, for which the trained day stands. */
  private static SubjectState asObserved(SubjectState state) {
    return state.toBuilder().setExpectation(SubjectState.Expectation.EXPECTATION_OBSERVED).build();
  }

  /** Prints the states, and returns how many are in their second check. */
  private long countLasting(List<SubjectState> abnormal) {
    Map<List<String>, Integer> next = new HashMap<>();
    for (SubjectState state : abnormal) {
      List<String> subject = List.of(state.getNode().getName(), state.getEnvironment());
      next.put(subject, abnormalChecks.getOrDefault(subject, 0) + 1);
      System.out.printf(
          "minute %d: %s %.1e per day: %s%n",
          (fleet.nowUnixNanos() - MONDAY) / MINUTE,
          subject,
          state.getChancePerDay(),
          state.getReason());
    }
    abnormalChecks = next;
    return next.values().stream().filter(checks -> checks == 2).count();
  }

  private ChangeResult change(String tenant, DocumentChange change, UUID requestId) {
    CompletableFuture<ChangeResult> result = documents.outcomes().await(requestId);
    documents
        .consumer()
        .apply(
            change.toFrame(tenant, fleet.nowUnixNanos(), requestId), new LogPosition(0, changes++));
    return result.join();
  }

  private void onNotification(Incident incident) {
    notified.putIfAbsent(incident.getId(), incident);
  }
}
