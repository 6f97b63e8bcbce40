package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.metricstore.manifest.SeriesAllowance;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.storage.Retention;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The series limit of all tenants together, on a server whose heap holds 400 series. */
class ServerSeriesLimitTest {

  private static final int LIMIT = 400;
  private static final Duration WINDOW = Duration.ofHours(2);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness = new StoreHarness(config(LIMIT), () -> files.path("/a"));

  private static MetricStoreConfig config(int seriesOfHeap) {
    return new MetricStoreConfig(
        new Retention(Duration.ofDays(30), 1L << 40),
        Duration.ofMinutes(1),
        1L << 20,
        10_000,
        10_000,
        10,
        Duration.ofHours(1),
        1,
        true,
        Map.of(),
        new SeriesCapacity(seriesOfHeap, seriesOfHeap));
  }

  @Test
  void flood_fromThreeTenants_leavesRoomForAFourth() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    List.of("a", "b", "c").forEach(tenant -> send(tenant, 0, 1_000));
    send("small", 0, 10);
    send("a", 0, LIMIT);

    assertThat(active("a", "b", "c", "small")).containsExactly(400, 50, 25, 10);
    assertThat(store().totalSeries()).isEqualTo(485);
    assertThat(store().droppedPoints("a")).containsEntry("series_limit", 600L);
    assertThat(store().omissions("a").stream().mapToLong(Omission::count).sum()).isEqualTo(600);
    assertThat(store().omissions("small")).isEmpty();
    assertThat(store().lastLimitDropUnixNanos("a")).isEqualTo(harness.clock.unixNanos());
    assertThat(store().droppedPoints("small")).containsEntry("series_limit", 0L);
    assertThat(store().lastLimitDropUnixNanos("small")).isZero();
  }

  @Test
  void flood_atTheStartOfAWindow_doesNotDisplaceAnotherTenant_evenAfterARestart() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    send("steady", 0, 300);
    harness.pass(WINDOW);
    store().checkpoint();
    harness.restart();

    send("flood", 0, 1_000);
    send("steady", 0, 300);

    assertThat(active("steady", "flood")).containsExactly(300, 100);
  }

  @Test
  void prometheusPair_countsOnce_alsoAfterARestart() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    scrape("a", 300);
    scrape("b", 300);
    assertThat(store().totalSeries()).isEqualTo(300);
    store().checkpoint();
    harness.restart();

    scrape("b", LIMIT + 10);
    scrape("a", LIMIT);

    assertThat(store().totalSeries()).isEqualTo(LIMIT);
    assertThat(active("a")).containsExactly(LIMIT);
    assertThat(store().droppedPoints("a")).containsEntry("series_limit", 10L);
  }

  /**
   * An ended generation with over 1.5 times the limit is sealed before the next one begins. So at
   * most 3.5 times the limit are stored, which count as 1.75 times.
   */
  @Test
  void prometheusPair_fitsTheBudgetOfTheDefaultPod() {
    ProcessBudget pod = new ProcessBudget(990L << 20, 2);
    int series = 5_000;
    StoreHarness pair = new StoreHarness(MetricStoreConfig.DEFAULT, () -> files.path("/pair"));
    for (String replica : List.of("monitoring/prometheus-k8s-0", "monitoring/prometheus-k8s-1")) {
      Metric.Builder metric =
          Metric.newBuilder()
              .setName("container_cpu_usage_seconds_total")
              .addMetadata(RandomMetrics.text("prometheus.series", "samples"));
      for (int i = 0; i < series; i++) {
        NumberDataPoint.Builder point = point("" + i % 50).toBuilder();
        point.addAttributes(RandomMetrics.text("pod", "checkout-7d9f8c6b5d-" + i / 50));
        point.addAttributes(RandomMetrics.text("prometheus_replica", replica));
        Stream.of("container", "endpoint", "namespace", "node", "prometheus", "service")
            .forEach(key -> point.addAttributes(RandomMetrics.text(key, "production-1")));
        metric.getGaugeBuilder().addDataPoints(point);
      }
      pair.append(pair.frame("a", Points.data("shop", metric.build())));
    }
    pair.store().checkpoint();
    long charged = pair.store().statistics().headBytes();
    long bytesPerCounted = charged / pair.store().totalSeries();

    long generations = SeriesCapacity.of(pod.heapBytes()).limit() * bytesPerCounted * 7 / 4;
    assertThat(generations + 2 * pod.metricHeadBytes())
        .isBetween(pod.memoryBytes() / 4, pod.memoryBytes() * 2 / 3);
  }

  @Test
  void manyReplicas_holdAtMostTwiceTheLimit() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);

    IntStream.range(0, 10).forEach(replica -> scrape("r" + replica, 100));

    assertThat(store().droppedPoints("a")).containsEntry("series_limit", 1_000L - 2 * LIMIT);
  }

  @Test
  void pair_thatBeginsToStoreItsLabel_losesNoSample() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    scrape("", 380);
    harness.pass(Duration.ofMinutes(2));

    for (int round = 0; round < 2; round++) {
      scrape("a", 380);
      scrape("b", 380);
    }

    assertThat(store().totalSeries()).isEqualTo(380);
    assertThat(store().droppedPoints("a")).containsEntry("series_limit", 0L);
  }

  @Test
  void flood_thatHasEnded_freesItsRoom() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    send("flood", 0, 1_000);
    harness.pass(WINDOW);
    harness.pass(Duration.ofMinutes(10));

    send("next", 0, LIMIT);

    assertThat(active("flood", "next")).containsExactly(0, LIMIT);
  }

  @Test
  void overflowSeries_ofEachWindow_doNotRaiseTheReservation() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    for (int window = 0; window < 3; window++) {
      for (int service = 0; service < 600; service++) {
        harness.send("a", Points.deltas("s" + service, "calls", List.of(point("x"))));
      }
      assertThat(store().totalSeries()).isBetween(401L, 440L);
      harness.pass(WINDOW);
    }
  }

  @Test
  void longLabels_countAsSeveralSeries_alsoAfterARestart() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    harness.send("a", gauges(0, 100, "x".repeat(2_500)));
    long total = store().totalSeries();
    store().checkpoint();
    harness.restart();

    assertThat(store().activeSeries("a")).isBetween(15, 20);
    assertThat(store().totalSeries()).isEqualTo(total).isBetween(LIMIT - 25L, LIMIT + 0L);
  }

  @Test
  void servers_withDifferentHeaps_keepTheSameSeries() {
    announce(1, 4_000);
    announce(3, LIMIT);
    send("a", 0, 300);
    store().checkpoint();
    send("b", 0, 1_000);
    harness.restart();

    try (MetricStore large =
        StoreHarness.recovered(config(4_000), files.path("/b"), harness.clock, harness.log)) {
      assertThat(large.activeSeries("b")).isEqualTo(100);
      assertThat(StoreHarness.read(large, "b", StoreHarness.everything()))
          .isEqualTo(StoreHarness.read(store(), "b", StoreHarness.everything()));
    }
  }

  @Test
  void limit_rises_whenTheSmallestServerIsGone_orASingleServerRestarts() {
    announce(1, 100);
    announce(3, 200);
    assertThat(store().seriesLimit()).isEqualTo(100);
    harness.pass(Duration.ofMinutes(6));
    announce(3, 200);
    assertThat(store().seriesLimit()).isEqualTo(200);
    announce(SeriesBudget.SINGLE_SERVER, 300);
    assertThat(store().seriesLimit()).isEqualTo(300);
  }

  @Test
  void backlog_withoutAnAnnouncement_isCappedAtTwiceTheHeap_andLeavesRoomForSelfTelemetry() {
    send("a", 0, 5_000);
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    send("_self", 0, 20);

    assertThat(active("a", "_self")).containsExactly(2 * LIMIT, 20);
  }

  @Test
  void oversizedGeneration_isSealedInSlices_withDistinctNames() {
    send("a", 0, 2 * LIMIT);
    harness.pass(WINDOW);
    store().checkpoint();
    List<String> names = units().stream().map(SealedUnit::name).toList();
    assertThat(names).hasSize(4).doesNotHaveDuplicates();

    var _ =
        harness.delete(
            "a", Filter.equal(Field.anyAttribute("id"), Value.of("7")), 0, Long.MAX_VALUE);
    store().checkpoint();
    harness.restart();

    assertThat(harness.model("a").series()).hasSize(2 * LIMIT - 1);
    assertThat(units()).extracting(SealedUnit::name).containsExactlyInAnyOrderElementsOf(names);
    harness.requireAll();
  }

  @Test
  void day_isMerged_evenWithMoreSeriesThanFitTheHead() {
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);
    for (int window = 0; window < 6; window++) {
      send("stable", 0, 150);
      send("churn", 150 * window, 150 * window + 150);
      harness.pass(WINDOW);
    }
    harness.pass(Duration.ofDays(1));
    store().checkpoint();

    assertThat(store().statistics("stable").blocks()).isEqualTo(1);
    assertThat(store().statistics("churn").blocks()).isEqualTo(1);
    assertThat(units()).hasSize(2).allMatch(SealedUnit::isFinal);
    harness.requireAll();
  }

  @Test
  void indexDirectories_beyondTheCache_countAsQueryMemory() {
    send("a", 0, LIMIT);
    harness.pass(WINDOW);
    store().checkpoint();
    MemoryBudget memory = new MemoryBudget(1_000);

    assertThatThrownBy(() ->
            store()
                .scanSeries(
                    TenantScope.all("a"),
                    0,
                    Long.MAX_VALUE,
                    SearchBudget.unlimited(memory, () -> 0)))
        .isInstanceOf(CapacityExceededException.class);
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void announcement_withRandomBytes_neverFailsTheStore() {
    SplittableRandom random = Seeds.random("ServerSeriesLimitTest");
    IngestFrame valid =
        new CapacityAnnouncement(1, SeriesCapacity.UNLIMITED).frame(harness.clock.unixNanos());
    for (int i = 0; i < 500; i++) {
      byte[] payload = new byte[random.nextInt(24)];
      random.nextBytes(payload);
      harness.append(valid.withPayload(payload, 0, payload.length));
    }
    int limit = store().seriesLimit();
    store().checkpoint();
    harness.restart();

    assertThat(store().seriesLimit()).isEqualTo(limit).isPositive();
  }

  @Test
  void allowance_limitsATenantInThisShard_alsoAfterARestart() {
    harness.append(new SeriesAllowance(100, Map.of("listed", 30)).frame(harness.clock.unixNanos()));
    store().checkpoint();
    harness.restart();

    List.of("listed", "other", "_self").forEach(tenant -> send(tenant, 0, 200));

    assertThat(active("listed", "other", "_self")).containsExactly(30, 100, 200);
  }

  @Test
  void allowance_endsWhenTheServerLeavesItsCluster() {
    harness.append(new SeriesAllowance(2, Map.of("a", 30)).frame(harness.clock.unixNanos()));
    announce(SeriesBudget.SINGLE_SERVER, LIMIT);

    assertThat(store().seriesUse("a").allowed()).isEqualTo(10_000);
  }

  @Test
  void seriesOfTheLastWindow_areReportedAsReserved() {
    announce(1, LIMIT);
    send("a", 0, 50);
    harness.pass(WINDOW);
    send("a", 0, 10);

    assertThat(store().seriesUse("a")).isEqualTo(new SeriesUse(10, 50, 10_000));
  }

  @Test
  void cutoff_dropsTheTenantsBlocksUpToItsTime() {
    long first = harness.clock.unixNanos();
    for (int window = 0; window < 2; window++) {
      send("a", 0, 5);
      send("b", 0, 5);
      harness.pass(WINDOW);
    }
    store().checkpoint();

    harness.append(new SizeCutoff(Signal.LOGS, "b", first).frame(harness.clock.unixNanos()));
    harness.append(new SizeCutoff(Signal.METRICS, "a", first).frame(harness.clock.unixNanos()));

    assertThat(store().blockSizes("a"))
        .extracting(UnitSize::newestUnixNanos)
        .containsExactly(first + WINDOW.toNanos());
    assertThat(store().blockSizes("b")).hasSize(2);
  }

  @Test
  void allowanceOrCutoff_ofAnyBytes_isAppliedOrIgnored() {
    SplittableRandom random = Seeds.random("ServerSeriesLimitTest");
    long now = harness.clock.unixNanos();
    for (IngestFrame valid :
        List.of(
            new SeriesAllowance(2, Map.of("a", 300)).frame(now),
            new SizeCutoff(Signal.METRICS, "a", 1).frame(now))) {
      for (int i = 0; i < 300; i++) {
        byte[] payload = Arrays.copyOf(valid.payload(), 1 + random.nextInt(valid.payloadLength()));
        payload[random.nextInt(payload.length)] = (byte) random.nextInt();
        harness.append(valid.withPayload(payload, 0, payload.length));
      }
    }
    SeriesUse use = store().seriesUse("a");
    store().checkpoint();
    harness.restart();

    assertThat(store().seriesUse("a")).isEqualTo(use);
  }

  private MetricStore store() {
    return harness.store();
  }

  private List<SealedUnit> units() {
    return store().sealedStore().sealed();
  }

  private List<Integer> active(String... tenants) {
    return List.of(tenants).stream().map(store()::activeSeries).toList();
  }

  private void announce(long server, int series) {
    harness.append(
        new CapacityAnnouncement(server, new SeriesCapacity(series, series))
            .frame(harness.clock.unixNanos()));
  }

  private void send(String tenant, int from, int to) {
    harness.send(tenant, gauges(from, to, ""));
  }

  /** Sends series of a Prometheus replica, in requests of 20. */
  private void scrape(String replica, int series) {
    harness.clock.advance(Duration.ofSeconds(1));
    for (int first = 0; first < series; first += 20) {
      Metric.Builder metric =
          Metric.newBuilder()
              .setName("depth")
              .addMetadata(RandomMetrics.text("prometheus.series", "samples"));
      for (int i = first; i < Math.min(series, first + 20); i++) {
        NumberDataPoint.Builder point = point("" + i).toBuilder();
        if (!replica.isEmpty()) {
          point.addAttributes(RandomMetrics.text("__replica__", replica));
        }
        metric.getGaugeBuilder().addDataPoints(point);
      }
      harness.append(harness.frame("a", Points.data("shop", metric.build())));
    }
  }

  private MetricsData gauges(int from, int to, String padding) {
    return Points.gauge(
        "shop",
        "depth",
        IntStream.range(from, to)
            .mapToObj(i -> point(i + padding))
            .toArray(NumberDataPoint[]::new));
  }

  private NumberDataPoint point(String id) {
    return Points.point(harness.clock.unixNanos(), 1, RandomMetrics.text("id", id));
  }
}
