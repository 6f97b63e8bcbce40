package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.TimeWindows;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One series among many, in more than a year of daily blocks. */
class LongHistoryTest {

  private static final int DAYS = 400;
  private static final int SERIES = 200;

  /** The labels of all blocks take 80 MB. */
  private static final int LABEL_BYTES = 1000;

  private static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(500), 1L << 40),
          Duration.ofMinutes(1),
          1L << 20,
          10_000,
          10_000,
          4,
          Duration.ofHours(1),
          1L << 20);

  @Test
  @Tag("slow")
  void oneSeries_over400Blocks_reservesItsPagesButNoIndex() {
    Path directory = FaultFileSystem.create().path("/metrics");
    StoreHarness harness = new StoreHarness(CONFIG, () -> directory);
    for (int day = 0; day < DAYS; day++) {
      sendDay(harness, day);
    }
    SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(8 << 20), () -> 0);
    NumberBuffer numbers = new NumberBuffer(Double.NaN, TimeWindows.ALL);
    try (MetricStore store = harness.store();
        SeriesScan scan = store.scanSeries(TenantScope.all("t"), 0, Long.MAX_VALUE, budget);
        SeriesScan.Reader reader = scan.reader()) {
      List<SelectedSeries> series =
          scan.select(new Filter.In(Field.anyAttribute("pod"), List.of(Value.of("p7"))));
      assertThat(series).hasSize(1);
      long beforeReading = budget.reservedBytes();
      assertThat(reader.readNumbers(series.getFirst(), numbers)).isTrue();
      assertThat(Arrays.copyOf(numbers.values(), numbers.size()))
          .isEqualTo(IntStream.range(0, DAYS).asDoubleStream().toArray());
      assertThat(budget.reservedBytes() - beforeReading).isGreaterThan(DAYS * SERIES);
      assertThat(scan.statistics().blocksSearched()).isGreaterThanOrEqualTo(DAYS);
      assertThat(scan.statistics().warnings()).isEmpty();
    }
  }

  private static void sendDay(StoreHarness harness, int day) {
    NumberDataPoint[] points = new NumberDataPoint[SERIES];
    Arrays.setAll(
        points,
        pod ->
            Points.point(
                harness.clock.unixNanos(),
                day,
                RandomMetrics.text("pod", "p" + pod),
                RandomMetrics.text("uid", "x".repeat(LABEL_BYTES))));
    harness.append(harness.frame("t", Points.gauge("a", "load", points)));
    harness.pass(Duration.ofDays(1));
    harness.store().checkpoint();
  }
}
