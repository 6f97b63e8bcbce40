package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.ReadMetricNames;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests storage per series and the detection of unused series. */
class SeriesUsageTest {

  private static final String TENANT = "tenant";
  private static final int POINTS = 1_000;
  private static final long STEP_NANOS = 1_000_000_000L;

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));
  private final long start = harness.clock.unixNanos() - POINTS * STEP_NANOS;

  private void send(String tenant, String name, boolean isNoisy) {
    SplittableRandom random = new SplittableRandom(27);
    NumberDataPoint[] points = new NumberDataPoint[POINTS];
    Arrays.setAll(
        points, i -> Points.point(start + i * STEP_NANOS, isNoisy ? random.nextDouble() : 1));
    harness.send(tenant, Points.gauge("shop", name, points));
  }

  private SeriesUsage usage(String tenant, long from, long to) {
    return harness
        .store()
        .usage(TenantScope.all(tenant), from, to, resource -> "shop", StoreHarness.budget());
  }

  private SeriesUsage usage(String tenant) {
    return usage(tenant, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  @Test
  void pointsAndBytes_areFoundInMemory_inIncrements_andInSealedBlocks() {
    send(TENANT, "a.flat", false);
    send(TENANT, "b.flat", false);
    send(TENANT, "noisy", true);
    assertThat(usage(TENANT).services())
        .containsExactly(Map.entry("shop", new SeriesUsage.Amount(3, 3 * POINTS, 0)));

    harness.store().checkpoint();
    requireStored();
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    requireStored();
  }

  private void requireStored() {
    long sizeBytes = harness.store().statistics(TENANT).blockBytes();
    SeriesUsage all = usage(TENANT);
    assertThat(all.services())
        .containsExactly(Map.entry("shop", new SeriesUsage.Amount(3, 3 * POINTS, sizeBytes)));
    assertThat(all.isCut()).isFalse();
    assertThat(all.unread())
        .hasEntrySatisfying(
            "noisy", noisy -> assertThat(noisy.sizeBytes()).isGreaterThan(sizeBytes * 4 / 5));
    SeriesUsage quarter = usage(TENANT, start, start + POINTS / 4 * STEP_NANOS);
    assertThat(quarter.isCut()).isTrue();
    assertThat(quarter.services())
        .hasEntrySatisfying(
            "shop", shop -> assertThat(shop.points()).isCloseTo(750, withinPercentage(1)));
  }

  @Test
  void exemplars_countForTheirOwnSeries() {
    SplittableRandom random = new SplittableRandom(27);
    NumberDataPoint[] points = new NumberDataPoint[POINTS];
    for (int i = 0; i < POINTS; i++) {
      byte[] traceId = new byte[16];
      random.nextBytes(traceId);
      points[i] = Points.withExemplar(Points.point(start + i * STEP_NANOS, 1), traceId);
    }
    harness.send(TENANT, Points.gauge("shop", "a.traced", points));
    send(TENANT, "b.flat", false);
    harness.store().checkpoint();

    Map<String, SeriesUsage.Amount> metrics = usage(TENANT).unread();
    assertThat(Objects.requireNonNull(metrics.get("a.traced")).sizeBytes())
        .isGreaterThan(Objects.requireNonNull(metrics.get("b.flat")).sizeBytes() + 16 * POINTS);
  }

  @Test
  void aMetric_isUnread_untilItsOwnTenantQueriesItsPoints() {
    send(TENANT, "asked", false);
    send(TENANT, "surveyed", false);
    send("other", "asked", false);
    MetricStore store = harness.store();
    try (SeriesScan scan =
        store.surveySeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, StoreHarness.budget())) {
      read(scan, Filter.ALL);
    }
    assertThat(usage(TENANT).unread()).containsOnlyKeys("asked", "surveyed");

    try (SeriesScan scan =
        store.scanSeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, StoreHarness.budget())) {
      read(scan, new Filter.In(Field.intrinsic("name"), List.of(Value.of("asked"))));
    }

    assertThat(usage(TENANT).unread()).containsOnlyKeys("surveyed");
    assertThat(usage("other").unread()).containsOnlyKeys("asked");
  }

  private static void read(SeriesScan scan, Filter filter) {
    try (SeriesScan.Reader reader = scan.reader()) {
      scan.select(filter).forEach(series -> reader.read(series, points -> {}));
    }
  }

  @Test
  void whenTooManyWereRead_noneIsReportedAsUnread() {
    send(TENANT, "never", false);
    try (SeriesScan scan =
        harness
            .store()
            .scanSeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, StoreHarness.budget())) {
      scan.noteRead(
          "all",
          _ ->
              IntStream.rangeClosed(0, ReadMetricNames.NAMES_MAX)
                  .mapToObj(i -> "metric" + i)
                  .toList());
    }

    assertThat(usage(TENANT).unread()).isEmpty();
    assertThat(usage(TENANT).knowsReads()).isFalse();
  }
}
