package io.heliograph.incidents.source;

import static io.heliograph.incidents.source.Cluster.ALL;
import static io.heliograph.incidents.source.Cluster.SECOND;
import static io.heliograph.incidents.source.Cluster.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.AttachedAlert;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.detection.Cause;
import io.heliograph.detection.DetectionSignal;
import io.heliograph.incidents.store.IncidentList;
import io.heliograph.incidents.store.Parts;
import io.heliograph.incidents.tracking.Grouping;
import io.heliograph.incidents.tracking.Symptom;
import io.heliograph.testkit.Rounds;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Symptoms of all four sources begin and end in any order, in few services, so that they overlap.
 * Servers restart, and leaders fail in the middle of their writes. In every second run, users
 * resolve, reopen, merge and detach at random.
 */
class SourcesRandomizedTest {
  private static final int ACTIVE_MINUTES = 60;

  /**
   * A state must last five minutes on one leader, and a failed leader delays the others by a
   * minute.
   */
  private static final int STATE_MINUTES = 7;

  private enum Kind {
    ANOMALY,
    REQUESTS,
    JOB,
    WORKLOAD,
    ALERT
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  /** Times are Unix seconds. */
  private record Fault(String id, Kind kind, String service, Cause cause, long start, long end) {
    boolean lastsAt(long now) {
      return start <= now && now < end;
    }

    FiredRule rule() {
      return Cluster.rule(id, service).build();
    }

    SubjectState state() {
      SubjectState.Builder state = Cluster.failing(service, kind == Kind.JOB ? id : "", start);
      if (kind == Kind.WORKLOAD) {
        state.setState(SubjectState.State.STATE_ALERTING).getWorkloadBuilder().setName(service);
      }
      return state.build();
    }
  }

  private record Step(long endUnixSeconds, List<io.heliograph.detection.Incident> changed) {}

