package io.heliograph.incidents.source;

import static io.heliograph.incidents.source.Cluster.ALL;
import static io.heliograph.incidents.source.Cluster.SECOND;
import static io.heliograph.incidents.source.Cluster.TENANT;
import static io.heliograph.incidents.source.Cluster.failing;
import static io.heliograph.incidents.source.Cluster.rule;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TimelineEntry.Kind;
import io.heliograph.detection.ServiceAlert;
import io.heliograph.incidents.view.UserChanges;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users resolve, reopen, merge and detach, while the sources go on reporting. */
class UserDecisionsTest {
  @AutoClose private Cluster cluster;
  private final Map<FiredRule, Instant> firing = new LinkedHashMap<>();
  private final List<SubjectState> states = new ArrayList<>();

  /** The services of the anomaly "a", starting with its cause. */
  private final Map<String, Period> anomalous = new LinkedHashMap<>();

  /** In Unix seconds. The end is 0 while it lasts. */
  private record Period(long start, long end) {}

  @BeforeEach
  void open(@TempDir Path directory) {
    cluster = new Cluster(directory, 1);
  }

  private void fail(String... services) {
    List.of(services).forEach(one -> anomalous.put(one, new Period(cluster.now(), 0)));
  }

  private void recover(String service) {
    anomalous.computeIfPresent(service, (_, old) -> new Period(old.start, cluster.now()));
  }

  /** The server restarts every minute, so nothing depends on its memory. */
  private void pass(int minutes) throws InterruptedException {
    for (int i = 0; i < minutes; i++) {
      cluster.clock.advance(Duration.ofMinutes(1));
      Cluster.Server server = cluster.leader();
      if (states.isEmpty()) {
        server.restart();
      }
      score();
      firing.forEach(
          (rule, since) -> server.alerts.fires(TENANT, rule, since, cluster.clock.instant()));
      server.check(states, (own, _) -> own);
      server.alerts.reconcile();
      server.watch.poll(Cluster.TENANT);
    }
  }

  private void score() throws InterruptedException {
    if (anomalous.isEmpty()) {
      return;
    }
    List<String> services = List.copyOf(anomalous.keySet());
    var cause = Cluster.service(services.getFirst());
    boolean isOver =
        anomalous.values().stream().allMatch(one -> one.end != 0 && cluster.now() - one.end >= 300);
    long closed = isOver ? cluster.now() : 0;
    List<ServiceAlert> alerts = new ArrayList<>();
    anomalous.forEach((service, period) ->
        alerts.addAll(
            Cluster.anomaly("a", cause, List.of(service), period.start, period.end, closed, "")
                .alerts()));
    long start = anomalous.values().iterator().next().start;
    cluster
        .leader()
        .step(
            List.of(
                new io.heliograph.detection.Incident(
                    "a", start, start, closed, alerts, cause, services, 0, "")),
            cluster.now());
    assertThat(cluster.leader().anomalies.flush()).isTrue();
    if (isOver) {
      anomalous.clear();
    }
  }

  private String fire(FiredRule.Builder rule) throws InterruptedException {
    firing.put(rule.build(), cluster.clock.instant());
    pass(1);
    return cluster.leader().alerts.id(TENANT, rule.build()).orElseThrow();
  }

  private void decide(String id, IncidentChange.Builder change) throws InterruptedException {
    cluster.request(id, change);
    cluster.leader().alerts.reconcile();
    cluster.leader().watch.poll(Cluster.TENANT);
  }

  private Incident find(String id) {
    return cluster.leader().views.find(ALL, id).orElseThrow().getIncident();
  }

  private List<String> open() {
    return cluster.open(ALL).stream().map(Incident::getId).toList();
  }

  private boolean firesAtReceivers(String id) {
    return requireNonNull(cluster.notified.get(id)).getClosedUnixNano() == 0;
  }

  @Test
  void faultThatOutlastsAResolution_reopensAndNotifies_withItsAlerts() throws Exception {
    fail("ledger");
    pass(1);
    String alert = fire(rule("Errors", "ledger"));
    var _ =
        new UserChanges(cluster.leader().incidents)
            .acknowledge(TENANT, "a", false, "ann", cluster.clock.instant());

    decide("a", Cluster.change(Kind.KIND_RESOLVED));
    pass(4);

    assertThat(open()).isEmpty();
    assertThat(firesAtReceivers("a")).isFalse();
    assertThat(find("a").getEndUnixNano()).isZero();

    pass(1);

    assertThat(open()).containsExactly("a");
    assertThat(firesAtReceivers("a")).isTrue();
    assertThat(find(alert).getId()).isEqualTo("a");
    assertThat(find("a").hasAcknowledgement()).isFalse();
  }

  @Test
  void faultThatEndsAfterAResolution_staysResolved_withItsMeasuredEnd() throws Exception {
    fail("ledger");
    pass(2);
    decide("a", Cluster.change(Kind.KIND_RESOLVED));
    long resolved = cluster.now();
    pass(1);

    recover("ledger");
    pass(20);

    assertThat(find("a").getClosedUnixNano()).isEqualTo(resolved * SECOND);
    assertThat(find("a").getEndUnixNano()).isEqualTo((resolved + 60) * SECOND);
    assertThat(cluster.leader().incidents.list(TENANT).resolvedEarly()).isEmpty();
  }

