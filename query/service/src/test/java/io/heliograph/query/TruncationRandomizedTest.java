package io.heliograph.query;

import static io.heliograph.query.ChangingTelemetry.MINUTE;
import static io.heliograph.query.Panels.histogram;
import static io.heliograph.query.Panels.logql;
import static io.heliograph.query.Panels.promql;
import static io.heliograph.query.Panels.traceql;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.query.Panels.Panel;
import io.heliograph.query.call.Call;
import io.heliograph.query.traceql.TraceMetrics;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.TraceStoreConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Aggregations under random limits on rows, bytes and time return exactly the covered steps of the
 * unlimited query, and retries complete them.
 */
@Tag("slow")
class TruncationRandomizedTest {

  private static final int ROUNDS = Rounds.of(3, 60);
  private static final int MINUTES = 600;
  private static final long STEP = 10 * MINUTE;

  /** Shorter than the data, so that it cuts the oldest traces. */
  private static final long RANGE = (MINUTES - 60) * MINUTE;

  private static final long MEMORY_BYTES = 256L << 20;

  /** A shard has about 1,250 spans and 1,500 log records. */
  private static final int ROWS = 1_000;

  /** Each filter of a query counts the rows that it tests. */
  private static final int WHOLE_TRACE_ROWS = 4 * ROWS;

  private static final int RETRIES_MAX = 30;
  private static final String INTERVAL =
      "{} | interval(start({ name = \"root\" }), start({ name != \"root\" }))";

  /** The Traces page's counts of failed traces. */
  private static final Panel PLOT =
      traceql(
          "({ status = error } << ({ span:parentID = nil })) || ({ span:parentID = nil } | { status = error })"
              + " | count_over_time() by (traceDuration > 2m) > 0",
          0);

  private static final List<Panel> WHOLE_TRACE_PANELS =
      List.of(
          PLOT,
          traceql("{ name = \"root\" } >> { duration > 1s } | max_over_time(duration)", 4),
          traceql("{ name = \"root\" } >> { } | count_over_time()", 0),
          traceql("{ span:childCount > 1 && duration > 1ms } | rate()", 0),
          traceql(INTERVAL + " | max_over_time(interval)", 0));

  private static final List<Panel> OTHER_PANELS =
      List.of(
          traceql("{ span:parentID = nil } | count_over_time() by (traceDuration > 2m) > 0", 0),
          traceql("{ duration > 1ms } | rate()", 0),
          traceql("{ duration > 1ms } | rate() by (name)", 20),
          traceql("{ name = \"rare\" } | count_over_time() by (resource.service.name)", 0),
          traceql("{ status = error } | histogram_over_time(duration)", 100),
          traceql("{ duration > 1ms } | quantile_over_time(duration, .5, .9) by (name)", 0),
          traceql("{ duration > 1ms } | quantile_over_time(duration, .9) with (exact=true)", 0),
          traceql("{ duration > 1ms } | count_over_time() by (name, status) | topk(6)", 0),
          traceql("{ duration > 1ms } | count_over_time() by (name, status) | bottomk(2)", 0),
          traceql("{ duration > 1ms } | avg_over_time(duration) by (name) | bottomk(1)", 0),
          traceql(
              "({ status = error } | rate() by (name)) / ({ duration > 1ms } | rate() by (name))",
              0),
          traceql(
              "({ duration > 1ms } | rate() by (name)) - ({ status = error } | rate() by (name))",
              0),
          traceql("{ name = \"late\" } << { duration > 1ms } | count_over_time() by (name)", 0),
          traceql("{ duration > 1ms } | avg_over_time(duration) by (name)", 0).instant(),
          logql("sum by (service_name) (count_over_time({} |= \"took\" [10m]))"),
          logql("sum by (user) (rate({service_name=\"cart\"} | logfmt [27m] offset 13m))"),
          logql("topk(2, sum by (user) (sum_over_time({} | logfmt | unwrap took [14m])))"),
          logql("quantile_over_time(0.5, {} | logfmt | unwrap took [15m]) by (service_name)"),
          logql("sum(rate({service_name=\"cart\"} |= \"u1\" [20m])) / sum(bytes_rate({}[10m]))"),
          logql("sum(bytes_rate({}[10m])) - sum(bytes_rate({}[10m] offset 1h))"),
          logql("absent_over_time({service_name=\"cart\"} |= \"u3\" [10m])"),
          logql("sum(count_over_time({} |= \"u2\" [3m])) or vector(0)"),
          logql("sum(sum_over_time({} | logfmt | unwrap took [9h]))").instant(),
          histogram("u1", 60),
          histogram("", 30));

