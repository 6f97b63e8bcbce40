package io.heliograph.incidents.source;

import static io.heliograph.incidents.source.Cluster.ALL;
import static io.heliograph.incidents.source.Cluster.SECOND;
import static io.heliograph.incidents.source.Cluster.TENANT;
import static io.heliograph.incidents.source.Cluster.failing;
import static io.heliograph.incidents.source.Cluster.rule;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AttachedAlert;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.team.Teams;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The symptoms of one fault are one incident, whichever sources report them. */
class OneIncidentTest {
  @AutoClose private Cluster cluster;
  private final Map<FiredRule, Instant> firing = new LinkedHashMap<>();
  private final List<SubjectState> states = new ArrayList<>();
  private long start;

  @BeforeEach
  void open(@TempDir Path directory) {
    cluster = new Cluster(directory, 1);
    start = cluster.now();
  }

  private void detect(String id, String cause, long end, long closed, String... services)
      throws InterruptedException {
    cluster
        .leader()
        .step(
            List.of(
                Cluster.anomaly(
                    id, Cluster.service(cause), List.of(services), start, end, closed, "")),
            cluster.now());
    assertThat(cluster.leader().anomalies.flush()).isTrue();
  }

  private String fire(FiredRule.Builder rule) throws InterruptedException {
    firing.put(rule.build(), cluster.clock.instant());
    pass(1);
    return cluster.leader().alerts.id(TENANT, rule.build()).orElseThrow();
  }

  private void pass(int minutes) throws InterruptedException {
    for (int i = 0; i < minutes; i++) {
      cluster.clock.advance(Duration.ofMinutes(1));
      firing.forEach((rule, since) ->
          cluster.leader().alerts.fires(TENANT, rule, since, cluster.clock.instant()));
      cluster.leader().check(states, (own, _) -> own);
      cluster.leader().alerts.reconcile();
      cluster.leader().watch.poll(Cluster.TENANT);
    }
  }

  private static FiredRule.Builder burn(String severity) {
    return rule("SLO: Orders", "orders").putLabels("slo", "orders").putLabels("severity", severity);
  }

  private List<String> open(TenantScope scope) {
    return cluster.open(scope).stream()
        .map(one -> one.getId() + ":" + one.getAlertCount())
        .toList();
  }

  private GetIncidentResponse find(TenantScope scope, String id) {
    return cluster.leader().views.find(scope, id).orElseThrow();
  }

  private static TenantScope team(String name, String service) {
    return new TenantScope(TENANT, ServiceScope.of(List.of(name), List.of(service)));
  }

  @Test
  void alertsOfAffectedServices_areInsideTheIncident_alsoIfTheyFiredFirst() throws Exception {
    String early = fire(rule("TooManyErrors", "ledger"));
    detect("a", "ledger", 0, 0, "ledger", "orders");
    String late = fire(burn("critical"));
    String other = fire(rule("DiskFull", "search"));

    assertThat(open(ALL)).containsExactlyInAnyOrder("a:2", other + ":0");
    assertThat(find(ALL, late)).isEqualTo(find(ALL, "a"));
    assertThat(find(ALL, early).getIncident().getAlertsList())
        .map(AttachedAlert::getId)
        .containsExactly(early, late);
    assertThat(find(ALL, "a").getEventsList())
        .map(IncidentEvent::getText)
        .contains("TooManyErrors fired", "SLO: Orders fired");
    assertThat(cluster.notified).containsOnlyKeys("a");
  }

  @Test
  void alertThatFiredLongBefore_orInAnotherEnvironment_staysAnIncident() throws Exception {
    String old = fire(rule("CertificateExpires", "ledger"));
    pass(10);
    states.add(failing("ledger", "", cluster.now()).setEnvironment("prod").build());
    pass(6);
    String staging =
        fire(rule("TooManyErrors", "ledger").putLabels("deployment_environment_name", "staging"));

    assertThat(open(ALL)).hasSize(3).contains(old + ":0", staging + ":0");
  }

  @Test
  void alertThatOutlastsItsIncident_isOneAgain_unlessItOnlyRemembersTheFault() throws Exception {
    detect("a", "orders", 0, 0, "orders");
    String lasting = fire(rule("TooSlow", "orders"));
    String slo = fire(burn("warning"));
    cluster.isRecovering = true;
    detect("a", "orders", start + 60, cluster.now(), "orders");
    pass(1);
    assertThat(open(ALL)).isEmpty();

    pass(1);
    assertThat(open(ALL)).containsExactly(lasting + ":0");
    assertThat(find(ALL, slo).getIncident().getId()).isEqualTo("a");

    cluster.isRecovering = false;
    pass(1);
    assertThat(open(ALL)).containsExactlyInAnyOrder(lasting + ":0", slo + ":0");
  }

  @Test
  void burnsOfOneSlo_areOneIncident_untilAnotherExplainsBoth() throws Exception {
    String fast = fire(burn("critical"));
    var _ = fire(burn("warning"));
    assertThat(open(ALL)).containsExactly(fast + ":1");

    detect("a", "orders", 0, 0, "orders");
    pass(1);

    assertThat(open(ALL)).containsExactly("a:2");
  }

  @Test
  void teamsAlertAboutAHiddenService_revealsNoIncident_andIsHiddenInIt() throws Exception {
    detect("a", "ledger", 0, 0, "ledger");
    String alert = fire(rule("Spy", "ledger").putLabels(Teams.LABEL, "web"));

    assertThat(open(team("web", "web"))).containsExactly(alert + ":0");
    assertThat(find(team("web", "web"), alert).getIncident().getAttachedTo()).isEmpty();
    assertThat(find(team("web", "web"), alert).getIncident().getId()).isEqualTo(alert);
    assertThat(open(team("books", "ledger"))).containsExactly("a:0");
    assertThat(cluster.leader().views.find(team("books", "ledger"), alert)).isEmpty();
    assertThat(find(team("books", "ledger"), "a").toString()).doesNotContain("Spy");
    assertThat(open(ALL)).containsExactly("a:1");
  }

