package io.heliograph.incidents.cause;

import static io.heliograph.api.v1.IncidentEvent.Kind.KIND_SYMPTOM;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.alerting.notification.CauseLookup.Cause;
import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.analysis.cause.evidence.ExpectedCause;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentEvent;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RootCause.MissingData;
import io.heliograph.api.v1.SharedCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.location.Location;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When incidents are analysed, which results are stored, and how long notifications wait. */
class IncidentCausesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String RISK = "The likely root cause is risk (";
  private static final String TENANT = "default";
  private static final Instant START = Instant.parse("2026-10-02T09:30:00Z");

  private final VirtualClock clock = new VirtualClock(START);
  private final List<FindRootCauseRequest> requests = new ArrayList<>();
  private final List<ExpectedCause> expectations = new ArrayList<>();

  private DocumentStore documents;
  private Incidents incidents;
  private IncidentCauses causes;
  private Supplier<RootCause.Builder> result = () -> cause("risk", false);
  private boolean isLeader = true;
  private boolean isIndexed = true;
  private long changes;

  @BeforeEach
  void open(@TempDir Path directory) {
    documents = DocumentStore.open(directory, () -> 0);
    incidents =
        new Incidents(documents, this::change, RetentionGuard.none(), _ -> ServiceNames.NONE);
    restart();
  }

  private void restart() {
    IncidentCauses.Analysis analysis =
        new IncidentCauses.Analysis() {
          @Override
          public RootCause run(
              String tenant, FindRootCauseRequest request, ExpectedCause expected) {
            expectations.add(expected);
            RootCause cause = analyse(request);
            return isIndexed
                ? cause
                : RootCauses.marked(cause, MissingData.MISSING_DATA_NOT_INDEXED);
          }

          @Override
          public boolean isIndexed(String tenant, FindRootCauseRequest request) {
            return isIndexed;
          }
        };
    causes =
        new IncidentCauses(
            incidents, analysis, () -> isLeader, (_, _) -> {}, TIMEOUT, clock, clock::nanoTime);
  }

  @AfterEach
  void close() {
    documents.close();
  }

  private ChangeResult change(String tenant, DocumentChange change, UUID requestId) {
    CompletableFuture<ChangeResult> verdict = documents.outcomes().await(requestId);
    documents
        .consumer()
        .apply(change.toFrame(tenant, clock.unixNanos(), requestId), new LogPosition(0, changes++));
    return verdict.join();
  }

  private RootCause analyse(FindRootCauseRequest request) {
    requests.add(request);
    return result.get().setRange(request.getRange()).build();
  }

  private static RootCause.Builder cause(String service, boolean isWeak) {
    return RootCause.newBuilder()
        .setWeak(isWeak)
        .addSuspects(Suspect.newBuilder().setService(service))
        .addSuspects(Suspect.newBuilder().setService("second"));
  }

  private void open(String id, Incident.Builder incident) throws InterruptedException {
    incident
        .setId(id)
        .setStartUnixNano(UnixNanos.of(START.minusSeconds(40)))
        .setOpenedUnixNano(UnixNanos.of(START));
    incidents.change(
        TENANT,
        id,
        "",
        known -> Incidents.with(known, incident.build(), START, KIND_SYMPTOM, "opened", ""));
  }

  private void detect(String id) throws InterruptedException {
    open(id, Incident.newBuilder().addFindings(IncidentFinding.newBuilder().setService("shop")));
  }

  private boolean lookAfter(Duration time) throws InterruptedException {
    clock.advance(time);
    return causes.analyseNext();
  }

  private GetIncidentResponse label(String service) throws InterruptedException {
    return incidents.change(
        TENANT, "a", "ann", known -> CauseUpdates.labelled(known, service, "ann", clock.instant()));
  }

  @Test
  void stateInStaging_isAnalysedWithoutTheTracesOfProduction() throws InterruptedException {
    open(
        "state-1",
        Incident.newBuilder()
            .setEnvironment("staging")
            .addFindings(IncidentFinding.newBuilder().setService("shop")));

    assertThat(lookAfter(Duration.ofMinutes(1))).isTrue();

    assertThat(requests).extracting(FindRootCauseRequest::getEnvironment).containsOnly("staging");
  }

  @Test
  void incident_isAnalysedWhenItOpens_afterTwoMinutes_andEveryTen() throws Exception {
    detect("a");

    for (int second = 0; second < 1_800; second += 5) {
      lookAfter(Duration.ofSeconds(5));
    }

    assertThat(requests)
        .extracting(
            request -> (request.getRange().getEndUnixNano() - UnixNanos.of(START)) / 1_000_000_000)
        .containsExactly(0L, 120L, 600L, 1_200L);
    assertThat(requests)
        .allSatisfy(request -> {
          assertThat(request.getService()).isEqualTo("shop");
          assertThat(request.getBaseline().getEndUnixNano())
              .isLessThan(request.getRange().getStartUnixNano());
        });
    assertThat(incidents.find(TENANT, "a").orElseThrow().getEventsList())
        .extracting(IncidentEvent::getText)
        .containsExactly("opened", "likely root cause: risk");
  }

  private void mergeUnder(IncidentOrigin.Kind kind, String name) throws InterruptedException {
    Incident.Builder merged = incidents.find(TENANT, "a").orElseThrow().getIncident().toBuilder();
    merged.addFindingsBuilder().setService("cart");
    merged.getOriginBuilder().setKind(kind).setName(name);
    open("a", merged);
  }

  @Test
  void newOrigin_isAnalysedAtOnce_andOnlyOnceIfTheTracesDisagree() throws Exception {
    detect("a");
    causes.analyseNext();
    mergeUnder(IncidentOrigin.Kind.KIND_ZONE, "eu-1b");

    assertThat(lookAfter(Duration.ofSeconds(5))).isTrue();
    assertThat(lookAfter(Duration.ofSeconds(5))).isFalse();

    assertThat(requests)
        .extracting(FindRootCauseRequest::getService)
        .containsExactly("shop", "shop");
    assertThat(expectations)
        .endsWith(
            new ExpectedCause(
                new ExpectedCause.In(new Location(Location.Kind.ZONE, "eu-1b")),
                List.of("cart", "shop")));
  }

  @Test
  void newOrigin_thatTheStoredAnalysisNames_needsNoOther() throws Exception {
    detect("a");
    causes.analyseNext();
    mergeUnder(IncidentOrigin.Kind.KIND_SERVICE, "risk");

    assertThat(lookAfter(Duration.ofSeconds(5))).isFalse();
    assertThat(lookAfter(Duration.ofMinutes(3))).isTrue();
    assertThat(requests.getLast().getService()).isEqualTo("risk");
  }

  @Test
  void weakEvidence_doesNotReplaceStrongEvidence() throws Exception {
    detect("a");
    causes.analyseNext();
    result = () -> cause("other", true);

    assertThat(lookAfter(Duration.ofMinutes(3))).isTrue();

    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a").summary()).startsWith(RISK);
    assertThat(causes.analyseNext()).as("repeated").isFalse();
  }

  private static long at(int seconds) {
    return UnixNanos.of(START.plusSeconds(seconds));
  }

  private static TimeRange range(int from, int to) {
    return TimeRange.newBuilder().setStartUnixNano(at(from)).setEndUnixNano(at(to)).build();
  }

  private static IncidentFinding.Builder symptom(String service, int from, int to) {
    return IncidentFinding.newBuilder()
        .setService(service)
        .setStartUnixNano(at(from))
        .setLatestRange(range(from, to));
  }

  private void edit(String id, Consumer<Incident.Builder> change) throws InterruptedException {
    incidents.change(
        TENANT,
        id,
        "",
        known -> {
          GetIncidentResponse.Builder changed = known.toBuilder();
          change.accept(changed.getIncidentBuilder());
          return changed.build();
        });
  }

  @Test
  void cause_followsTheWorstSymptom_evenWithWeakEvidence_andEndsWithIt() throws Exception {
    detect("a");
    causes.analyseNext();
    result = () -> cause("other", true);

    edit("a", incident -> incident.addFindings(symptom("shop", 900, 950)).setWorstFinding(1));
    lookAfter(Duration.ofSeconds(970));

    assertThat(requests.getLast().getRange()).isEqualTo(range(900, 950));
    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a").summary())
        .contains("points to other");

    edit("a", incident -> incident.getFindingsBuilder(1).setEndUnixNano(at(960)));
    lookAfter(Duration.ofMinutes(2));

    assertThat(requests.getLast().getRange()).isEqualTo(range(900, 960));
    assertThat(lookAfter(Duration.ofHours(2))).isFalse();
  }

  @Test
  void baseline_precedesAFaultThatHasJustEnded() throws Exception {
    detect("a");
    edit(
        "earlier",
        incident ->
            incident
                .setId("earlier")
                .setStartUnixNano(at(-400))
                .addFindings(symptom("shop", -400, -150).setEndUnixNano(at(-150))));

    causes.analyseNext();

    assertThat(requests.getFirst().getBaseline()).isEqualTo(range(-1_060, -460));
  }

  @Test
  void changedVerdict_keepsTheEarlierOneInTheHistory_alsoThatOfTheDetector() throws Exception {
    detect("a");
    mergeUnder(IncidentOrigin.Kind.KIND_SERVICE, "shop");
    causes.analyseNext();
    result =
        () ->
            cause("risk", true)
                .setShared(SharedCause.newBuilder().setKind(SharedCause.Kind.KIND_UNKNOWN));
    lookAfter(Duration.ofMinutes(3));
    result =
        () ->
            cause("risk", false)
                .setShared(
                    SharedCause.newBuilder()
                        .setKind(SharedCause.Kind.KIND_ERROR)
                        .setValue("DNS failure"));
    lookAfter(Duration.ofMinutes(8));

    assertThat(stored().getEventsList())
        .extracting(IncidentEvent::getText)
        .endsWith(
            "likely root cause: risk; it was shop",
            "no clear root cause; it was risk",
            "likely root cause: \"DNS failure\"");
  }

  @Test
  void backfilledIncident_isAnalysedOnlyIfItsCauseIsUnknown() throws Exception {
    detect("a");
    mergeUnder(IncidentOrigin.Kind.KIND_ZONE, "eu-1b");
    edit("a", incident -> incident.setClosedUnixNano(at(60)));
    assertThat(lookAfter(Duration.ofHours(2))).isFalse();

    mergeUnder(IncidentOrigin.Kind.KIND_UNSPECIFIED, "");
    assertThat(causes.analyseNext()).isTrue();
  }

  @Test
  void alertsOfOneEvaluation_shareAnAnalysis() throws Exception {
    FiredRule.Builder rule =
        FiredRule.newBuilder().setName("Slow").putLabels("service_name", "shop");
    open("a", Incident.newBuilder().setRule(rule.putLabels("pod", "a")));
    open("b", Incident.newBuilder().setRule(rule.putLabels("pod", "b")));
    assertThat(causes.ofAlert(TenantScope.all(TENANT), rule.build(), 1).isPending()).isTrue();

    causes.analyseNext();

    assertThat(causes.analyseNext()).isFalse();
    assertThat(requests).extracting(FindRootCauseRequest::getService).containsExactly("shop");
    assertThat(causes.ofAlert(TenantScope.all(TENANT), rule.build(), 1).isPending()).isFalse();
    assertThat(causes.ofAlert(TenantScope.all(TENANT), rule.build(), 1).summary()).startsWith(RISK);
  }

  @Test
  void failedAnalysis_delaysTheNotificationOnlyUntilItsDeadline_andTheNextStageRetries()
      throws Exception {
    detect("a");
    result =
        () -> {
          throw Status.UNAVAILABLE.asRuntimeException();
        };
    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a").isPending()).isTrue();

    causes.analyseNext();
    lookAfter(TIMEOUT);

    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a")).isEqualTo(Cause.UNKNOWN);
    assertThat(requests).hasSize(1);
    result = () -> cause("risk", false);
    lookAfter(Duration.ofMinutes(3));
    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a").summary()).startsWith(RISK);
  }

  @Test
  void finalAnalysis_isRetried_ifItFails() throws Exception {
    open("a", Incident.newBuilder().addFindings(symptom("shop", -40, 0).setEndUnixNano(at(0))));
    result =
        () -> {
          throw Status.UNAVAILABLE.asRuntimeException();
        };
    causes.analyseNext();
    result = () -> cause("risk", false);
    assertThat(lookAfter(Duration.ofMinutes(1))).isFalse();
    assertThat(lookAfter(Duration.ofMinutes(1))).isTrue();
    assertThat(lookAfter(Duration.ofMinutes(2))).isFalse();
  }

  @Test
  void followers_andOldIncidents_causeNoAnalysis() throws Exception {
    detect("a");
    isLeader = false;
    assertThat(causes.analyseNext()).isFalse();
    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a")).isEqualTo(Cause.UNKNOWN);

    isLeader = true;
    open("a", Incident.newBuilder().setClosedUnixNano(UnixNanos.of(START.plusSeconds(60))));
    assertThat(lookAfter(Duration.ofHours(1))).isFalse();
  }

  @Test
  void label_recordsTheRankOfTheTrueCause_andMakesTheSuspectsFinal() throws Exception {
    detect("a");
    causes.analyseNext();

    assertThat(Stream.of(label("risk"), label("second"), label("dns")))
        .extracting(known -> known.getIncident().getRootCauseLabel().getRank())
        .containsExactly(1, 2, 0);
    assertThat(lookAfter(Duration.ofMinutes(3))).isFalse();
    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a").summary())
        .isEqualTo("A user identified the root cause as dns.");

    assertThat(label("").getEventsList())
        .extracting(IncidentEvent::getText)
        .endsWith(
            "root cause confirmed: risk",
            "root cause set to second",
            "root cause set to dns",
            "root cause label removed");
    assertThat(causes.analyseNext()).isTrue();
  }

  private GetIncidentResponse stored() {
    return incidents.find(TENANT, "a").orElseThrow();
  }

  @Test
  void causeFromPartlyIndexedData_isMarked_andReplacedOnceIndexingHasCaughtUp() throws Exception {
    detect("a");
    isIndexed = false;
    causes.analyseNext();

    for (TenantScope scope :
        List.of(
            TenantScope.all(TENANT),
            new TenantScope(TENANT, ServiceScope.of(List.of("team"), List.of("risk"))))) {
      assertThat(causes.ofIncident(scope, "a").summary())
          .startsWith("The likely root cause is risk (from partly indexed data)");
    }
    assertThat(lookAfter(Duration.ofSeconds(30))).as("while indexing lags").isFalse();

    isIndexed = true;
    assertThat(lookAfter(Duration.ofSeconds(5))).isTrue();
    assertThat(causes.ofIncident(TenantScope.all(TENANT), "a").summary()).startsWith(RISK);
    assertThat(requests).hasSize(2).containsOnly(requests.getFirst());
    assertThat(causes.analyseNext()).isFalse();
  }

  @Test
  void markedCause_ofAClosedIncident_isReplacedAfterARestart_evenByWeakEvidence() throws Exception {
    open("a", Incident.newBuilder().setRule(FiredRule.newBuilder().setName("Slow")));
    isIndexed = false;
    causes.analyseNext();
    edit("a", incident -> incident.setClosedUnixNano(at(60)));

    restart();
    isIndexed = true;
    result = () -> cause("other", true);

    assertThat(lookAfter(Duration.ofDays(2))).isTrue();
    assertThat(requests.getLast()).isEqualTo(requests.getFirst());
    assertThat(stored().getIncident().getRootCause().getMissingData())
        .isEqualTo(MissingData.MISSING_DATA_UNSPECIFIED);
    assertThat(stored().getEventsList())
        .extracting(IncidentEvent::getText)
        .containsExactly(
            "opened",
            "likely root cause: risk, based on partly indexed data",
            "no clear root cause in the complete data; it was risk");
    assertThat(lookAfter(Duration.ofHours(2))).isFalse();
  }

  @Test
  void markedCause_isKept_ifItsTracesHaveExpired() throws Exception {
    detect("a");
    isIndexed = false;
    result = () -> cause("risk", false).setTraceCount(5).setBaselineTraceCount(50);
    causes.analyseNext();
    edit("a", incident -> incident.setClosedUnixNano(at(60)));

    isIndexed = true;
    result = () -> RootCause.newBuilder().setWeak(true);

    assertThat(lookAfter(Duration.ofDays(5))).isTrue();
    assertThat(stored().getIncident().getRootCause().getSummary())
        .startsWith("The likely root cause is risk (from partial data)");
    restart();
    assertThat(causes.analyseNext()).isFalse();
  }

  @Test
  void causeFromAPartialRead_isRetriedWithGrowingPauses_forADay() throws Exception {
    detect("a");
    edit("a", incident -> incident.setClosedUnixNano(at(60)));
    result = () -> cause("risk", false).setMissingData(MissingData.MISSING_DATA_NOT_READ);

    List<Integer> minutes = new ArrayList<>();
    for (int minute = 1; minute <= 40; minute++) {
      if (lookAfter(Duration.ofMinutes(1))) {
        minutes.add(minute);
      }
    }

    assertThat(minutes).containsExactly(1, 3, 6, 12, 24);
    assertThat(lookAfter(Duration.ofHours(23))).isTrue();
    restart();
    assertThat(lookAfter(Duration.ofHours(1))).isFalse();
  }

  @Test
  void anomaly_isAnalysedAgain_beforeTheAlertsThatFollowFromIt() throws Exception {
    detect("a");
    causes.analyseNext();
    open("b", Incident.newBuilder().setRule(FiredRule.newBuilder().putLabels("service", "cart")));

    assertThat(lookAfter(Duration.ofMinutes(3))).isTrue();

    assertThat(requests).map(FindRootCauseRequest::getService).containsExactly("shop", "shop");
  }

  @Test
  void backlogOfAlerts_takesATwentiethOfTheTime_andDelaysNoAnomaly() throws Exception {
    for (int i = 0; i < 30; i++) {
      open(
          "a" + i,
          Incident.newBuilder().setRule(FiredRule.newBuilder().putLabels("service", "s" + i)));
    }
    result =
        () -> {
          clock.advance(Duration.ofSeconds(1));
          return cause("risk", false);
        };
    while (clock.instant().isBefore(START.plusSeconds(60))) {
      var _ = lookAfter(Duration.ofSeconds(1));
    }
    assertThat(requests).hasSize(3);
    assertThat(
            causes.ofAlert(TenantScope.all(TENANT), FiredRule.getDefaultInstance(), 1).isPending())
        .isFalse();

    detect("anomaly");
    assertThat(causes.analyseNext()).isTrue();
    assertThat(requests.getLast().getService()).isEqualTo("shop");
  }
}
