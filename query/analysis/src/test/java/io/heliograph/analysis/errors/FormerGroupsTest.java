package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.SentException.nanos;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_IGNORED;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_OPEN;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_REGRESSED;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_RESOLVED;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.ErrorAlert;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorServiceGrpc.ErrorServiceBlockingStub;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three faults that release 77075f8 has in one group, because one unknown driver throws them, and a
 * Go error that release f3fa060 splits.
 */
class FormerGroupsTest {

  /** Computed by release 77075f8. */
  private static final String FORMER_ID = "1d1004466b38618e";

  private static final SentException DUPLICATE = fault("duplicate key", "add");
  private static final SentException DEADLOCK = fault("deadlock", "pay");
  private static final SentException DISK_FULL = fault("disk full", "audit");

  private static final SentException CANCELED = goError("*errors.errorString", "context canceled");
  private static final SentException WRAPPED =
      goError("*fmt.wrapError", "load trades: context canceled");

  /** Computed by release f3fa060. */
  private static final String WRAPPED_ID = "c164b0e12e860bcc";

  private static final SentException RENDER = safariError("render");
  private static final SentException UPDATE = safariError("update");

  /** Computed by release 6fe9f85, which has both in one group. */
  private static final String SAFARI_ID = "e09df0c4f2677125";

  private static final TimeRange RANGE =
      TimeRange.newBuilder().setStartUnixNano(nanos(-9_000)).setEndUnixNano(nanos(3e9)).build();

  @TempDir Path directory;

  private QueryFixture server;
  private ErrorDocuments documents;

  private static SentException fault(String message, String method) {
    String frames =
        "\n\tat io.zed.Db.a(Db.java:1)\n\tat io.zed.Db.b(Db.java:2)\n\tat io.zed.Db.c(Db.java:3)"
            + "\n\tat shop.Orders.%s(Orders.java:7)".formatted(method);
    return new SentException(
        "orders 1 prod", "io.zed.DbException", message, "io.zed.DbException: " + message + frames);
  }

  private static SentException safariError(String function) {
    return new SentException(
        "desk 1 prod",
        "TypeError",
        "undefined is not an object",
        function + "@https://a.example/b.js:1:2");
  }

  private static SentException goError(String type, String message) {
    return new SentException("orders 1 prod", type, message, "");
  }

