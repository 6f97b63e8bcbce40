package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.SentException.nanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.analysis.errors.scan.GroupSample;
import io.heliograph.analysis.errors.scan.GroupSource;
import io.heliograph.analysis.errors.scan.Recording;
import io.heliograph.analysis.errors.scan.Recordings;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.ErrorGroup;
import io.heliograph.api.v1.ErrorServiceGrpc.ErrorServiceBlockingStub;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Ticks;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Error groups from rollups equal those of a server that scans. */
class ErrorRollupsRandomizedTest {

  private static final int ROUNDS = Integer.getInteger("heliograph.test.rounds", 8);
  private static final SentException FREQUENT =
      SentException.of("shop.Timeout", "no quote", "quote");

  @TempDir Path directory;
  private final SplittableRandom random = Seeds.random("ErrorRollupsRandomizedTest");
  private long traces;

  @Test
  @Tag("slow")
  void shardsWithRollups_agreeWithAScan_afterLateDataAndDeletions() {
    try (QueryFixture scanning = AnalysisFixture.server(directory.resolve("single"));
        ShardedFixture cluster = AnalysisFixture.cluster(directory.resolve("cluster"), 2)) {
      for (int round = 0; round < ROUNDS; round++) {
        for (int i = 0; i < 40; i++) {
          sendOne(
              scanning,
              cluster,
              random.nextInt(5) == 0 ? random.nextInt(-9_000, 0) : 90 * round + i);
        }
        QueryFixture shard = cluster.replica(random.nextInt(2), 0);
        shard.checkpoint();
        shard.tick();
        AnalysisFixture.rollUp(shard);
        if (round % 3 == 2) {
          int from = random.nextInt(90 * round);
          delete(scanning, scanning::tick, range(from, from + 60));
          delete(cluster.front(), cluster::tick, range(from, from + 60));
        }
        scanning.tick();
        cluster.tick();
        int from = random.nextInt(-200, 90 * round + 1);
        assertThat(compare(scanning, cluster.front(), range(-10_000, 10_000))).isNotEmpty();
        compare(scanning, cluster.front(), range(from, from + random.nextInt(1, 400)));
      }
    }
  }

  @Test
  @Tag("slow")
  void frequentGroup_hasTheSampleOfAScan_andNoPageIsReadAfterARestart() throws IOException {
    try (QueryFixture scanning = AnalysisFixture.server(directory.resolve("scanning"))) {
      try (QueryFixture server = AnalysisFixture.server(directory.resolve("rolled-up"))) {
        // One minute exceeds a query's sample, and the others exceed those of wide slices.
        for (int minute = 0; minute < 12; minute++) {
          List<LogRecord> records = new ArrayList<>();
          for (int i = minute == 7 ? 23_000 : 150; i > 0; i--) {
            records.add(FREQUENT.logRecord(60 * minute + random.nextDouble(60), ++traces));
          }
          FREQUENT.log(scanning, records);
          FREQUENT.log(server, records);
          server.checkpoint();
          server.tick();
          AnalysisFixture.rollUp(server);
        }
        scanning.tick();
        assertThat(compare(scanning, server, range(0, 720)).getFirst().getEstimated()).isTrue();
        assertThat(compare(scanning, server, range(10, 425)).getFirst().getEstimated()).isFalse();
        server.shards().local().logs().rollups().save();
      }
      try (QueryFixture restarted = AnalysisFixture.server(directory.resolve("rolled-up"))) {
        assertThat(list(restarted, range(0, 720)).getStatistics().getPagesDecoded()).isZero();
        compare(scanning, restarted, range(0, 720));
      }
    }
  }