  @Test
  void alertThatBeginsAfterItsServiceHasRecovered_isAnIncident() throws Exception {
    detect("a", "ledger", 0, 0, "ledger");
    pass(1);
    detect("a", "ledger", cluster.now(), 0, "ledger");
    var _ = fire(rule("TooManyErrors", "ledger"));
    pass(1);

    String disk = fire(rule("DiskFull", "ledger"));

    assertThat(open(ALL)).containsExactlyInAnyOrder("a:1", disk + ":0");
  }

  @Test
  void oldIncidentOfAJob_takesNoAlert() throws Exception {
    states.add(failing("shop", "export", start).build());
    pass(60);

    String alert = fire(rule("TooManyErrors", "shop"));

    assertThat(open(ALL)).hasSize(2).contains(alert + ":0");
  }

  @Test
  void statesWhoseAnalysesAgree_merge_andEndWithTheLast() throws Exception {
    Stream.of("gateway", "orders", "risk", "search")
        .forEach(name -> states.add(failing(name, "", start).build()));
    pass(6);
    for (Incident incident : cluster.open(ALL)) {
      cluster.analyse(
          incident.getId(), incident.getServices(0).equals("search") ? "search" : "risk");
    }
    pass(1);
    assertThat(cluster.open(ALL)).map(Incident::getServicesCount).containsExactlyInAnyOrder(3, 1);

    states.removeIf(one -> !one.getNode().getName().equals("orders"));
    pass(10);
    assertThat(cluster.open(ALL)).map(Incident::getServicesCount).containsExactly(3);
    states.clear();
    pass(6);
    assertThat(open(ALL)).isEmpty();
  }

  @Test
  void anomaliesWhoseAnalysesAgree_merge_andEachKeepsTheIncidentOpen() throws Exception {
    detect("a", "proxy", 0, 0, "proxy");
    detect("b", "risk", 0, 0, "risk");
    cluster.analyse("a", "risk");
    pass(1);
    assertThat(open(ALL)).containsExactly("a:0");

    detect("a", "proxy", start + 30, cluster.now(), "proxy");
    pass(1);
    detect("b", "risk", 0, 0, "risk", "limits");
    assertThat(find(ALL, "b").getIncident().getEndUnixNano()).isZero();
    assertThat(find(ALL, "b").getIncident().getFindingsList())
        .map(IncidentFinding::getService)
        .containsExactly("risk", "limits", "proxy");

    pass(1);
    detect("b", "risk", start + 90, cluster.now(), "risk", "limits");
    assertThat(open(ALL)).isEmpty();
    assertThat(find(ALL, "a").getIncident().getEndUnixNano()).isEqualTo((start + 90) * SECOND);
  }

  @Test
  void analysesThatAgreeOnlyAfterTheRecovery_stillMerge() throws Exception {
    detect("a", "proxy", start + 30, 0, "proxy");
    detect("b", "risk", 0, 0, "risk");
    cluster.analyse("a", "risk");
    pass(1);

    assertThat(open(ALL)).containsExactly("a:0");
    assertThat(find(ALL, "a").getIncident().getEndUnixNano()).isZero();
  }

  @Test
  void anomalyWhoseOnlyEvidenceLeadsToAnother_merges() throws Exception {
    detect("a", "ledger", 0, 0, "ledger");
    detect("b", "report", 0, 0, "report");
    detect("c", "search", 0, 0, "search");
    suspectWeakly("b", "ledger");
    suspectWeakly("c", "ledger", "search");
    pass(1);

    assertThat(open(ALL)).containsExactlyInAnyOrder("a:0", "c:0");
  }

  private void suspectWeakly(String id, String... services) throws InterruptedException {
    RootCause.Builder cause = RootCause.newBuilder().setWeak(true);
    Stream.of(services).forEach(name -> cause.addSuspectsBuilder().setService(name).setWeak(true));
    cluster.analyse(id, cause.build());
  }

  @Test
  void stateThatLagsTheRecoveryOfItsCause_doesNotProlongTheIncident() throws Exception {
    detect("a", "ledger", 0, 0, "ledger");
    states.add(failing("ledger", "", start).setKind(SpanKind.SPAN_KIND_CONSUMER).build());
    pass(7);
    long end = cluster.now();
    detect("a", "ledger", end, 0, "ledger");
    pass(1);
    assertThat(find(ALL, "a").getIncident().getEndUnixNano()).isZero();

    states.clear();
    pass(1);
    assertThat(find(ALL, "a").getIncident().getEndUnixNano()).isEqualTo(end * SECOND);
  }

  @Test
  void crashLoopThatOutlastsAnAnomaly_keepsItsIncidentOpen() throws Exception {
    detect("a", "cart", 0, 0, "cart");
    SubjectState.Builder pods =
        failing("cart", "", start).setState(SubjectState.State.STATE_ALERTING);
    pods.getWorkloadBuilder().setName("cart");
    states.add(pods.build());
    pass(2);
    detect("a", "cart", start + 60, cluster.now(), "cart");
    pass(10);

    assertThat(cluster.notified).containsOnlyKeys("a");
    Incident incident = find(ALL, "a").getIncident();
    assertThat(incident.getTitle()).isEqualTo("cart: it fails");
    assertThat(incident.getEndUnixNano()).isZero();
    assertThat(incident.getCauseEndUnixNano()).isEqualTo((start + 60) * SECOND);

    states.clear();
    pass(1);
    assertThat(open(ALL)).isEmpty();
  }
}