  @BeforeEach
  void open() {
    server = AnalysisFixture.server(directory.resolve("single"));
    documents = new ErrorDocuments(server.documents(), server::change);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void storeAsTheRelease(ErrorStatus status, double seconds) throws InterruptedException {
    ErrorGroupState state =
        ErrorGroupState.newBuilder()
            .setStatus(status)
            .setChangedUnixNano(nanos(seconds))
            .setResolvedUnixNano(status == ERROR_STATUS_IGNORED ? 0 : nanos(seconds))
            .build();
    var _ = documents.change(TENANT, FORMER_ID, "ann", _ -> state);
  }

  private void check(double seconds) throws InterruptedException {
    server.tick();
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(64 << 20), () -> 0)) {
      new ErrorWatch(server.shards(), documents)
          .check(new Call(TenantScope.all(TENANT), budget), nanos(seconds));
    }
  }

  private static List<ErrorGroup> list(QueryFixture front, String text) {
    ListErrorGroupsRequest.Builder request =
        ListErrorGroupsRequest.newBuilder()
            .setRange(RANGE)
            .setText(text)
            .addAllStatus(
                List.of(
                    ERROR_STATUS_OPEN,
                    ERROR_STATUS_REGRESSED,
                    ERROR_STATUS_RESOLVED,
                    ERROR_STATUS_IGNORED));
    return front
        .stub(ErrorServiceBlockingStub.class)
        .listErrorGroups(request.build())
        .getGroupsList();
  }

  private static GetErrorGroupResponse getFormer(QueryFixture front) {
    return front
        .stub(ErrorServiceBlockingStub.class)
        .getErrorGroup(GetErrorGroupRequest.newBuilder().setId(FORMER_ID).setRange(RANGE).build());
  }

  private Map<String, ErrorStatus> statuses() {
    server.tick();
    return list(server, "").stream()
        .collect(Collectors.toMap(ErrorGroup::getMessage, group -> group.getState().getStatus()));
  }

  private List<String> alerts() {
    return documents.states(TENANT).values().stream()
        .map(state -> state.getAlert().getMessage())
        .filter(message -> !message.isEmpty())
        .toList();
  }

  @Test
  void ignoredGroup_hidesOnlyTheFaultsThatItHadWhenItWasIgnored() throws InterruptedException {
    DUPLICATE.record(server, 10, 1);
    DEADLOCK.record(server, 20, 2);
    storeAsTheRelease(ERROR_STATUS_IGNORED, 30);
    DISK_FULL.record(server, 40, 3);
    Map<String, ErrorStatus> expected =
        Map.of(
            "duplicate key",
            ERROR_STATUS_IGNORED,
            "deadlock",
            ERROR_STATUS_IGNORED,
            "disk full",
            ERROR_STATUS_OPEN);

    assertThat(statuses()).isEqualTo(expected);
    List<ErrorGroup> before = list(server, "");
    check(50);
    assertThat(list(server, "")).isEqualTo(before);
    assertThat(before).allMatch(group -> group.getState().getGroupingVersion() == 0);
    assertThat(documents.state(TENANT, DEADLOCK.groupId()).getStatus())
        .isEqualTo(ERROR_STATUS_IGNORED);
  }

  @Test
  void ignoredGroupWithoutExceptions_hidesNoLaterFault() throws InterruptedException {
    storeAsTheRelease(ERROR_STATUS_IGNORED, 10);
    check(20);
    DISK_FULL.record(server, 40, 1);

    assertThat(statuses()).containsEntry("disk full", ERROR_STATUS_OPEN);
  }

  @Test
  void resolvedGroupWithoutExceptions_regressesOnce() throws InterruptedException {
    var _ =
        documents.change(
            TENANT, ErrorNotifications.newBuilder().setOnNew(true).build(), "", nanos(0));
    storeAsTheRelease(ERROR_STATUS_RESOLVED, 10);
    check(20);
    DEADLOCK.record(server, 40, 1);
    check(60);
    check(75);

    assertThat(statuses()).containsEntry("deadlock", ERROR_STATUS_REGRESSED);
    assertThat(alerts()).containsExactly("deadlock");
    assertThat(documents.state(TENANT, DEADLOCK.groupId()).getAlert().getRegression()).isTrue();
  }

  @Test
  void regressedGroup_passesThatOnlyToTheFaultThatRecurred_withoutAlerts()
      throws InterruptedException {
    DUPLICATE.record(server, 10, 1);
    DEADLOCK.record(server, 20, 2);
    storeAsTheRelease(ERROR_STATUS_REGRESSED, 30);
    DEADLOCK.record(server, 40, 3);
    check(50);
    check(65);

    assertThat(statuses())
        .isEqualTo(
            Map.of("duplicate key", ERROR_STATUS_RESOLVED, "deadlock", ERROR_STATUS_REGRESSED));
    assertThat(alerts()).isEmpty();
  }

  @Test
  void upgrade_sendsNewErrorOnlyForAFaultThatIsNewAndHadNoAlert() throws InterruptedException {
    var _ =
        documents.change(
            TENANT, ErrorNotifications.newBuilder().setOnNew(true).build(), "", nanos(-9_000));
    DUPLICATE.record(server, -8_000, 1);
    DUPLICATE.record(server, 10, 2);
    DEADLOCK.record(server, 10, 3);
    ErrorAlert.Builder sent = ErrorAlert.newBuilder().setStartUnixNano(nanos(25));
    var _ =
        documents.change(TENANT, FORMER_ID, "", open -> open.toBuilder().setAlert(sent).build());
    DISK_FULL.record(server, 40, 4);

    check(60);

    assertThat(alerts()).containsExactly("disk full");
  }

  @Test
  void formerId_opensFindsAndUpdatesItsSuccessors() {
    long now = System.currentTimeMillis() / 1_000 - nanos(0) / 1_000_000_000;
    DUPLICATE.record(server, 10, 1);
    DEADLOCK.record(server, 20, 2);
    server.tick();

    GetErrorGroupResponse found = getFormer(server);
    assertThat(found.getGroup().getId()).isEqualTo(DUPLICATE.groupId());
    assertThat(found.getStackTrace()).isEqualTo(DUPLICATE.stackTrace());
    assertThat(found.getStatistics().toString()).contains("is now 2 groups");
    assertThat(list(server, FORMER_ID)).hasSize(2);

    // The API takes the time of a change from the system clock.
    server.clock.advance(Duration.ofSeconds(now));
    DUPLICATE.record(server, (double) now - 10, 3);
    DEADLOCK.record(server, (double) now - 10, 4);
    server.tick();
    var _ =
        server
            .stub(ErrorServiceBlockingStub.class)
            .updateErrorGroup(
                UpdateErrorGroupRequest.newBuilder()
                    .setId(FORMER_ID)
                    .setStatus(ERROR_STATUS_IGNORED)
                    .build());
    assertThat(statuses().values()).containsExactly(ERROR_STATUS_IGNORED, ERROR_STATUS_IGNORED);
  }

  @Test
  void wrappedGoError_countsOncePerTrace_inItsMostSpecificGroup() {
    CANCELED.record(server, 10, 1);
    WRAPPED.log(server, 11, 1);
    goError("*errors.errorString", "EOF").record(server, 12, 1);
    goError("*fmt.wrapError", "read quote: EOF").record(server, 13, 1);
    goError("*fmt.wrapError", "read limits: EOF").record(server, 14, 1);
    server.tick();

    assertThat(list(server, ""))
        .extracting(ErrorGroup::getMessage, ErrorGroup::getCount)
        .containsExactlyInAnyOrder(
            tuple(WRAPPED.message(), 1L),
            tuple("read quote: EOF", 1L),
            tuple("read limits: EOF", 1L));
  }

  @Test
  void statusAndMergeOfThePreviousVersion_passToTheSuccessor() throws InterruptedException {
    WRAPPED.record(server, 10, 1);
    DEADLOCK.record(server, 20, 2);
    List<String> members = List.of(WRAPPED_ID, DEADLOCK.groupId());
    var _ = documents.changeMerges(TENANT, "ann", merges -> merges.merge(members, _ -> false));
    for (String id : members) {
      var _ =
          documents.change(
              TENANT,
              id,
              "ann",
              open ->
                  open.toBuilder()
                      .setStatus(ERROR_STATUS_IGNORED)
                      .setChangedUnixNano(nanos(30))
                      .setGroupingVersion(1)
                      .build());
    }

    assertThat(statuses()).isEqualTo(Map.of(WRAPPED.message(), ERROR_STATUS_IGNORED));
    check(40);

    assertThat(documents.states(TENANT).values()).noneMatch(FormerGroups::isPending);
    assertThat(list(server, WRAPPED_ID))
        .extracting(ErrorGroup::getId, ErrorGroup::getCount, group -> group.getState().getStatus())
        .containsExactly(tuple(CANCELED.groupId(), 2L, ERROR_STATUS_IGNORED));
  }

  @Test
  void groupThatVersion2CouldNotRead_passesOnItsStatus_andIsNotNew() throws InterruptedException {
    var _ =
        documents.change(
            TENANT, ErrorNotifications.newBuilder().setOnNew(true).build(), "", nanos(-9_000));
    RENDER.record(server, -8_000, 1);
    UPDATE.record(server, -8_000, 2);
    server.checkpoint();
    RENDER.record(server, 10, 3);
    var _ =
        documents.change(
            TENANT,
            SAFARI_ID,
            "ann",
            open ->
                open.toBuilder()
                    .setStatus(ERROR_STATUS_IGNORED)
                    .setChangedUnixNano(nanos(30))
                    .setGroupingVersion(2)
                    .build());

    check(60);

    assertThat(list(server, SAFARI_ID))
        .map(group -> group.getState().getStatus())
        .containsExactly(ERROR_STATUS_IGNORED, ERROR_STATUS_IGNORED);
    assertThat(alerts()).isEmpty();
  }

  @Test
  void successorOfAGroupThatIsOnlyInFrozenRollups_isNotNew() throws InterruptedException {
    var _ =
        documents.change(
            TENANT, ErrorNotifications.newBuilder().setOnNew(true).build(), "", nanos(-9_000));
    // Such a rollup has the exception without its frames.
    new SentException(RENDER.source(), RENDER.type(), RENDER.message(), "")
        .record(server, -8_000, 1);
    RENDER.record(server, 10, 2);
    DEADLOCK.record(server, 10, 3);

    check(60);

    assertThat(alerts()).containsExactly("deadlock");
  }
}