  @Test
  void sampledExceptions_thatAreAlsoLoggedWithoutATrace_countOnce() {
    Fingerprint fingerprint = Fingerprint.former("0".repeat(16), "shop.Timeout", List.of(), false);
    List<Recording> recordings = new ArrayList<>();
    for (long time = 0; time < 20_000; time++) {
      long unixNanos = nanos(10.0 * (double) time);
      recordings.add(
          new Recording(new Recording.Key(0, time + 1, 7, 0), unixNanos, 1, true, false, 1, 1));
      recordings.add(
          new Recording(new Recording.Key(0, 0, 7, unixNanos), unixNanos, 0, false, true, 1, 1));
    }
    GroupSample all =
        new GroupSample(
            0,
            List.of(
                new Recordings(
                    new GroupSource(fingerprint, "orders", "", "", "", "orders"), recordings)));

    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1 << 28), System::nanoTime)) {
      long count =
          Occurrences.of(List.of(all.at(3)), budget).values().stream()
              .flatMap(List::stream)
              .mapToLong(Occurrence::weight)
              .sum();
      assertThat(count).isCloseTo(20_000, withPercentage(10));
    }
  }

  /** Records an exception, logs it, or does both. Some have no frames and are grouped by words. */
  private void sendOne(QueryFixture scanning, ShardedFixture cluster, int seconds) {
    long trace = ++traces;
    String message =
        List.of("order ", "no quote for ", "no route to ").get(random.nextInt(3)) + trace;
    String[] methods = Arrays.copyOf(new String[] {"charge", "place"}, random.nextInt(3));
    SentException one =
        SentException.of("shop.E" + random.nextInt(3), message, methods)
            .in("orders " + random.nextInt(2) + " prod");
    if (random.nextInt(4) > 0) {
      one.record(scanning, seconds, trace);
      one.record(cluster.replica(random.nextInt(2), 0), seconds, trace);
    }
    if (random.nextBoolean()) {
      long logged = random.nextBoolean() ? trace : 0;
      one.wrapped().log(scanning, seconds + 0.5, logged);
      one.wrapped().log(cluster.replica(random.nextInt(2), 0), seconds + 0.5, logged);
    }
  }

  private static void delete(QueryFixture server, Runnable tick, TimeRange range) {
    AdminServiceFutureStub admin = server.stub(AdminServiceFutureStub.class);
    DeleteSpansRequest.Builder spans = DeleteSpansRequest.newBuilder().setRange(range);
    spans
        .getFilterBuilder()
        .getConditionBuilder()
        .setIntrinsic("name")
        .setComparison(Comparison.COMPARISON_EQUAL)
        .getValueBuilder()
        .setStringValue("place");
    var _ = Ticks.until(admin.deleteSpans(spans.build()), tick);
    var records = DeleteLogRecordsRequest.newBuilder().setQuery("severity:error").setRange(range);
    var _ = Ticks.until(admin.deleteLogRecords(records.build()), tick);
  }

  private static TimeRange range(double from, double to) {
    return TimeRange.newBuilder().setStartUnixNano(nanos(from)).setEndUnixNano(nanos(to)).build();
  }

  private static ListErrorGroupsResponse list(QueryFixture server, TimeRange range) {
    return server
        .stub(ErrorServiceBlockingStub.class)
        .listErrorGroups(ListErrorGroupsRequest.newBuilder().setRange(range).build());
  }

  /** Compares the groups of two servers, and the stack trace and examples of one group. */
  private List<ErrorGroup> compare(QueryFixture scanning, QueryFixture other, TimeRange range) {
    List<ErrorGroup> expected = list(scanning, range).getGroupsList();
    ListErrorGroupsResponse actual = list(other, range);
    assertThat(actual.getStatistics().getComplete()).isTrue();
    assertThat(actual.getGroupsList()).isEqualTo(expected);
    if (!expected.isEmpty()) {
      String id = expected.get(random.nextInt(expected.size())).getId();
      assertThat(get(other, id, range)).isEqualTo(get(scanning, id, range));
    }
    return expected;
  }

  private static GetErrorGroupResponse get(QueryFixture server, String id, TimeRange range) {
    return server
        .stub(ErrorServiceBlockingStub.class)
        .getErrorGroup(GetErrorGroupRequest.newBuilder().setId(id).setRange(range).build())
        .toBuilder()
        .clearStatistics()
        .build();
  }
}
