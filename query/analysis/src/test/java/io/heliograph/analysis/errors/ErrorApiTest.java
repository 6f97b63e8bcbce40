package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.SentException.nanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.data.Percentage.withPercentage;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.Deploy;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorOccurrence;
import io.heliograph.api.v1.ErrorServiceGrpc.ErrorServiceBlockingStub;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.api.v1.ErrorVersion;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErrorApiTest {

  private static final SentException DECLINED =
      SentException.of("shop.Declined", "card 17 declined", "charge", "place", "serve");

  private static final SentException TIMEOUT =
      SentException.of("shop.Timeout", "no quote", "quote", "place");

  @TempDir Path directory;

  private QueryFixture server;
  private ErrorServiceBlockingStub errors;

  @BeforeEach
  void open() {
    server = AnalysisFixture.server(directory);
    errors = server.stub(ErrorServiceBlockingStub.class);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static TimeRange range(double from, double to) {
    return TimeRange.newBuilder().setStartUnixNano(nanos(from)).setEndUnixNano(nanos(to)).build();
  }

  private static ListErrorGroupsRequest.Builder request() {
    return ListErrorGroupsRequest.newBuilder().setRange(range(0, 400)).setSteps(4);
  }

  private List<ErrorGroup> list(ListErrorGroupsRequest.Builder request) {
    server.tick();
    return errors.listErrorGroups(request.build()).getGroupsList();
  }

  private List<String> types(ListErrorGroupsRequest.Builder request) {
    return list(request).stream().map(ErrorGroup::getType).toList();
  }

  private static GetErrorGroupResponse get(ErrorServiceBlockingStub stub, String id) {
    return stub
        .getErrorGroup(GetErrorGroupRequest.newBuilder().setId(id).setRange(range(0, 400)).build())
        .toBuilder()
        .clearStatistics()
        .build();
  }

  @Test
  void exceptionThatIsRecordedWrappedAndLogged_countsOnce() {
    DECLINED.record(server, 10, 1);
    DECLINED.wrapped().record(server, 10.1, 1);
    DECLINED.log(server, 10.2, 1);

    List<ErrorGroup> groups = list(request());

    assertThat(groups)
        .extracting(ErrorGroup::getType, ErrorGroup::getCount)
        .containsExactly(tuple("shop.Declined", 1L));
    GetErrorGroupResponse found = get(errors, groups.getFirst().getId());
    assertThat(found.getStackTrace()).isEqualTo(DECLINED.wrapped().stackTrace());
    assertThat(found.getExamplesList())
        .extracting(
            ErrorOccurrence::getTraceId,
            ErrorOccurrence::getTimeUnixNano,
            ErrorOccurrence::getInSpan,
            ErrorOccurrence::getInLog)
        .containsExactly(tuple("%032x".formatted(1), nanos(10), true, true));
  }

  @Test
  void shorterRecordings_joinTheLongest_butOtherFramesStayApart() {
    SentException.of("shop.Declined", "card 17 declined", "charge").record(server, 10, 1);
    new SentException("orders 1 prod", "Declined", "card 17 declined", "").log(server, 10, 1);
    DECLINED.log(server, 11, 1);
    SentException.of("shop.Declined", "card 17 declined", "refund").record(server, 12, 1);

    assertThat(list(request()))
        .extracting(ErrorGroup::getFramesCount, ErrorGroup::getCount)
        .containsExactlyInAnyOrder(tuple(3, 1L), tuple(1, 1L));
  }

  @Test
  void fingerprintAttribute_decidesTheGroup_alsoOfACopyWithoutIt() {
    DECLINED.record(server, 10, 1, "payment");
    DECLINED.log(server, 10, 1);
    LogRecord.Builder logged = TIMEOUT.logRecord(11, 2).toBuilder();
    logged
        .addAttributesBuilder()
        .setKey("error.fingerprint")
        .getValueBuilder()
        .setStringValue("payment");
    TIMEOUT.log(server, List.of(logged.build()));
    DECLINED.record(server, 12, 3, "fraud");
    DECLINED.record(server, 13, 4);

    List<ErrorGroup> scanned = list(request());
    server.checkpoint();
    AnalysisFixture.rollUp(server);

    assertThat(scanned).extracting(ErrorGroup::getCount).containsExactly(2L, 1L, 1L);
    assertThat(list(request())).isEqualTo(scanned);
  }

  @Test
  void logRecordWithoutTraceContext_pairsWithOneNearbySpan() {
    DECLINED.record(server, 10, 1);
    DECLINED.print(server, 10.5);
    DECLINED.print(server, 10.5);
    DECLINED.record(server, 110, 2);
    DECLINED.log(server, 210, 0);

    assertThat(list(request()).getFirst().getTrendList()).containsExactly(2L, 1L, 1L, 0L);
  }

  @Test
  void weightedTrend_usesTheSamplingWeightsOfSpans_alsoFromRollups() {
    DECLINED.record(server, 210, 2);
    assertThat(list(request()).getFirst().getWeightedTrendList()).isEmpty();
    DECLINED.log(server, 10, 1);
    DECLINED.recordSampled(server, 10, 1);

    List<ErrorGroup> scanned = list(request());
    server.checkpoint();
    AnalysisFixture.rollUp(server);

    assertThat(scanned.getFirst().getTrendList()).containsExactly(1L, 0L, 1L, 0L);
    assertThat(scanned.getFirst().getWeightedTrendList()).containsExactly(16.0, 0.0, 1.0, 0.0);
    assertThat(list(request())).isEqualTo(scanned);
  }

  @Test
  void group_hasItsHistoryBeyondTheRange_fromMemoryPagesAndRollups() {
    DECLINED.record(server, -7_200, 1);
    DECLINED.in("orders 2 prod").record(server, 1, 2);
    DECLINED.in("billing 7 prod").log(server, 399, 3);
    DECLINED.in("billing 7 prod").log(server, 400, 4);

    List<ErrorGroup> fromMemory = list(request());
    server.checkpoint();

    ErrorGroup group = fromMemory.getFirst();
    assertThat(group.getTrendList()).containsExactly(1L, 0L, 0L, 1L);
    assertThat(group.getFirstSeenUnixNano()).isEqualTo(nanos(-7_200));
    assertThat(group.getLastSeenUnixNano()).isEqualTo(nanos(400));
    assertThat(group.getVersionsList())
        .extracting(ErrorVersion::getService, ErrorVersion::getVersion, ErrorVersion::getCount)
        .containsExactly(
            tuple("billing", "7", 1L), tuple("orders", "1", 0L), tuple("orders", "2", 1L));
    assertThat(list(request())).isEqualTo(fromMemory);
    AnalysisFixture.rollUp(server);
    assertThat(list(request())).isEqualTo(fromMemory);
    ListErrorGroupsRequest wholePages = request().setRange(range(-9_000, 9_000)).build();
    assertThat(errors.listErrorGroups(wholePages).getGroups(0).getCount()).isEqualTo(4);
    assertThat(errors.listErrorGroups(wholePages).getStatistics().getPagesDecoded()).isZero();
  }

  @Test
  void exceptionsOfAPage_areReservedWhileTheyAreRead() {
    DECLINED.log(server, Collections.nCopies(4_000, DECLINED.logRecord(10, 1)));
    server.tick();
    MemoryBudget memory = server.memoryOf(QueryFixture.TENANT);
    memory.reserve("test", memory.freeBytes() - 1_500_000);

    assertThatThrownBy(() -> list(request())).hasMessageContaining("memory");

    memory.chargeTotal("test", 0);
    assertThat(types(request())).containsExactly("shop.Declined");
  }

  @Test
  void filters_selectByServiceEnvironmentTextAndAge() {
    DECLINED.in("orders 1 staging").record(server, -100, 1);
    DECLINED.record(server, 10, 2);
    DECLINED.record(server, 11, 3);
    TIMEOUT.in("quotes 1 staging").log(server, 12, 4);

    assertThat(types(request())).containsExactly("shop.Declined", "shop.Timeout");
    assertThat(types(request().setLimit(1))).containsExactly("shop.Declined");
    assertThat(types(request().setService("quotes"))).containsExactly("shop.Timeout");
    assertThat(types(request().setEnvironment("prod"))).containsExactly("shop.Declined");
    assertThat(types(request().setText("ORDERS.quote"))).containsExactly("shop.Timeout");
    assertThat(types(request().setOnlyNew(true))).containsExactly("shop.Timeout");
    assertThat(types(request().setOnlyNew(true).setEnvironment("prod")))
        .containsExactly("shop.Declined");
  }

  @Test
  void sinceDeploy_selectsTheGroupsThatTheServiceDidNotHaveBefore() {
    Deploy second = deploy("2", 100);
    Deploy third = deploy("3", 200);
    server.server.detection.deploys = List.of(second, third);
    DECLINED.record(server, -5_000, 1);
    DECLINED.in("orders 3 prod").record(server, 250, 2);
    TIMEOUT.in("quotes 1 prod").record(server, 10, 3);
    TIMEOUT.in("orders 2 prod").record(server, 150, 4);
    SentException.of("shop.Startup", "no config", "main").in("orders 3 prod").log(server, 195, 0);

    assertThat(list(request().setSinceDeploy(true)))
        .extracting(ErrorGroup::getType, ErrorGroup::getNewSince)
        .containsExactly(tuple("shop.Startup", third));
    assertThat(types(request().setSinceDeploy(true).setVersion("2")))
        .containsExactly("shop.Timeout", "shop.Startup");
    assertThat(types(request().setSinceDeploy(true).setService("quotes"))).isEmpty();
    assertThat(types(ListErrorGroupsRequest.newBuilder().setSinceDeploy(true)))
        .containsExactly("shop.Startup");
    assertThatThrownBy(() -> list(request().setSinceDeploy(true).setVersion("9")))
        .hasMessageContaining("NOT_FOUND: no deploy of version '9'");
  }

  private static Deploy deploy(String version, double seconds) {
    return Deploy.newBuilder()
        .setService("orders")
        .setVersion(version)
        .setTimeUnixNano(nanos(seconds))
        .build();
  }

  private UpdateErrorGroupRequest.Builder update(String id, ErrorStatus status) {
    return UpdateErrorGroupRequest.newBuilder().setId(id).setStatus(status);
  }

  /** The API resolves at the time of the system clock. */
  @Test
  void resolvedGroup_regressesInANewVersion_andAnIgnoredOneNever() {
    double now = (double) (Instant.now().getEpochSecond() - nanos(0) / 1_000_000_000);
    server.clock.advance(Duration.ofSeconds((long) now));
    ListErrorGroupsRequest.Builder recent = request().setRange(range(now - 100, now + 1_000));
    DECLINED.record(server, now - 10, 1);
    String id = list(recent).getFirst().getId();

    var _ =
        errors.updateErrorGroup(
            update(id, ErrorStatus.ERROR_STATUS_RESOLVED).setInNextVersion(true).build());
    DECLINED.record(server, now + 200, 2);
    assertThat(list(recent)).isEmpty();
    assertThat(list(recent.clone().addStatus(ErrorStatus.ERROR_STATUS_RESOLVED))).hasSize(1);

    DECLINED.in("orders 2 prod").log(server, now + 210, 3);
    assertThat(list(recent).getFirst().getState().getStatus())
        .isEqualTo(ErrorStatus.ERROR_STATUS_REGRESSED);

    ErrorServiceBlockingStub ann =
        server.stub(ErrorServiceBlockingStub.class, "x-heliograph-principal", "ann");
    assertThat(
            ann.updateErrorGroup(update(id, ErrorStatus.ERROR_STATUS_RESOLVED).build())
                .getState()
                .getPrincipal())
        .isEqualTo("ann");
    assertThat(list(recent)).isEmpty();
    DECLINED.log(server, now + 220, 4);
    assertThat(list(recent)).hasSize(1);

    var _ = errors.updateErrorGroup(update(id, ErrorStatus.ERROR_STATUS_IGNORED).build());
    DECLINED.log(server, now + 230, 5);
    assertThat(list(recent)).isEmpty();
  }

  @Test
  void invalidRequests_nameTheField() {
    String unknown = "0".repeat(16);

    assertThatThrownBy(() -> get(errors, "../x")).hasMessageContaining("INVALID_ARGUMENT: id");
    assertThatThrownBy(() -> get(errors, unknown)).hasMessageContaining("NOT_FOUND");
    assertThatThrownBy(() -> list(request().setSteps(501))).hasMessageContaining("steps: 501");
    assertThatThrownBy(() -> list(request().setVersion("2"))).hasMessageContaining("version: ");
    assertThatThrownBy(() ->
            errors.updateErrorGroup(update(unknown, ErrorStatus.ERROR_STATUS_IGNORED).build()))
        .hasMessageContaining("NOT_FOUND");
    assertThatThrownBy(() ->
            errors.updateErrorGroup(update(unknown, ErrorStatus.ERROR_STATUS_REGRESSED).build()))
        .hasMessageContaining("INVALID_ARGUMENT: status");
  }

  @Test
  @Tag("slow")
  void shards_giveTheResultsOfOneServer_alsoWhenAFrequentGroupIsSampled() {
    SplittableRandom random = Seeds.random("error groups on shards");
    try (ShardedFixture cluster = AnalysisFixture.cluster(directory.resolve("cluster"), 3)) {
      for (long trace = 1; trace <= 150; trace++) {
        SentException one =
            SentException.of("shop.E" + random.nextInt(4), "order " + trace, "charge", "place")
                .in("orders " + random.nextInt(2) + " prod");
        int seconds = random.nextInt(-50, 450);
        long logged = random.nextBoolean() ? trace : 0;
        one.record(server, seconds, trace);
        one.record(cluster.replica(random.nextInt(3), 0), seconds, trace);
        one.wrapped().log(server, seconds + 0.5, logged);
        one.wrapped().log(cluster.replica(random.nextInt(3), 0), seconds + 0.5, logged);
      }
      SentException shorter = SentException.of("shop.Timeout", "no quote", "quote");
      for (int shard = 0; shard < 3; shard++) {
        long first = 1_000 + 8_000L * shard;
        for (QueryFixture each : List.of(server, cluster.replica(shard, 0))) {
          TIMEOUT.log(
              each,
              LongStream.range(first, first + 8_000)
                  .mapToObj(trace -> TIMEOUT.logRecord(7, trace))
                  .toList());
          LongStream.range(first, first + 10).forEach(trace -> shorter.record(each, 7, trace));
        }
      }
      cluster.tick();
      cluster.replica(1, 0).checkpoint();
      ErrorServiceBlockingStub sharded = cluster.front().stub(ErrorServiceBlockingStub.class);

      List<ErrorGroup> expected = list(request());

      assertThat(sharded.listErrorGroups(request().build()).getGroupsList()).isEqualTo(expected);
      assertThat(expected)
          .extracting(ErrorGroup::getEstimated)
          .containsExactly(true, false, false, false, false);
      assertThat(expected.getFirst().getCount()).isCloseTo(24_000, withPercentage(3));
      assertThat(get(sharded, expected.get(1).getId()))
          .isEqualTo(get(errors, expected.get(1).getId()));
      cluster.stop(2);
      assertThat(sharded.listErrorGroups(request().build()).getStatistics().getComplete())
          .isFalse();
    }
  }

  @Test
  @Tag("slow")
  void threeThousandGroups_canAllBeListed_andARareNewOneFirst() {
    server.server.detection.deploys = List.of(deploy("2", 100));
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < 6_000; i++) {
      LogRecord.Builder record = DECLINED.logRecord(10, i + 1).toBuilder();
      record
          .addAttributesBuilder()
          .setKey("error.fingerprint")
          .getValueBuilder()
          .setStringValue("group " + i / 2);
      records.add(record.build());
    }
    DECLINED.log(server, records);
    TIMEOUT.in("orders 2 prod").log(server, 150, 0);

    assertThat(types(request().setLimit(10_000))).hasSize(3_001).endsWith("shop.Timeout");
    assertThat(types(request().setLimit(2).setChangesFirst(true)))
        .containsExactly("shop.Timeout", "shop.Declined");
  }

  @Test
  @Tag("slow")
  void groupOfManyServices_saysWhatItOmits_andStaysResolvedUntilTheNextVersion() {
    double now = (double) (Instant.now().getEpochSecond() - nanos(0) / 1_000_000_000);
    server.clock.advance(Duration.ofSeconds((long) now));
    for (int i = 0; i < 105; i++) {
      DECLINED.in("s" + i + " 1 prod").log(server, now - 200 + i, i + 1);
    }
    ErrorGroup group = list(request().setRange(range(now - 300, now))).getFirst();
    assertThat(group.getOmittedVersionCount()).isEqualTo(5);

    var resolved =
        errors.updateErrorGroup(
            UpdateErrorGroupRequest.newBuilder()
                .setId(DECLINED.groupId())
                .setStatus(ErrorStatus.ERROR_STATUS_RESOLVED)
                .setInNextVersion(true)
                .build());

    assertThat(resolved.getState().getUnfixedVersionsCount()).isEqualTo(105);
  }
}
