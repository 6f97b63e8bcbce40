package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.SentException.nanos;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_IGNORED;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_OPEN;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_REGRESSED;
import static io.heliograph.api.v1.ErrorStatus.ERROR_STATUS_RESOLVED;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorServiceGrpc.ErrorServiceBlockingStub;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.ErrorVersion;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.MergeErrorGroupsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UnmergeErrorGroupsRequest;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Merged groups in queries, statuses and alerts. */
class MergedGroupsTest {

  private static final SentException DECLINED =
      SentException.of("shop.Declined", "card declined", "charge", "place");

  private static final SentException TIMEOUT =
      SentException.of("shop.Timeout", "no quote", "quote").in("quotes 7 prod");

  private static final SentException CLOSED = SentException.of("shop.Closed", "closed", "open");

  /** The API uses the system clock. */
  private final long now = Instant.now().getEpochSecond() - nanos(0) / 1_000_000_000;

  private final TimeRange range =
      TimeRange.newBuilder()
          .setStartUnixNano(nanos(at(-400)))
          .setEndUnixNano(nanos(at(800)))
          .build();

  private QueryFixture server;
  private ErrorServiceBlockingStub errors;
  private ErrorDocuments documents;
  private long lastTrace;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = AnalysisFixture.server(directory);
    server.clock.advance(Duration.ofSeconds(now));
    errors = server.stub(ErrorServiceBlockingStub.class);
    documents = new ErrorDocuments(server.documents(), server::change);
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void mergedGroup_hasTheExceptionsOfItsMembers_untilTheyAreUnmerged() {
    String declined = send(DECLINED, -390, -380);
    String timeout = send(TIMEOUT, -5_000, -50);
    List<ErrorGroup> before = list(request());

    merge(declined, timeout);

    ErrorGroup merged = get(declined).getGroup();
    assertThat(list(request())).containsExactly(merged);
    assertThat(merged.getMemberIdsList()).containsExactly(declined, timeout);
    assertThat(merged.getType()).isEqualTo("shop.Declined");
    assertThat(merged.getCount()).isEqualTo(3);
    assertThat(merged.getTrendList()).containsExactly(2L, 1L, 0L, 0L);
    assertThat(merged.getFirstSeenUnixNano()).isEqualTo(nanos(at(-5_000)));
    assertThat(merged.getLastSeenUnixNano()).isEqualTo(nanos(at(-50)));
    assertThat(merged.getVersionsList())
        .extracting(ErrorVersion::getService, ErrorVersion::getCount)
        .containsExactly(tuple("orders", 2L), tuple("quotes", 1L));

    GetErrorGroupResponse byMember = get(timeout);
    assertThat(byMember.getGroup()).isEqualTo(merged);
    assertThat(byMember.getExamplesCount()).isEqualTo(3);
    assertThat(byMember.getMembersList()).isEqualTo(before);
    assertThat(byMember.getStackTrace()).isEqualTo(TIMEOUT.stackTrace());

    assertThat(list(request().setText("no quote"))).containsExactly(merged);
    assertThat(list(request().setOnlyNew(true))).isEmpty();
    assertThat(list(request().setService("quotes")))
        .extracting(ErrorGroup::getId, ErrorGroup::getType, ErrorGroup::getCount)
        .containsExactly(tuple(declined, "shop.Timeout", 1L));

    unmerge(timeout);
    assertThat(list(request())).isEqualTo(before);
  }

  @Test
  void merge_hidesNoOpenGroup_andMembersKeepTheStatusOfTheMergedGroup() {
    String declined = send(DECLINED, -20);
    String timeout = send(TIMEOUT, -20);
    set(declined, ERROR_STATUS_IGNORED);

    merge(declined, timeout);
    assertThat(status(declined)).isEqualTo(ERROR_STATUS_OPEN);

    set(timeout, ERROR_STATUS_RESOLVED);
    assertThat(status(declined)).isEqualTo(ERROR_STATUS_RESOLVED);
    send(TIMEOUT, 600);
    assertThat(status(declined)).isEqualTo(ERROR_STATUS_REGRESSED);

    unmerge(declined);
    assertThat(status(declined)).isEqualTo(ERROR_STATUS_RESOLVED);
    assertThat(status(timeout)).isEqualTo(ERROR_STATUS_REGRESSED);
  }