  @Test
  void newSymptom_reopensAtOnce() throws Exception {
    fail("ledger");
    pass(2);
    decide("a", Cluster.change(Kind.KIND_RESOLVED));
    pass(1);

    fail("orders");
    pass(1);

    assertThat(firesAtReceivers("a")).isTrue();
  }

  @Test
  void lastingState_opensNoSecondIncidentDuringTheDelay() throws Exception {
    states.add(failing("batch", "export", cluster.now()).build());
    pass(7);
    String id = open().getFirst();

    decide(id, Cluster.change(Kind.KIND_RESOLVED));
    pass(4);
    assertThat(open()).isEmpty();
    pass(1);

    assertThat(open()).containsExactly(id);
  }

  @Test
  void alertThatStillFires_returns_unlessItsSloIsRecovering() throws Exception {
    String disk = fire(rule("DiskFull", "search"));
    String burn = fire(rule("SLO: Orders", "orders").putLabels("slo", "orders"));
    cluster.isRecovering = true;

    decide(disk, Cluster.change(Kind.KIND_RESOLVED));
    decide(burn, Cluster.change(Kind.KIND_RESOLVED));
    pass(4);
    assertThat(open()).isEmpty();
    pass(30);

    assertThat(open()).containsExactly(disk);
  }

  @Test
  void reopenedIncident_waitsForAUser_andTakesNoLaterAlert() throws Exception {
    fail("ledger");
    pass(2);
    recover("ledger");
    pass(30);

    decide("a", Cluster.change(Kind.KIND_REOPENED));
    pass(30);
    String alert = fire(rule("Errors", "ledger"));

    assertThat(open()).containsExactlyInAnyOrder("a", alert);
    assertThat(firesAtReceivers("a")).isTrue();
    decide("a", Cluster.change(Kind.KIND_RESOLVED));
    pass(10);
    assertThat(open()).containsExactly(alert);
  }

  @Test
  void detachedService_staysApartDespiteOneVerdict_andEndsAndReturnsByItself() throws Exception {
    fail("ledger", "search");
    pass(1);

    decide("a", Cluster.detach("search", "d"));
    cluster.analyse("a", "ledger");
    cluster.analyse("d", "ledger");
    pass(3);

    assertThat(open()).containsExactlyInAnyOrder("a", "d");
    assertThat(find("a").getServicesList()).containsExactly("ledger");
    assertThat(find("a").getSummary()).doesNotContain("search");
    assertThat(firesAtReceivers("d")).isTrue();

    recover("search");
    pass(6);
    assertThat(open()).containsExactly("a");

    fail("search");
    recover("ledger");
    pass(6);
    assertThat(open()).containsExactly("d");
    assertThat(firesAtReceivers("d")).isTrue();

    recover("search");
    pass(6);
    assertThat(open()).isEmpty();
  }

  @Test
  void detachedAlert_attachesAgainOnlyForAUser() throws Exception {
    fail("ledger");
    pass(1);
    String alert = fire(rule("DiskFull", "ledger"));

    decide("a", Cluster.detach("", alert));
    pass(3);
    assertThat(open()).containsExactlyInAnyOrder("a", alert);

    decide("a", Cluster.change(Kind.KIND_MERGED).setMergedId(alert));
    pass(3);
    assertThat(open()).containsExactly("a");
  }

  @Test
  void mergedIncidents_endWithTheLastSymptom_andKeepTheAssignee() throws Exception {
    states.add(failing("batch", "export", cluster.now()).build());
    pass(20);
    String job = open().getFirst();
    cluster.request(job, Cluster.change(Kind.KIND_ASSIGNMENT).setAssignee("bob").clearPending());
    fail("ledger");
    pass(1);

    decide("a", Cluster.change(Kind.KIND_MERGED).setMergedId(job));
    recover("ledger");
    pass(10);

    assertThat(open()).containsExactly("a");
    assertThat(find("a").getAssignee()).isEqualTo("bob");
    states.clear();
    pass(6);
    assertThat(open()).isEmpty();
  }

  @Test
  void workExpiresWithItsIncident() throws Exception {
    fail("ledger");
    pass(1);
    decide("a", Cluster.change(Kind.KIND_RESOLVED));

    var _ =
        cluster
            .leader()
            .incidents
            .prune(Cluster.TENANT, cluster.clock.instant().plus(Duration.ofDays(89)));
    assertThat(cluster.leader().incidents.work().all(TENANT)).containsOnlyKeys("a");
    var _ =
        cluster
            .leader()
            .incidents
            .prune(Cluster.TENANT, cluster.clock.instant().plus(Duration.ofDays(91)));

    assertThat(cluster.leader().incidents.work().all(TENANT)).isEmpty();
  }
}
