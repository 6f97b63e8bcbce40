package io.heliograph.incidents.source;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_SYMPTOM;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Trackers;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertsTest {

  private static final String TENANT = "default";
  private static final Instant START = Instant.parse("2026-10-02T09:30:00Z");

  private final VirtualClock clock = new VirtualClock(START);
  @TempDir Path directory;
  private DocumentStore documents;
  private Incidents incidents;
  private Alerts rules;
  private final Map<String, Optional<RuntimeException>> outcomes = new ConcurrentHashMap<>();
  private boolean isLogFull;
  private Predicate<DocumentChange> isRejected = _ -> false;
  private Status rejection = Status.UNAVAILABLE;
  private long changes;

  @BeforeEach
  void open() {
    documents = DocumentStore.open(directory, () -> 0);
    incidents =
        new Incidents(documents, this::change, RetentionGuard.none(), _ -> ServiceNames.NONE, 3);
    rules = new Alerts(new Trackers(incidents), () -> true, outcomes::put, clock);
  }

  @AfterEach
  void close() {
    documents.close();
  }

  private ChangeResult change(String tenant, DocumentChange change, UUID requestId) {
    if (isLogFull || isRejected.test(change)) {
      throw rejection.asRuntimeException();
    }
    CompletableFuture<ChangeResult> verdict = documents.outcomes().await(requestId);
    documents
        .consumer()
        .apply(
            change.withQuotas().toFrame(tenant, clock.unixNanos(), requestId),
            new LogPosition(0, changes++));
    return verdict.join();
  }

  private static FiredRule rule(String service) {
    return FiredRule.newBuilder()
        .setGroup("shop")
        .setName("TooSlow")
        .putLabels("service", service)
        .putAnnotations("summary", "p99 is 3 s")
        .build();
  }

  private String fired(FiredRule rule, Instant since) {
    rules.fires(TENANT, rule, since, clock.instant());
    return rules.id(TENANT, rule).orElseThrow();
  }

  private GetIncidentResponse find(String id) {
    return incidents.find(TENANT, id).orElseThrow();
  }

  @Test
  void summary_doesNotRepeatTheTitle() throws Exception {
    FiredRule rule =
        rule("shop").toBuilder()
            .setName("SLO: Checkout")
            .putAnnotations("summary", "Checkout is burning its error budget")
            .build();
    String id = fired(rule, START);
    rules.reconcile();
    assertThat(find(id).getIncident().getSummary())
        .isEqualTo("SLO: Checkout is burning its error budget");
  }

  @Test
  void firingRule_isOneIncident_untilItIsResolved() throws Exception {
    String id = fired(rule("ledger"), START);
    assertThat(fired(rule("ledger"), START)).isEqualTo(id);
    assertThat(fired(rule("orders"), START)).isNotEqualTo(id);
    rules.reconcile();
    assertThat(find(id).getIncident().getSummary()).isEqualTo("TooSlow: p99 is 3 s");

    rules.resolved(TENANT, rule("ledger"), START.plusSeconds(60));
    rules.reconcile();

    GetIncidentResponse closed = find(id);
    assertThat(closed.getIncident().getClosedUnixNano())
        .isEqualTo(UnixNanos.of(START.plusSeconds(60)));
    assertThat(closed.getEventsList())
        .extracting(IncidentEvent::getText)
        .containsExactly("TooSlow fired", "TooSlow resolved");
    assertThat(fired(rule("ledger"), START.plusSeconds(90))).isNotEqualTo(id);
  }

  @Test
  void openIncident_continuesAfterARestart_orClosesIfNoRuleReportsIt() throws Exception {
    String reportedId = fired(rule("ledger"), START);
    String silent = fired(rule("orders"), START);
    rules.reconcile();

    rules = new Alerts(new Trackers(incidents), () -> true, outcomes::put, clock);
    rules.reconcile();
    clock.advance(Duration.ofMinutes(10));
    assertThat(fired(rule("ledger"), clock.instant())).isEqualTo(reportedId);
    clock.advance(Duration.ofMinutes(6));
    rules.reconcile();

    assertThat(find(reportedId).getIncident().getClosedUnixNano()).isZero();
    assertThat(find(silent).getIncident().getClosedUnixNano()).isPositive();
  }

  @Test
  void ruleWithALongInterval_keepsItsIncidentBetweenEvaluations_alsoAfterARestart()
      throws Exception {
    FiredRule hourly =
        rule("ledger").toBuilder().setIntervalNanos(Duration.ofHours(1).toNanos()).build();
    String id = fired(hourly, START);
    clock.advance(Duration.ofHours(1));
    rules.reconcile();
    assertThat(find(id).getIncident().getClosedUnixNano()).isZero();

    rules = new Alerts(new Trackers(incidents), () -> true, outcomes::put, clock);
    rules.reconcile();
    clock.advance(Duration.ofHours(1));
    rules.reconcile();
    assertThat(find(id).getIncident().getClosedUnixNano()).isZero();

    clock.advance(Duration.ofMinutes(16));
    rules.reconcile();
    assertThat(find(id).getIncident().getClosedUnixNano()).isPositive();
  }

  @Test
  void detectedIncident_isAProblem_ifARuleFiresForItsService() throws Exception {
    for (String service : List.of("ledger", "orders")) {
      Incident found =
          Incident.newBuilder()
              .setId("of-" + service)
              .setStartUnixNano(UnixNanos.of(START))
              .addFindings(IncidentFinding.newBuilder().setService(service))
              .build();
      incidents.change(
          TENANT,
          found.getId(),
          "",
          known -> Incidents.with(known, found, START, KIND_SYMPTOM, "noticed", ""));
    }
    fired(rule("ledger"), START);
    rules.reconcile();
    clock.advance(Duration.ofMinutes(1));
    rules.reconcile();

    IncidentLabel label = find("of-ledger").getIncident().getLabel();
    assertThat(label.getVerdict()).isEqualTo(IncidentLabel.Verdict.VERDICT_PROBLEM);
    assertThat(label.getSource()).isEqualTo(IncidentLabel.Source.SOURCE_RULE);
    assertThat(find("of-orders").getIncident().hasLabel()).isFalse();

    incidents.change(
        TENANT,
        "of-ledger",
        "ann",
        known ->
            known.toBuilder().setIncident(known.getIncident().toBuilder().clearLabel()).build());
    clock.advance(Duration.ofMinutes(1));
    rules.reconcile();
    assertThat(find("of-ledger").getIncident().hasLabel()).as("removed by a user").isFalse();
  }

  @Test
  void incident_isWrittenLater_ifTheLogIsFull() throws Exception {
    isLogFull = true;
    String id = fired(rule("ledger"), START);
    rules.reconcile();
    assertThat(incidents.find(TENANT, id)).isEmpty();

    isLogFull = false;
    rules.reconcile();
    assertThat(find(id).getIncident().getRule()).isEqualTo(rule("ledger"));
  }

  @Test
  void oldIncidents_areDeleted_openOnesStay() throws Exception {
    String open = fired(rule("open"), START);
    for (int i = 0; i < 4; i++) {
      fired(rule("s" + i), START);
      rules.resolved(TENANT, rule("s" + i), START.plusSeconds(i));
    }
    rules.reconcile();
    incidents.prune(TENANT, START.plusSeconds(60));
    assertThat(incidents.all(TENANT))
        .extracting(GetIncidentResponse::getIncident)
        .extracting(incident -> incident.getRule().getLabelsOrDefault("service", ""))
        .containsExactlyInAnyOrder("open", "s2", "s3");
    assertThat(incidents.limitUses())
        .map(use -> use.tenant() + " " + use.limit().name() + " " + use.ratio())
        .containsExactly("default alert_history 1.0");

    int kept = incidents.all(TENANT).size();
    RetentionGuard clockIsAhead =
        new RetentionGuard(() -> UnixNanos.of(START), DiskSpace.UNLIMITED);
    new Incidents(documents, this::change, clockIsAhead, _ -> ServiceNames.NONE)
        .prune(TENANT, START.plus(Duration.ofDays(91)));
    assertThat(incidents.all(TENANT)).hasSize(kept);

    incidents.prune(TENANT, START.plus(Duration.ofDays(91)));
    assertThat(incidents.all(TENANT))
        .extracting(GetIncidentResponse::getIncident)
        .extracting(Incident::getId)
        .containsExactly(open);
  }

  @Test
  void manyResolvedIncidents_areListedOnce_andDeletedWithinSeconds() throws Exception {
    for (int i = 1; i <= 120; i++) {
      fired(rule("s" + i), START);
      rules.resolved(TENANT, rule("s" + i), START.plusSeconds(i));
    }
    String open = fired(rule("open"), START);
    rules.reconcile();

    var first = incidents.all(TENANT);
    assertThat(incidents.all(TENANT)).isSameAs(first);
    assertThat(incidents.open(TENANT)).map(Incident::getId).containsExactly(open);
    assertThat(incidents.since(TENANT, UnixNanos.of(START.plusSeconds(119)))).hasSize(3);

    clock.advance(Duration.ofHours(1));
    rules.reconcile();
    rules.reconcile();
    assertThat(incidents.all(TENANT)).hasSize(3);
  }

  private static FiredRule series(String name, int instance) {
    return rule("s" + instance).toBuilder().setName(name).build();
  }

  @Test
  void writeThatKeepsFailing_isReported_andStopsNoOtherRuleOrTenant() throws Exception {
    isRejected = change -> String.valueOf(change.json()).contains("Poison");
    fired(series("Poison", 0), START);
    String ofOtherRule = fired(rule("ledger"), START);
    rules.fires("other", rule("ledger"), START, START);

    rules.reconcile();
    rules.reconcile();

    assertThat(incidents.open(TENANT)).map(Incident::getId).containsExactly(ofOtherRule);
    assertThat(incidents.open("other")).hasSize(1);
    assertThat(outcomes.get(TENANT)).isPresent();
    assertThat(outcomes.get("other")).isEmpty();

    isRejected = _ -> false;
    rules.reconcile();
    assertThat(incidents.open(TENANT)).hasSize(2);
    assertThat(outcomes.get(TENANT)).isEmpty();
  }

  @Test
  void withoutMemory_eachRuleStoresAFewAlerts() throws Exception {
    rules.limitTo(_ -> 0);
    for (int i = 0; i < 10; i++) {
      fired(series("Noisy", i), START);
    }
    String quiet = fired(rule("ledger"), START);

    rules.reconcile();

    assertThat(incidents.open(TENANT)).map(Incident::getId).hasSize(4).contains(quiet);
    assertThat(outcomes.get(TENANT)).isPresent();
  }

  @Test
  void writeWithoutMemory_firstDeletesResolvedAlerts() throws Exception {
    String old = fired(rule("old"), START);
    rules.resolved(TENANT, rule("old"), START.plusSeconds(1));
    rules.reconcile();
    isRejected = change -> change.json() != null && incidents.find(TENANT, old).isPresent();
    rejection = Status.RESOURCE_EXHAUSTED;
    String id = fired(rule("ledger"), START);

    rules.reconcile();
    rules.reconcile();

    assertThat(incidents.stream(TENANT)).map(Incident::getId).containsExactly(id);
  }

  @Test
  void rulesTakeTurns() throws Exception {
    for (int i = 0; i < 200; i++) {
      fired(series("Noisy", i), START);
    }
    String quiet = fired(rule("ledger"), START);
    List<String> written = new ArrayList<>();
    isRejected = change -> !written.add(change.key().name());

    rules.reconcile();

    assertThat(written).hasSize(201);
    assertThat(written.indexOf(quiet)).isLessThan(100);
  }

  @Test
  @Tag("slow")
  void noisyRule_leavesRoomForOtherRules_alsoWhenItFlaps() throws Exception {
    incidents =
        new Incidents(documents, this::change, RetentionGuard.none(), _ -> ServiceNames.NONE);
    rules = new Alerts(new Trackers(incidents), () -> true, outcomes::put, clock);
    for (int flap = 0; flap < 3; flap++) {
      for (int i = 0; i < 9_000; i++) {
        rules.fires(TENANT, series("Noisy", i), clock.instant(), clock.instant());
      }
      rules.reconcile();
      String other = fired(series("Other", flap), clock.instant());
      rules.reconcile();

      assertThat(incidents.find(TENANT, other)).isPresent();
      assertThat(incidents.open(TENANT).count()).isBetween(8_000L, 8_003L);
      assertThat(rules.id(TENANT, series("Noisy", 8_999))).isEmpty();
      assertThat(outcomes.get(TENANT))
          .hasValueSatisfying(e -> assertThat(e).hasMessageContaining("aggregate"));

      clock.advance(Duration.ofSeconds(10));
      for (int i = 0; i < 9_000; i++) {
        rules.resolved(TENANT, series("Noisy", i), clock.instant());
      }
      rules.reconcile();
      assertThat(outcomes.get(TENANT)).isEmpty();
      clock.advance(Duration.ofSeconds(10));
    }
  }
}