  @Test
  void regressionsOfSeveralMembers_areOneAlertOfTheMergedGroup() throws InterruptedException {
    String declined = send(DECLINED, -5_000);
    merge(declined, send(TIMEOUT, -20), send(CLOSED, -20));
    set(declined, ERROR_STATUS_RESOLVED);

    send(TIMEOUT, 600);
    check(610);
    send(CLOSED, 700);
    check(710);
    check(4_250);

    assertThat(alerting()).containsExactly(declined);
    assertThat(get(declined).getGroup().getState().getAlert())
        .extracting(it -> it.getType(), it -> it.getStartUnixNano(), it -> it.getEndUnixNano())
        .containsExactly("shop.Timeout", nanos(at(610)), 0L);
    check(4_400);
    assertThat(documents.state(TENANT, declined).getAlert().getEndUnixNano()).isPositive();
  }

  @Test
  void resolvedMemberOfAnOpenGroup_doesNotAlert() throws InterruptedException {
    String declined = send(DECLINED, -20);
    set(declined, ERROR_STATUS_RESOLVED);
    merge(declined, send(TIMEOUT, -20));

    send(DECLINED, 600);
    check(610);

    assertThat(alerting()).isEmpty();
    assertThat(status(declined)).isEqualTo(ERROR_STATUS_OPEN);
  }

  @Test
  void mergedGroup_isNewOnce_andOnlyIfAllMembersAre() throws InterruptedException {
    ErrorNotifications onNew = ErrorNotifications.newBuilder().setOnNew(true).build();
    var _ = documents.change(TENANT, onNew, "", nanos(at(-100)));
    String declined = send(DECLINED, -20);
    merge(declined, send(TIMEOUT, -20));
    merge(send(CLOSED, -20), send(SentException.of("shop.Old", "old", "list"), -50_000));

    check(0);
    check(15);

    assertThat(alerting()).containsExactly(declined);
  }

  @Test
  void invalidRequests_nameTheField_andChangeNothing() {
    String id = send(DECLINED, -20);
    String unknown = "0".repeat(16);

    assertThatThrownBy(() -> merge(id)).hasMessageContaining("member_ids: 0 IDs");
    assertThatThrownBy(() -> merge(id, id)).hasMessageContaining("merged with itself");
    assertThatThrownBy(() -> merge(id, "../x")).hasMessageContaining("member_ids: malformed");
    assertThatThrownBy(() -> merge(id, unknown))
        .hasMessageContaining("NOT_FOUND: no error group " + unknown);
    assertThatThrownBy(() -> unmerge(id)).hasMessageContaining("NOT_FOUND");
    assertThat(documents.merges(TENANT).toMessage().getMergesList()).isEmpty();
  }

  private double at(int seconds) {
    return (double) (now + seconds);
  }

  /** Sends an exception at times relative to now, and returns the ID of its group. */
  private String send(SentException exception, int... seconds) {
    for (int each : seconds) {
      exception.log(server, at(each), ++lastTrace);
    }
    TimeRange all = range.toBuilder().setStartUnixNano(nanos(at(-100_000))).build();
    return list(request()
            .setRange(all)
            .setText(exception.type())
            .addAllStatus(
                List.of(ERROR_STATUS_OPEN, ERROR_STATUS_REGRESSED, ERROR_STATUS_RESOLVED)))
        .getFirst()
        .getId();
  }

  private ListErrorGroupsRequest.Builder request() {
    return ListErrorGroupsRequest.newBuilder().setRange(range).setSteps(4);
  }

  private List<ErrorGroup> list(ListErrorGroupsRequest.Builder request) {
    server.tick();
    return errors.listErrorGroups(request.build()).getGroupsList();
  }

  private GetErrorGroupResponse get(String id) {
    return errors.getErrorGroup(
        GetErrorGroupRequest.newBuilder().setId(id).setRange(range).setSteps(4).build());
  }

  private ErrorStatus status(String id) {
    return get(id).getGroup().getState().getStatus();
  }

  private void set(String id, ErrorStatus status) {
    var _ =
        errors.updateErrorGroup(
            UpdateErrorGroupRequest.newBuilder().setId(id).setStatus(status).build());
  }

  private void merge(String id, String... others) {
    var _ =
        errors.mergeErrorGroups(
            MergeErrorGroupsRequest.newBuilder()
                .setId(id)
                .addAllMemberIds(List.of(others))
                .build());
  }

  private void unmerge(String id) {
    var _ =
        errors.unmergeErrorGroups(UnmergeErrorGroupsRequest.newBuilder().addMemberIds(id).build());
  }

  private void check(int seconds) throws InterruptedException {
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(64 << 20), () -> 0)) {
      new ErrorWatch(server.shards(), documents)
          .check(new Call(TenantScope.all(TENANT), budget), nanos(at(seconds)));
    }
  }

  private List<String> alerting() {
    return documents.states(TENANT).entrySet().stream()
        .filter(each -> each.getValue().hasAlert())
        .map(Map.Entry::getKey)
        .toList();
  }
}