  @Test
  void eachSevereSymptom_isNotified_isInOneOpenIncident_andEnds(@TempDir Path directory)
      throws Exception {
    for (int seed = 13; seed < 13 + Rounds.of(6, 480); seed++) {
      try (Cluster cluster = new Cluster(directory.resolve("run" + seed), 2)) {
        new Run(cluster, seed).play();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "26, a detached workload without pods",
    "42, an anomaly in the incident of a state",
    "56, a detachment that is merged back",
    "96, an alert with attached alerts attaches",
    "188, a detached alert returns through a merge",
    "266, detachments that form a cycle",
    "370, a restarted server replays a divided anomaly"
  })
  void earlierFailure(int seed, String subject, @TempDir Path directory) throws Exception {
    try (Cluster cluster = new Cluster(directory.resolve(subject), 2)) {
      new Run(cluster, seed).play();
    }
  }

  private static final class Run {
    private final Cluster cluster;
    private final int seed;
    private final SplittableRandom random;
    private final List<Fault> faults = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();

    /** The anomalies that the detector continues in another. */
    private final Map<Fault, Fault> absorbed = new HashMap<>();

    /** The incidents of detached symptoms, and those that had them. A later merge may join them. */
    private final Map<String, String> apart = new HashMap<>();

    private long disturbedAt;

    Run(Cluster cluster, int seed) {
      this.cluster = cluster;
      this.seed = seed;
      this.random = new SplittableRandom(seed);
      for (int i = 0; i < 14; i++) {
        Kind kind = KINDS.get(random.nextInt(KINDS.size()));
        String service = "s" + random.nextInt(4);
        Cause cause =
            random.nextBoolean()
                ? Cluster.service(service)
                : new Cause(
                    Cause.Kind.DATABASE, "db" + random.nextInt(2), DetectionSignal.ERRORS, "");
        long start = cluster.now() + 60L * random.nextInt(1, ACTIVE_MINUTES / 2);
        // The requests and the pods of a service have one state each.
        if ((kind != Kind.REQUESTS && kind != Kind.WORKLOAD)
            || faults.stream().noneMatch(one -> one.kind == kind && one.service.equals(service))) {
          faults.add(
              new Fault(
                  "f" + i,
                  kind,
                  service,
                  cause,
                  start,
                  start + 60L * random.nextInt(1, ACTIVE_MINUTES / 2)));
        }
      }
    }

    void play() throws InterruptedException {
      for (int minute = 0; minute < ACTIVE_MINUTES + 25; minute++) {
        cluster.clock.advance(Duration.ofMinutes(1));
        if (minute < ACTIVE_MINUTES) {
          if (seed % 2 == 0) {
            decide();
          }
          disturb();
        } else {
          resolveReopened();
        }
        score();
        evaluateRules();
        if (!runSources()) {
          cluster.writesLeft = Integer.MAX_VALUE;
          changeLeader();
          assertThat(runSources()).isTrue();
        }
        cluster.writesLeft = Integer.MAX_VALUE;
        cluster.servers.forEach(one -> one.watch.poll(Cluster.TENANT));
        faults.stream().filter(this::isDue).forEach(this::checkTracked);
        assertThat(cluster.leader().incidents.work().pending(TENANT)).isEmpty();
        checkApart();
        assertThat(cluster.servers.getLast().views.list(ALL, 0, _ -> true))
            .containsExactlyInAnyOrderElementsOf(cluster.leader().views.list(ALL, 0, _ -> true));
      }
      assertThat(cluster.leader().incidents.open(TENANT)).as("seed %d", seed).isEmpty();
      IncidentList list = cluster.leader().incidents.list(TENANT);
      assertThat(cluster.notified.keySet())
          .as("seed %d: resolutions", seed)
          .map(id -> cluster.notified.get(list.survivor(id).orElseThrow().getId()))
          .allMatch(one -> one != null && one.getClosedUnixNano() != 0);
      for (Cluster.Server server : cluster.servers) {
        assertThat(server.anomalies.flush()).as("seed %d: nothing waits", seed).isTrue();
      }
    }

    private void decide() throws InterruptedException {
      List<Incident> all =
          cluster.leader().views.list(ALL, (cluster.now() - 600) * SECOND, _ -> true).stream()
              .sorted(Comparator.comparing(Incident::getId))
              .toList();
      if (all.isEmpty()) {
        return;
      }
      Incident one = any(all);
      Incident other = any(all);
      switch (random.nextInt(10)) {
        case 0 -> cluster.request(one.getId(), Cluster.change(TimelineEntry.Kind.KIND_RESOLVED));
        case 1 -> cluster.request(one.getId(), Cluster.change(TimelineEntry.Kind.KIND_REOPENED));
        case 2, 3 -> {
          if (!Grouping.survivesInstead(other, one)) {
            apart.clear();
            cluster.request(
                one.getId(),
                Cluster.change(TimelineEntry.Kind.KIND_MERGED).setMergedId(other.getId()));
          }
        }
        case 4, 5, 6, 7 -> {
          if (one.getAlertsCount() > 0 && random.nextBoolean()) {
            detach(one, "", any(one.getAlertsList()).getId());
          } else if (one.getFindingsCount() > 0) {
            detach(one, any(one.getFindingsList()).getService(), "d" + cluster.now());
          }
        }
        default -> {}
      }
    }

    private <T> T any(List<T> values) {
      return values.get(random.nextInt(values.size()));
    }

    private void detach(Incident from, String service, String id) throws InterruptedException {
      cluster.request(from.getId(), Cluster.detach(service, id));
      apart.put(id, from.getId());
    }

    private void checkApart() {
      apart.forEach((id, from) ->
          assertThat(cluster.leader().views.find(ALL, id).map(one -> one.getIncident().getId()))
              .as("seed %d: %s is apart from %s", seed, id, from)
              .isNotEqualTo(Optional.of(cluster.leader().incidents.survivor(TENANT, from))));
    }

    private void resolveReopened() throws InterruptedException {
      for (Incident incident :
          cluster.leader().incidents.open(TENANT).filter(Incident::hasReopening).toList()) {
        cluster.request(incident.getId(), Cluster.change(TimelineEntry.Kind.KIND_RESOLVED));
      }
    }

    private void disturb() throws InterruptedException {
      switch (random.nextInt(24)) {
        case 0 -> changeLeader();
        case 1 -> {
          Cluster.Server server = cluster.servers.get(random.nextInt(2));
          server.restart();
          steps.forEach(step -> server.step(step.changed, step.endUnixSeconds));
          disturbedAt = cluster.now();
        }
        case 2, 3 -> {
          cluster.writesLeft = random.nextInt(3);
          cluster.isFailedWriteStored = random.nextBoolean();
        }
        case 4, 5, 6, 7, 8, 9 -> {
          for (Incident incident : cluster.open(ALL)) {
            cluster.analyse(incident.getId(), "s" + random.nextInt(2));
          }
        }
        default -> {}
      }
    }

    private void changeLeader() {
      Collections.rotate(cluster.servers, 1);
      disturbedAt = cluster.now();
    }

    /**
     * The detector reports each open anomaly, and sometimes continues one in another that lasts
     * longer.
     */
    private void score() {
      long now = cluster.now();
      List<Fault> open =
          faults.stream()
              .filter(one ->
                  one.kind == Kind.ANOMALY
                      && one.start <= now
                      && now <= one.end + 300
                      && !absorbed.containsKey(one))
              .toList();
      List<io.heliograph.detection.Incident> changed = new ArrayList<>();
      if (open.size() > 1
          && random.nextInt(8) == 0
          && open.getFirst().lastsAt(now)
          && open.getLast().end <= open.getFirst().end) {
        absorbed.put(open.getLast(), open.getFirst());
        apart.clear();
      }
      for (Fault fault : open) {
        Fault into = absorbed.get(fault);
        List<String> services =
            faults.stream()
                .filter(one -> survivor(one).equals(fault) || one.equals(fault))
                .map(Fault::service)
                .distinct()
                .toList();
        changed.add(
            Cluster.anomaly(
                fault.id,
                fault.cause,
                services,
                fault.start,
                now >= fault.end ? fault.end : 0,
                into != null || now == fault.end + 300 ? now : 0,
                into == null ? "" : into.id));
      }
      steps.add(new Step(now, changed));
      cluster.servers.forEach(server -> server.step(changed, now));
    }

    private Fault survivor(Fault fault) {
      Fault into = absorbed.get(fault);
      return into == null ? fault : survivor(into);
    }

    private void evaluateRules() {
      Instant now = cluster.clock.instant();
      for (Cluster.Server server : cluster.servers) {
        for (Fault fault : faults) {
          if (fault.kind == Kind.ALERT && fault.lastsAt(cluster.now())) {
            server.alerts.fires(TENANT, fault.rule(), Instant.ofEpochSecond(fault.start), now);
          } else if (fault.kind == Kind.ALERT && fault.end == cluster.now()) {
            server.alerts.resolved(TENANT, fault.rule(), now);
          }
        }
      }
    }

    /** Runs the sources in any order. Returns false if the leader has failed. */
    private boolean runSources() throws InterruptedException {
      List<Integer> order = new ArrayList<>(List.of(0, 1, 2));
      Collections.shuffle(order, random);
      order.add(2);
      try {
        for (int source : order) {
          for (Cluster.Server server : cluster.servers) {
            switch (source) {
              case 0 -> {
                var _ = server.anomalies.flush();
              }
              case 1 -> checkStates(server);
              default -> server.alerts.reconcile();
            }
          }
        }
      } catch (StatusRuntimeException e) {
        return false;
      }
      return cluster.writesLeft >= 0;
    }

    private void checkStates(Cluster.Server server) throws InterruptedException {
      if (server.equals(cluster.leader())) {
        List<Fault> states =
            faults.stream()
                .filter(one ->
                    one.kind != Kind.ANOMALY
                        && one.kind != Kind.ALERT
                        && one.lastsAt(cluster.now()))
                .toList();
        server.check(
            states.stream().map(Fault::state).toList(),
            (own, since) ->
                states.stream()
                    .filter(one -> one.service.equals(own.name()) && one.start == since)
                    .findFirst()
                    .orElseThrow()
                    .cause);
      }
    }

    private boolean isDue(Fault fault) {
      long now = cluster.now();
      return fault.lastsAt(now)
          && ((fault.kind != Kind.REQUESTS && fault.kind != Kind.JOB)
              || now - Math.max(fault.start, disturbedAt) >= 60L * STATE_MINUTES);
    }

    private void checkTracked(Fault fault) {
      // A user's resolution holds for five minutes.
      List<Incident> open =
          cluster.leader().views.list(ALL, (cluster.now() - 299) * SECOND, _ -> true).stream()
              .filter(one -> one.getClosedUnixNano() == 0 || one.hasResolution())
              .toList();
      List<Incident> having = open.stream().filter(one -> has(one, fault)).toList();
      if (having.isEmpty() && fault.kind == Kind.REQUESTS) {
        // The detector has the same symptom.
        having =
            open.stream()
                .filter(one ->
                    Symptom.of(one).stream()
                        .anyMatch(found ->
                            found.source() == Symptom.Source.DETECTOR
                                && found.service().equals(fault.service)))
                .limit(1)
                .toList();
      }
      if (having.isEmpty() && fault.kind == Kind.ALERT) {
        // It gets two evaluations to resolve after its incident.
        having =
            cluster.leader().views.list(ALL, (cluster.now() - 360) * SECOND, _ -> true).stream()
                .filter(one ->
                    one.hasResolution() || one.getClosedUnixNano() >= (cluster.now() - 60) * SECOND)
                .filter(one -> has(one, fault))
                .toList();
      }
      assertThat(having)
          .as("seed %d at %d: incidents of %s among %s", seed, cluster.now(), fault, open)
          .hasSize(1);
      if (fault.kind != Kind.ALERT && !having.getFirst().hasResolution()) {
        Incident sent =
            cluster.notified.getOrDefault(having.getFirst().getId(), Incident.getDefaultInstance());
        assertThat(sent.getServicesList())
            .as("seed %d: notice of %s", seed, fault)
            .contains(fault.service);
        assertThat(sent.getSeverity())
            .as("seed %d: severity of %s", seed, fault)
            .isEqualTo("critical");
        assertThat(sent.getClosedUnixNano()).isZero();
      }
    }

    private boolean has(Incident incident, Fault fault) {
      return switch (fault.kind) {
        case ALERT ->
            Stream.concat(
                    Stream.of(incident.getRule()),
                    incident.getAlertsList().stream().map(AttachedAlert::getRule))
                .anyMatch(fault.rule()::equals);
        case ANOMALY ->
            Parts.findings(incident, survivor(fault).id)
                .anyMatch(one -> one.getService().equals(fault.service));
        default ->
            Parts.findings(incident, Parts.STATES)
                .anyMatch(one ->
                    one.getEndUnixNano() == 0
                        && one.getService().equals(fault.service)
                        && one.getOperation().equals(fault.state().getOperation())
                        && (one.getSignal() == DetectedSignal.DETECTED_SIGNAL_REPLICAS)
                            == (fault.kind == Kind.WORKLOAD));
      };
    }
  }
}
