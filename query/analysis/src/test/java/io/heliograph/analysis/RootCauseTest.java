package io.heliograph.analysis;

import static io.heliograph.analysis.CauseStory.FAULT_UNIX_NANOS;
import static io.heliograph.analysis.CauseStory.LENGTH_NANOS;
import static io.heliograph.analysis.CauseStory.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.Evidence;
import io.heliograph.api.v1.Evidence.Kind;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.NoteServiceGrpc.NoteServiceBlockingStub;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.query.document.Notes;
import io.heliograph.storage.budget.SearchBudget;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Injects one fault per test into a {@link CauseStory}, and checks the suspects. */
class RootCauseTest {

  @TempDir static Path directory;
  private static QueryFixture fixture;
  private static int tenants;

  private final String tenant = "tenant-" + tenants++;
  private final CauseStory story =
      new CauseStory((signal, data) -> fixture.send(signal, tenant, data));

  @BeforeAll
  static void open() {
    fixture = AnalysisFixture.server(directory);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private RootCause find(FindRootCauseRequest.Builder request) {
    fixture.tick();
    return fixture
        .stub(CorrelationServiceBlockingStub.class, "x-scope-orgid", tenant)
        .findRootCause(request.build())
        .getRootCause();
  }

  private RootCause find() {
    return find(CauseStory.request());
  }

  /** The first suspect, which must be the only one with strong evidence. */
  private Suspect culprit(String service, Kind strongest) {
    RootCause cause = find();
    assertThat(cause.getSuspectsList())
        .as(cause.toString())
        .filteredOn(suspect -> !suspect.getWeak())
        .extracting(Suspect::getService)
        .containsExactly(service);
    Suspect first = cause.getSuspects(0);
    assertThat(first.getDetails(0).getKind()).as(cause.toString()).isEqualTo(strongest);
    assertThat(cause.getSummary())
        .isEqualTo(
            "The likely root cause is %s: %s (2026-10-01 12:00:00 to 12:10:00 UTC).",
            service, first.getChange());
    return first;
  }

  private static Evidence evidence(Suspect suspect, Kind kind) {
    assertThat(suspect.getDetailsList()).extracting(Evidence::getKind).contains(kind);
    return suspect.getDetailsList().stream()
        .filter(one -> one.getKind() == kind)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void healthySystem_hasNoSuspect_evenWithTenTimesTheTrafficAndErrorLogs() {
    story.before(100, in("risk", risk -> risk.logs.add("failed to find a price")));
    story.after(1_000, in("risk", risk -> risk.logs.add("failed to find a price")));

    RootCause cause = find();

    assertThat(cause.getSuspectsList()).isEmpty();
    assertThat(cause.getWeak()).isTrue();
    assertThat(cause.getSummary()).contains("no service changed");
    assertThat(List.of(cause.getBaselineTraceCount(), cause.getTraceCount()))
        .containsExactly(100, 1_000);
  }

  @Test
  void slowService_isNamed_butNotItsCallers() {
    story.inject(in("ledger", ledger -> ledger.selfFactor = 1.8));

    Suspect ledger = culprit("ledger", Kind.KIND_SELF_TIME);

    assertThat(ledger.getEvidence())
        .matches("Self time of \"handle\" is 3.. µs \\(median\\), up from ... µs\\.");
    assertThat(ledger.getDetails(0).getTraceIdsList()).hasSize(3);
  }

  @Test
  void scope_getsEvidenceOfItsOwnCause_andOnlyTheRankOfAnother() {
    story.inject(in("ledger", ledger -> ledger.exception = "NoFundsException"));
    fixture.tick();

    RootCause outside = findWithin("orders");
    assertThat(outside.getSuspects(0).getOutsideScope()).isTrue();
    assertThat(outside.toString()).doesNotContain("ledger", "NoFunds");
    assertThat(findWithin("ledger").getSuspects(0).getEvidence()).contains("NoFundsException");
  }

  private RootCause findWithin(String service) {
    TenantScope scope = new TenantScope(tenant, ServiceScope.of(List.of(), List.of(service)));
    Call call = new Call(scope, SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
    return new RootCauses(fixture.shards(), new Notes(fixture.documents()))
        .find(call, CauseStory.request().build())
        .getRootCause();
  }

  @Test
  void slowTail_isFound() {
    story
        .before(1_000, _ -> {})
        .after(1_000, in("risk", risk -> risk.selfFactor = risk.chance < 0.05 ? 20 : 1));

    assertThat(culprit("risk", Kind.KIND_SELF_TIME).getEvidence()).contains("exceeds");
  }

  @ParameterizedTest
  @ValueSource(strings = {"risk", "orders", "ledger"})
  void networkDelay_isBlamedOnTheServiceWhoseCallsAreAllSlow(String service) {
    story.inject(in(service, request -> request.networkFactor = 10));

    assertThat(culprit(service, Kind.KIND_CALL_TIME).getEvidence())
        .contains("between client and server spans");
  }

  @Test
  void slowDatabase_isASuspectAlthoughItSendsNoSpans() {
    story.inject(in("postgresql", database -> database.selfFactor = 10));

    Suspect database = culprit("postgresql", Kind.KIND_CALL_TIME);

    assertThat(database.getType()).isEqualTo(GraphNode.Type.TYPE_DATABASE);
    assertThat(database.getDetails(0).getService()).isEqualTo("ledger");
  }

  @Test
  void exception_isBlamedOnItsOrigin_andLocatedInAnAttributeValue() {
    story.inject(
        in("risk", risk -> risk.exception = risk.venue.equals("XLON") ? "NoLimitException" : ""));

    assertThat(culprit("risk", Kind.KIND_FAILURE).getEvidence())
        .contains("\"NoLimitException: refused by XLON\"")
        .endsWith("100 % of the affected spans have venue = \"XLON\", against 0 % of the others.");
  }

  /** Only the gateway records the account. One of its {@code accounts} has a fault in ledger. */
  private void injectForOneAccount(int accounts, Consumer<CauseStory.Request> fault) {
    AtomicInteger count = new AtomicInteger();
    story.inject(
        in(
            "gateway",
            gateway -> {
              gateway.account = "a" + count.getAndIncrement() % accounts;
              if (gateway.account.equals("a7")) {
                fault.accept(gateway.calls.getFirst().calls.getLast());
              }
            }));
  }

  @Test
  void valueThatOnlyTheFirstServiceRecords_locatesASlowDatabase() {
    injectForOneAccount(8, ledger -> ledger.calls.getFirst().selfFactor = 500);

    assertThat(culprit("postgresql", Kind.KIND_CALL_TIME).getChange())
        .endsWith("mostly where account.id = \"a7\"");
  }

  @Test
  void fewFailures_areWeakEvidence_butTheirSharedValueIsNamed() {
    injectForOneAccount(32, ledger -> ledger.exception = "NoContractException");

    assertThat(find().getSummary())
        .startsWith("There is no clear root cause: weak evidence points to ")
        .contains("100 % of the affected spans have account.id = \"a7\", against 0 %");
  }

  @Test
  void oneSlowInstanceOfTen_isNamed() {
    story.inject(in("ledger", ledger -> ledger.selfFactor = ledger.pod == 7 ? 5 : 1));

    Suspect ledger = culprit("ledger", Kind.KIND_SELF_TIME);

    assertThat(evidence(ledger, Kind.KIND_CONCENTRATION).getText())
        .contains("k8s.pod.name = \"ledger-7\"");
  }

  @Test
  void serviceThatIsDown_isNamedByItsCallers() {
    story.inject(in("risk", risk -> risk.isDown = true));

    assertThat(find().getSuspects(0).getService()).isEqualTo("risk");
    Suspect fromDownstream = find(CauseStory.request().setService("ledger")).getSuspects(0);
    assertThat(fromDownstream.getService()).isEqualTo("risk");
    assertThat(evidence(fromDownstream, Kind.KIND_SILENCE).getText())
        .contains("no span from the callee");
  }

  @Test
  void entryServiceThatFallsSilent_isNamed() {
    story.inject(in("gateway", gateway -> gateway.isDown = true));

    assertThat(culprit("gateway", Kind.KIND_SILENCE).getEvidence()).startsWith("It sent no spans");
  }

  @Test
  void vanishedChildSpan_isFound() {
    story.inject(in("orders", orders -> orders.steps.remove("apply")));

    assertThat(culprit("orders", Kind.KIND_CHILD_SPAN).getEvidence())
        .startsWith("\"handle\" does not run \"apply\" in 100 % of ");
  }

  @Test
  void repeatedChildSpan_isFound() {
    story.inject(in("orders", orders -> orders.steps.addAll(Collections.nCopies(5, "apply"))));

    assertThat(culprit("orders", Kind.KIND_CHILD_SPAN).getEvidence())
        .contains("runs \"apply\" more than 2 times");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void vanishedLogPattern_isFound_withOrWithoutSpanIds(boolean hasLogContext) {
    story.hasLogContext = hasLogContext;
    story.inject(in("risk", risk -> risk.logs.removeLast()));

    assertThat(culprit("risk", Kind.KIND_LOG_PATTERN).getDetails(0).getLogPattern())
        .isEqualTo("finished its work <*>");
  }

  @Test
  void wrongResult_isBlamedOnTheCallee_ifSeveralCallersEndEarly() {
    story.inject(in("risk", risk -> risk.hasWrongResult = true));

    assertThat(culprit("risk", Kind.KIND_EARLY_END).getEvidence())
        .contains("no further call after calling risk");
  }

  @Test
  void newErrorPattern_isFound() {
    story.inject(in("ledger", ledger -> ledger.logs.add("failed to lock account")));

    Suspect ledger = find().getSuspects(0);

    assertThat(ledger.getService()).isEqualTo("ledger");
    assertThat(evidence(ledger, Kind.KIND_ERROR_LOG).getText())
        .isEqualTo(
            "The error \"failed to lock account <*>\" is logged 30 times per minute, and is new");
  }

  @Test
  void errorPattern_isNotNew_ifTheBaselineHasNoLogs() {
    story.before(300, request -> request.logs.clear());
    story.after(300, in("ledger", ledger -> ledger.logs.add("failed to lock account")));

    assertThat(find().getSuspectsList()).isEmpty();
  }

  @Test
  void errorPattern_isNew_ifServicesLogOnlyTheirErrors() {
    Consumer<CauseStory.Request> silent = request -> request.logs.clear();
    story.before(300, silent);
    story.after(300, silent.andThen(in("ledger", ledger -> ledger.logs.add("failed to lock"))));

    assertThat(evidence(find().getSuspects(0), Kind.KIND_ERROR_LOG).getText()).endsWith("is new");
  }

  @Test
  void resourceDeployAndNote_areWeakWithoutASymptom() {
    story.inject(in("risk", risk -> risk.version = "1.1"));
    int points = ChangeStory.POINTS;
    new ChangeStory(fixture, tenant)
        .gauge(
            ChangeStory.pod("risk", "risk-1"),
            "process.cpu.utilization",
            0,
            2 * points,
            i -> i < points ? 0.1 : 0.9)
        .gauge(
            ChangeStory.pod("orders", "orders-1"),
            "memory.free",
            0,
            2 * points,
            i -> i < points ? 1e6 : 9e6);
    fixture
        .stub(NoteServiceBlockingStub.class, "x-scope-orgid", tenant)
        .createNote(
            CreateNoteRequest.newBuilder()
                .setStartUnixNano(FAULT_UNIX_NANOS - 1)
                .setService("risk")
                .setText("new limits")
                .build());
    // A list would show only these later notes.
    for (int i = 0; i < 200; i++) {
      fixture
          .stub(NoteServiceBlockingStub.class, "x-scope-orgid", tenant)
          .createNote(
              CreateNoteRequest.newBuilder()
                  .setStartUnixNano(FAULT_UNIX_NANOS)
                  .setText("deploy")
                  .build());
    }

    RootCause cause = find();

    assertThat(cause.getSummary())
        .startsWith("There is no clear root cause: weak evidence points to risk (");
    assertThat(cause.getSuspectsList()).hasSize(1);
    assertThat(cause.getSuspects(0).getDetailsList())
        .extracting(Evidence::getText)
        .containsExactly(
            "Version \"1.1\" handles 100 % of 300 requests, up from 0 %",
            "The metric \"process.cpu.utilization\" on \"risk-1\" averages 0.9, up from 0.1",
            "A note says \"new limits\"");
  }

  @Test
  void versionThatRunsInAPartOfTheRange_doesNotLookLikeACanary() {
    AtomicInteger requests = new AtomicInteger();
    story.inject(
        in("orders", orders -> orders.version = requests.incrementAndGet() > 30 ? "1.1" : "1.0"));

    Evidence deploy = find().getSuspects(0).getDetails(0);

    assertThat(deploy.getVersion()).isEqualTo("1.1");
    assertThat(deploy.getText())
        .matches("Version \"1.1\" handles 100 % of \\d+ requests while it runs");
  }

  @Test
  void serviceAndEnvironment_selectTheTraces() {
    story.inject(in("reports", reports -> reports.selfFactor = 5));

    assertThat(find(CauseStory.request().setService("orders")).getSuspectsList()).isEmpty();
    assertThat(find(CauseStory.request().setService("risk")).getSuspects(0).getService())
        .isEqualTo("reports");
    assertThat(find(CauseStory.request().setEnvironment("production")).getWeak()).isFalse();
    assertThat(find(CauseStory.request().setEnvironment("staging")).getSummary())
        .contains("no traces");
  }

  @Test
  void defaultBaseline_reachesAcrossAGap() {
    story.send(FAULT_UNIX_NANOS - 4 * LENGTH_NANOS, 300, _ -> {});
    story.after(300, in("risk", risk -> risk.selfFactor = 3));

    assertThat(find(CauseStory.request().clearBaseline()).getSummary())
        .startsWith("The likely root cause is risk: self time");
    assertThat(find().getSummary()).contains("the baseline has no traces");
  }

  @Test
  void getChanges_hasTheSuspects_unlessTheyAreOmitted() {
    story.inject(in("risk", risk -> risk.selfFactor = 3));
    ChangeStory changes = new ChangeStory(fixture, tenant);

    GetChangesResponse found = changes.changes(ChangeStory.request());

    assertThat(found.getSuspectsList()).isNotEmpty().isEqualTo(find().getSuspectsList());
    assertThat(found.getRootCause()).isEqualTo(find());
    assertThat(found.getStatistics().getComplete()).isTrue();
    assertThat(changes.changes(ChangeStory.request().setWithoutRootCause(true)).hasRootCause())
        .isFalse();
  }

  @Test
  void extremeRanges_work_andInvalidRequestsAreRejected() {
    story.before(10, _ -> {}).after(10, _ -> {});
    TimeRange.Builder range = TimeRange.newBuilder().setStartUnixNano(FAULT_UNIX_NANOS + 1);

    assertThat(
            find(CauseStory.request().setRange(range.setEndUnixNano(FAULT_UNIX_NANOS + 2)))
                .getTraceCount())
        .isEqualTo(1);
    range.setStartUnixNano(1).setEndUnixNano(Long.MAX_VALUE - 1);
    assertThat(find(CauseStory.request().setRange(range).clearBaseline()).getTraceCount())
        .isEqualTo(20);
    assertThatThrownBy(() -> find(CauseStory.request().clearRange()))
        .hasMessageContaining("INVALID_ARGUMENT: range");
    assertThatThrownBy(() -> find(CauseStory.request().setLimit(21)))
        .hasMessageContaining("INVALID_ARGUMENT: limit");
  }
}
