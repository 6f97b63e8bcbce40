package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.KeyedSelector;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.TimeWindows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Cached views against a fresh selection, and number buffers against points, while the store
 * changes.
 */
class CachedSelectionRandomizedTest {

  private static final long SPREAD_NANOS = Duration.ofHours(6).toNanos();
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final double NO_VALUE = -12_345.5;

  private final NumberBuffer numbers = new NumberBuffer(NO_VALUE, TimeWindows.ALL);
  private int views;
  private int builds;
  private int regularSeries;

  @Test
  @Tag("slow")
  void views_underRandomUse_haveTheSeriesAndNumbersOfAFreshRead() {
    SplittableRandom random = Seeds.random("views_underRandomUse");
    RandomMetrics metrics = new RandomMetrics(random);
    RandomFilters filters = new RandomFilters(random);
    Path directory = FaultFileSystem.create().path("/metrics");
    StoreHarness harness = new StoreHarness(StoreHarness.CONFIG, () -> directory);
    for (int step = 0; step < 400; step++) {
      String tenant = "tenant-" + random.nextInt(2);
      harness.send(tenant, metrics.next(harness.clock.unixNanos(), SPREAD_NANOS));
      long end = harness.clock.unixNanos() - random.nextLong(SPREAD_NANOS / 2);
      long start = end - random.nextLong(SPREAD_NANOS);
      switch (random.nextInt(40)) {
        case 0, 1 -> harness.store().checkpoint();
        case 2 -> harness.pass(Duration.ofHours(1));
        case 3 -> {
          var _ = harness.delete(tenant, filters.next(), start, end);
        }
        case 4 -> harness.restart();
        default -> harness.clock.advance(Duration.ofSeconds(random.nextInt(40)));
      }
      harness.tick();
      requireSame(harness.store(), tenant, start, end);
      requireSame(harness.store(), tenant, start + random.nextLong(end - start + 1) / 50, end);
    }
    harness.store().close();

    assertThat(builds).isLessThan(views * 3 / 4);
    assertThat(regularSeries).isGreaterThan(1_000);
  }

  private void requireSame(MetricStore store, String tenant, long start, long end) {
    try (SeriesScan scan =
            store.scanSeries(TenantScope.all(tenant), start, end, StoreHarness.budget());
        SeriesScan.Reader reader = scan.reader()) {
      views++;
      List<SelectedSeries> cached =
          scan.select(
              new KeyedSelector("all", SeriesSelector.of(Filter.ALL)),
              "all",
              (selection, _) -> {
                builds++;
                return selection;
              });
      List<SelectedSeries> fresh = scan.select(Filter.ALL);
      assertThat(fresh).isSortedAccordingTo(SelectedSeries.ORDER);

      assertThat(cached.stream().map(SelectedSeries::id).toList())
          .isEqualTo(fresh.stream().map(SelectedSeries::id).toList());
      for (int i = 0; i < fresh.size(); i++) {
        MetricType type = fresh.get(i).parts().metricMessage().type();
        if ((type == MetricType.GAUGE || type == MetricType.SUM)
            && reader.readNumbers(cached.get(i), numbers)) {
          regularSeries++;
          assertThat(buffered()).isEqualTo(points(reader, fresh.get(i)));
        }
      }
    }
  }

  private record Sample(long unixMillis, long startUnixMillis, double value) {}

  private List<Sample> buffered() {
    long[] starts = numbers.startsUnixMillis();
    return IntStream.range(0, numbers.size())
        .mapToObj(i -> new Sample(numbers.unixMillis()[i], starts[i], numbers.values()[i]))
        .toList();
  }

  private static List<Sample> points(SeriesScan.Reader reader, SelectedSeries series) {
    List<Sample> samples = new ArrayList<>();
    reader.read(
        series,
        points -> {
          for (int i = 0; i < points.size(); i++) {
            samples.add(
                new Sample(
                    points.timeUnixNanos(i) / NANOS_PER_MILLI,
                    points.startUnixNanos(i) / NANOS_PER_MILLI,
                    (points.flags(i) & 1) != 0 ? NO_VALUE : points.value(i)));
          }
        });
    samples.sort(Comparator.comparingLong(Sample::unixMillis));
    return samples;
  }
}
