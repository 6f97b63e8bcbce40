package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.ReadMetricNames;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.UsageSink;
import io.heliograph.storage.budget.SearchBudget;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests storage per series and the detection of unused series. */
class SeriesUsageTest {

  private static final String TENANT = "tenant";
  private static final int POINTS = 1_000;
  private static final int MANY = 9_000;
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

  /** Sends one point for each of 9,000 series, which take several slices and index pages. */
  private void sendMany(int step) {
    NumberDataPoint[] points = new NumberDataPoint[MANY];
    Arrays.setAll(
        points, i -> Points.point(start + step * STEP_NANOS, i, RandomMetrics.integer("item", i)));
    harness.send(TENANT, Points.gauge("shop", "many", points));
  }

  private long countReads(Runnable read) {
    AtomicLong reads = new AtomicLong();
    files.observe(_ -> reads.incrementAndGet());
    read.run();
    return reads.get();
  }

  @Test
  void volume_readsRowsOnlyOfBlocksThatTheRangeCuts() {
    sendMany(0);
    sendMany(1);
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    sendMany(2);
    harness.store().checkpoint();
    // The first read opens the indexes.
    SeriesVolume all = volume(start);

    assertThat(all.points()).isEqualTo(3 * MANY);
    assertThat(all.sizeBytes()).isEqualTo(harness.store().statistics(TENANT).blockBytes());
    assertThat(usage(TENANT).metrics().values())
        .containsExactly(new SeriesUsage.Amount(MANY, all.points(), all.sizeBytes()));
    harness.restart();
    long opening = countReads(() -> scan(StoreHarness.budget()).close());
    assertThat(opening).isPositive();
    assertThat(countReads(() -> volume(start))).isZero();
    assertThat(countReads(() -> volume(start + STEP_NANOS / 2))).isPositive();
    assertThat(volume(start + STEP_NANOS / 2).points()).isEqualTo(2 * MANY);
  }

  private SeriesVolume volume(long from) {
    return harness
        .store()
        .volume(TenantScope.all(TENANT), from, Long.MAX_VALUE, StoreHarness.budget());
  }

  private SeriesScan scan(SearchBudget budget) {
    return harness.store().surveySeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, budget);
  }

  @Test
  void usageOfAGeneration_takesUnderTwelveBytesPerSeries_andDecodesAResourceOnce() {
    for (int step = 0; step < 3; step++) {
      sendMany(step);
      harness.store().checkpoint();
    }
    AtomicLong decoded = new AtomicLong();
    SearchBudget.Limits limits =
        new SearchBudget.Limits(Duration.ofMinutes(1), Long.MAX_VALUE, 12L * MANY);
    SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1L << 30), () -> 0);

    SeriesUsage usage =
        harness
            .store()
            .usage(
                TenantScope.all(TENANT),
                0,
                Long.MAX_VALUE,
                _ -> "call " + decoded.incrementAndGet(),
                budget);

    assertThat(usage.services())
        .containsExactly(
            Map.entry("call 1", new SeriesUsage.Amount(MANY, 3 * MANY, volume(0).sizeBytes())));
  }

  @Test
  void aCheckpointDuringTheRead_neitherLosesNorRepeatsPoints() {
    sendMany(0);
    int[] points = new int[MANY];
    UsageSink sink =
        new UsageSink() {
          @Override
          public int groupOf(int series) {
            return series;
          }

          @Override
          public void add(int series, double count, double sizeBytes, boolean isCut) {
            points[series] += (int) count;
          }
        };
    // The read checks the time between its slices of series.
    LongSupplier checkpointing =
        () -> {
          if (points[0] > 0 && points[MANY - 1] == 0) {
            harness.store().checkpoint();
          }
          return 0;
        };

    try (SeriesScan scan =
        scan(SearchBudget.unlimited(new MemoryBudget(1L << 30), checkpointing))) {
      scan.forEachSource(source -> source.usage(sink));
    }

    assertThat(harness.store().statistics(TENANT).blockPoints()).isEqualTo(MANY);
    assertThat(points).containsOnly(1);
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
