package io.heliograph.analysis.dependency;

import static io.heliograph.analysis.dependency.CallSpans.MILLI;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.dependency.CallSpans.Draft;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.Ticks;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.dependency.CallSample;
import io.heliograph.tracestore.dependency.StatementRanking;
import io.heliograph.tracestore.dependency.StatementScan;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statements and N+1 patterns from the rollups of shards equal those of a server that scans. */
class StatementRollupsRandomizedTest {

  /** Below 1, rollups are used. This share still reads all pages that they do not cover. */
  private static final double SHARE = 1 - 1e-12;

  private final SplittableRandom random = Seeds.random("StatementRollupsRandomizedTest");
  private final CallSpans spans = new CallSpans();
  private int patterns;

  @Test
  void shardsWithRollups_agreeWithAScan_afterLateDataAndDeletions(@TempDir Path directory) {
    try (QueryFixture scanning = AnalysisFixture.server(directory.resolve("single"));
        ShardedFixture cluster = AnalysisFixture.cluster(directory.resolve("cluster"), 2)) {
      List<QueryFixture> shards = List.of(cluster.replica(0, 0), cluster.replica(1, 0));
      for (int round = 0; round < Rounds.of(6, 40); round++) {
        send(scanning, cluster, round);
        if (round % 3 == 2) {
          TimeRange deleted = minutes(random.nextInt(round), 1);
          delete(scanning, scanning::tick, deleted);
          delete(cluster.front(), cluster::tick, deleted);
        }
        // The first query asks for the rollups. Later ones meet stale and incomplete rollups.
        compare(scanning, shards, TimeRange.ALL);
        cluster.checkpoint();
        cluster.tick();
        shards.forEach(AnalysisFixture::rollUp);
        assertThat(compare(scanning, shards, TimeRange.ALL)).as("pages read").isZero();
        compare(scanning, shards, minutes(random.nextInt(-3, round + 1), 3));
      }
      assertThat(patterns).isPositive();
    }
  }

  private void send(QueryFixture scanning, ShardedFixture cluster, int minute) {
    for (int request = 0; request < 20; request++) {
      int second = random.nextInt(5) == 0 ? random.nextInt(-9_000, 0) : 60 * minute + request;
      Draft root =
          spans.root("service" + random.nextInt(2), SPAN_KIND_SERVER, "GET /" + random.nextInt(2));
      root.at(second * 1_000L, 50);
      for (int call = random.nextInt(24); call > 0; call--) {
        addCall(
            root.child(SPAN_KIND_CLIENT, "query").at(second * 1_000L + call, random.nextInt(9)));
      }
      TracesData trace = CallSpans.request(spans.take());
      scanning.send(Signal.TRACES, QueryFixture.TENANT, trace);
      cluster.send(random.nextInt(2), Signal.TRACES, QueryFixture.TENANT, trace);
    }
    scanning.tick();
    cluster.tick();
    scanning.clock.advance(Duration.ofMinutes(1));
    cluster.advance(Duration.ofMinutes(1));
    scanning.tick();
    cluster.tick();
  }

  private void addCall(Draft call) {
    int value = random.nextInt(3);
    List<String> queries =
        List.of(
            "SELECT a FROM t WHERE b = " + value, "COMMIT", "DELETE FROM t" + random.nextInt(9));
    boolean isRedis = random.nextInt(3) == 0;
    call.with("server.address", "backend", "db.system.name", isRedis ? "redis" : "postgresql")
        .with("db.query.text", isRedis ? "GET user:" + value : queries.get(random.nextInt(3)));
    if (random.nextInt(8) == 0) {
      call.failed();
    }
  }

  private static void delete(QueryFixture server, Runnable tick, TimeRange range) {
    DeleteSpansRequest.Builder request = DeleteSpansRequest.newBuilder();
    request
        .getRangeBuilder()
        .setStartUnixNano(range.startUnixNanos())
        .setEndUnixNano(range.endUnixNanos());
    request
        .getFilterBuilder()
        .getConditionBuilder()
        .setAttribute("db.system.name")
        .setComparison(Comparison.COMPARISON_EQUAL)
        .getValueBuilder()
        .setStringValue("redis");
    var _ =
        Ticks.until(server.stub(AdminServiceFutureStub.class).deleteSpans(request.build()), tick);
  }

  private static TimeRange minutes(int first, int count) {
    long start = Telemetry.START_UNIX_NANOS + first * 60_000L * MILLI;
    return new TimeRange(start, start + count * 60_000L * MILLI);
  }

  /** Compares each dependency, and returns the number of pages that the shards read. */
  private long compare(QueryFixture scanning, List<QueryFixture> shards, TimeRange range) {
    try (SearchBudget ofScan = budget();
        SearchBudget ofShards = budget()) {
      var graph =
          store(scanning)
              .red(TenantScope.all(QueryFixture.TENANT), ofScan)
              .serviceGraph(Optional.empty(), range);
      for (Dependency dependency : Dependency.of(graph.entries(), _ -> {})) {
        CallSample all = CallSample.all(dependency.measured(), range);
        StatementRanking expected = rank(List.of(scanning), dependency, all, ofScan);
        StatementRanking actual =
            rank(shards, dependency, new CallSample(all.keys(), range, SHARE), ofShards);
        assertThat(rows(actual)).containsExactlyInAnyOrderElementsOf(rows(expected));
        patterns += expected.patterns().size();
      }
      return ofShards.statistics().pagesDecoded();
    }
  }

  private static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1 << 28), System::nanoTime);
  }

  private static StatementRanking rank(
      List<QueryFixture> servers, Dependency dependency, CallSample sample, SearchBudget budget) {
    List<StatementScan.Result> results =
        servers.stream()
            .map(server ->
                store(server)
                    .analyze(
                        TenantScope.all(QueryFixture.TENANT), new StatementScan(sample), budget))
            .toList();
    return StatementRanking.of(dependency, sample, results, _ -> Map.of());
  }

  private static List<List<Object>> rows(StatementRanking ranking) {
    List<List<Object>> rows = new ArrayList<>();
    for (var one : ranking.statements()) {
      rows.add(
          List.of(
              one.text(),
              new TreeSet<>(one.services()),
              one.red().storedSpanCount(),
              one.red().spanCount(),
              one.red().errorCount(),
              Math.round(one.red().weightedNanos()),
              one.slowest()));
    }
    for (var one : ranking.patterns()) {
      rows.add(
          List.of(
              one.service(),
              one.operation(),
              one.statement(),
              Math.round(one.requests()),
              Math.round(one.calls()),
              Math.round(one.nanos()),
              one.example().request()));
    }
    return rows;
  }

  private static TraceStore store(QueryFixture server) {
    return server.shards().local().traces();
  }
}