  private static final List<Panel> PANELS =
      Stream.concat(WHOLE_TRACE_PANELS.stream(), OTHER_PANELS.stream()).toList();

  /** These have no partial results, or none that can be continued. */
  private static final List<Panel> UNSPLIT_PANELS =
      List.of(
          promql("sum(queue)"),
          promql("count by (route) (last_over_time(requests_total[5m]))"),
          promql("absent(queue{job=\"search\"})"),
          promql("max(last_over_time(queue[5h]))").instant(),
          traceql("{ duration > 1ms } | compare({ status = error }, 2)", 0),
          logql("sum(count_over_time({} | logfmt | distinct user [10m]))"),
          Panels.operations(),
          histogram("u1", 7));

  /** The cluster is filled once, and its shard map decides what the queries see. */
  enum Topology {
    ONE_SERVER,
    SHARDS,
    /** The shard map has changed, so that a trace can have spans in several shards. */
    MOVED_TRACES
  }

  @TempDir static Path directory;
  private static ShardedFixture cluster;

  private final SplittableRandom random = Seeds.random("TruncationRandomizedTest");
  private final Map<Panel, Chart> unlimited = new HashMap<>();

  @ParameterizedTest
  @EnumSource
  void truncatedQueries_returnExactlyTheirCoveredSteps(Topology topology) {
    use(topology);
    checkRetries();
    if (topology == Topology.ONE_SERVER) {
      checkPlot();
    }
    checkRandomLimits();
  }

  private void checkRandomLimits() {
    Multiset<Panel> partlyCovered = HashMultiset.create();
    for (int round = 0; round < ROUNDS; round++) {
      try (QueryService limited = cluster.front().open(randomLimits(round))) {
        for (Panel panel : Iterables.concat(PANELS, UNSPLIT_PANELS)) {
          // The later ones continue from the cache.
          for (String cache : List.of(random.nextBoolean() ? "no-cache" : "", "")) {
            Channel channel = Panels.with(limited.channel(), "cache-control", cache);
            if (check(channel, panel).filter(Chart::isPartlyCovered).isPresent()) {
              partlyCovered.add(panel);
            }
          }
        }
      }
    }
    assertThat(partlyCovered.size()).isGreaterThan(ROUNDS * PANELS.size() / 4);
    assertThat(partlyCovered.elementSet()).hasSizeGreaterThan(PANELS.size() / 2);
  }

  /** Retries complete every query, and each of their responses is right. */
  private void checkRetries() {
    int retried = 0;
    try (QueryService light = cluster.front().open(rowLimit(ROWS));
        QueryService heavy = cluster.front().open(rowLimit(WHOLE_TRACE_ROWS))) {
      for (Panel panel : PANELS) {
        Channel limited = (WHOLE_TRACE_PANELS.contains(panel) ? heavy : light).channel();
        int attempts = 1;
        while (check(limited, panel).orElseThrow().isTruncated()) {
          assertThat(++attempts).as(panel.name()).isLessThan(RETRIES_MAX);
        }
        retried += attempts > 1 ? 1 : 0;
      }
    }
    assertThat(retried).isGreaterThan(PANELS.size() / 2);
  }

  /**
   * The plot has its newest steps in the first response. It runs on one thread: otherwise the
   * others can use up this small budget while the thread with the newest page is descheduled.
   */
  private void checkPlot() {
    long end = cluster.front().clock.unixNanos() / STEP * STEP;
    QueryTraceMetricsRequest request =
        QueryTraceMetricsRequest.newBuilder()
            .setQuery(PLOT.name())
            .setRange(TimeRange.newBuilder().setStartUnixNano(end - RANGE).setEndUnixNano(end))
            .setStepNanos(STEP)
            .build();
    try (SearchBudget budget =
        new SearchBudget(
            rowLimit(WHOLE_TRACE_ROWS),
            new MemoryBudget(MEMORY_BYTES),
            () -> 0,
            () -> false,
            Runnable::run)) {
      Call call = new Call(TenantScope.all(QueryFixture.TENANT), budget);
      Chart plot =
          Chart.of(new TraceMetrics(cluster.front().shards()).execute(call, request), STEP);

      plot.checkAgainst(requireNonNull(unlimited.get(PLOT)), PLOT.name());
      assertThat(plot.isPartlyCovered()).isTrue();
      assertThat(plot.values()).isNotEmpty();
    }
  }

  /** Compares a response with the unlimited one. Empty if a query failed at a limit. */
  private Optional<Chart> check(Channel limited, Panel panel) {
    Chart expected = requireNonNull(unlimited.get(panel));
    try {
      Chart actual = load(limited, panel);
      actual.checkAgainst(expected, panel.name());
      return Optional.of(actual);
    } catch (StatusRuntimeException e) {
      assertThat(e).as(panel.name()).hasMessageContaining("limit exceeded");
      // Only time can also run out after the scan, and only PromQL has no partial results.
      assertThat(
              UNSPLIT_PANELS.contains(panel)
                  || String.valueOf(e.getMessage()).contains("time limit"))
          .as("%s: %s", panel.name(), e)
          .isTrue();
      return Optional.empty();
    }
  }

  private static Chart load(Channel channel, Panel panel) {
    long end = cluster.front().clock.unixNanos() / STEP * STEP;

    return Chart.of(panel.request().send(channel, end - RANGE, end, STEP), STEP);
  }

  private static SearchBudget.Limits rowLimit(long rows) {
    return new SearchBudget.Limits(QueryFixture.TIMEOUT, Long.MAX_VALUE, rows, MEMORY_BYTES);
  }

  /** Time passes whenever a query reads the clock, at a different speed on each shard. */
  private SearchBudget.Limits randomLimits(int round) {
    cluster.forEachServer(server ->
        server.nanosPerLook.set(
            round % 3 == 0 ? QueryFixture.TIMEOUT.toNanos() / random.nextLong(100, 900) : 0));
    return new SearchBudget.Limits(
        QueryFixture.TIMEOUT,
        round % 3 == 1 ? random.nextLong(2_000, 30_000) : Long.MAX_VALUE,
        round % 3 == 2 ? random.nextLong(ROWS / 3, ROWS) : Long.MAX_VALUE,
        MEMORY_BYTES);
  }

  /** Fills each shard with pages, partitions and lanes that overlap in time. */
  @BeforeAll
  static void fill() {
    SplittableRandom random = Seeds.random("TruncationRandomizedTest.fill");
    cluster = new ShardedFixture(directory, 2, setup());
    List<ChangingTelemetry> senders = new ArrayList<>();
    cluster.forEachServer(server -> {
      server.enqueue(Lanes.frame(2, server.clock.unixNanos()));
      senders.add(new ChangingTelemetry(server, QueryFixture.TENANT, random.split()));
    });
    cluster.tick();
    for (int minute = 0; minute < MINUTES; minute += 10) {
      cluster.advance(Duration.ofMinutes(10));
      for (ChangingTelemetry sender : senders) {
        sender.catchUp();
        for (int late = 0; late < 3; late++) {
          sender.sendLate();
        }
      }
      cluster.tick();
    }
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  /** Changes the shard map, and runs the unlimited queries. */
  private void use(Topology topology) {
    cluster.forEachServer(server -> server.nanosPerLook.set(0));
    ShardMap map = ShardMap.ofCount(topology == Topology.ONE_SERVER ? 1 : 2);
    if (topology == Topology.MOVED_TRACES) {
      Periods moved = Periods.of(List.of(0)).then(map.version(), List.of(1));
      map = new ShardMap(map.version() + 1, map.shards(), moved, map.logs(), map.points());
    }
    cluster.map(map);
    Channel uncached = cluster.front().channel("cache-control", "no-cache");
    for (Panel panel : Iterables.concat(PANELS, UNSPLIT_PANELS)) {
      Chart chart = load(uncached, panel);
      assertThat(chart.statistics().getComplete()).as(panel.name()).isTrue();
      assertThat(chart.values()).as(panel.name()).isNotEmpty();
      unlimited.put(panel, chart);
    }
  }

  private static QueryFixture.Setup setup() {
    PageStoreConfig pages =
        new PageStoreConfig(
            Duration.ofDays(1),
            1 << 20,
            Duration.ofMinutes(40),
            1 << 20,
            Duration.ofMinutes(230),
            1 << 30,
            new Retention(Duration.ofDays(2), 1L << 30),
            10,
            PageStoreConfig.SAMPLE_ROWS);
    return new QueryFixture.Setup(
        new TraceStoreConfig(Duration.ofSeconds(5), 16, pages),
        new LogIndexConfig(16, pages),
        Duration.ofSeconds(1));
  }
}
