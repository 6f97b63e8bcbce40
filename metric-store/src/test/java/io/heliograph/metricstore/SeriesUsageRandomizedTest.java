package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.block.BlockIndex;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.block.RowUsage;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares usage and volume with a sum that decodes each series and looks up each of its rows. */
class SeriesUsageRandomizedTest {

  private static final String TENANT = "tenant";
  private static final long SPREAD_NANOS = Duration.ofHours(1).toNanos();

  private final SplittableRandom random = Seeds.random("SeriesUsageRandomizedTest");
  private final RandomFilters filters = new RandomFilters(random);
  private final Path directory = FaultFileSystem.create().path("/metrics");
  private final StoreHarness harness = new StoreHarness(StoreHarness.CONFIG, () -> directory);

  @Test
  void usageAndVolume_withScopesFiltersAndDeletions_equalTheSumOfTheSeries() {
    RandomMetrics metrics = new RandomMetrics(random);
    for (int step = 0; step < 300; step++) {
      long now = harness.clock.unixNanos();
      harness.send(TENANT, metrics.next(now, SPREAD_NANOS));
      long end = now + SPREAD_NANOS - random.nextLong(3 * SPREAD_NANOS);
      long start = end - random.nextLong(4 * SPREAD_NANOS);
      switch (random.nextInt(20)) {
        case 0, 1, 2 -> harness.store().checkpoint();
        case 3 -> harness.pass(Duration.ofMinutes(40));
        case 4 -> {
          var _ = harness.delete(TENANT, filters.next(), start, end);
        }
        case 5, 6 -> compare(TenantScope.all(TENANT), Filter.ALL, start, end);
        case 7 -> compare(TenantScope.all(TENANT), Filter.ALL, 0, Long.MAX_VALUE);
        case 8 -> compare(TenantScope.all(TENANT), filters.next(), start, end);
        case 9 ->
            compare(
                new TenantScope(TENANT, ServiceScope.of(List.of(), List.of("service-1"))),
                Filter.ALL,
                start,
                end);
        default -> harness.clock.advance(Duration.ofSeconds(20));
      }
    }
  }

  private static String service(OtlpBytes resource) {
    return "service-" + Arrays.hashCode(resource.array()) % 3;
  }

  private void compare(TenantScope scope, Filter filter, long start, long end) {
    MetricStore store = harness.store();
    List<OneSeries> all = new ArrayList<>();
    try (SeriesScan scan = store.surveySeries(scope, start, end, StoreHarness.budget())) {
      scan.forEachSource(source -> {
        Map<Integer, SeriesParts> found = new LinkedHashMap<>();
        source.forEachSeries(filter, (index, series) -> found.put(series, index.parts(series)));
        found.forEach((series, parts) -> {
          all.add(new OneSeries(series, parts, start, end));
          source.places(series, all.getLast());
        });
      });
    }

    SeriesUsage usage =
        store.usage(
            scope, filter, start, end, SeriesUsageRandomizedTest::service, StoreHarness.budget());
    compare(usage.services(), all, parts -> service(parts.resourceMessage()));
    compare(usage.metrics(), all, parts -> parts.metricMessage().name());
    assertThat(usage.isCut()).isEqualTo(all.stream().anyMatch(one -> one.isCut));
    if (filter.equals(Filter.ALL)) {
      SeriesVolume volume = store.volume(scope, start, end, StoreHarness.budget());
      compare(volume.points(), volume.sizeBytes(), all);
    }
  }

  private static void compare(
      Map<String, SeriesUsage.Amount> actual,
      List<OneSeries> all,
      Function<SeriesParts, String> naming) {
    Map<String, List<OneSeries>> expected =
        all.stream().collect(Collectors.groupingBy(one -> naming.apply(one.parts)));
    assertThat(actual.keySet()).isEqualTo(expected.keySet());
    expected.forEach((name, some) -> {
      SeriesUsage.Amount amount = requireNonNull(actual.get(name));
      assertThat(amount.series())
          .isEqualTo(some.stream().map(one -> one.parts.id()).distinct().count());
      compare(amount.points(), amount.sizeBytes(), some);
    });
  }

  private static void compare(long points, long sizeBytes, List<OneSeries> some) {
    assertThat((double) points)
        .isCloseTo(some.stream().mapToDouble(one -> one.points).sum(), within(0.501));
    assertThat((double) sizeBytes)
        .isCloseTo(some.stream().mapToDouble(one -> one.sizeBytes).sum(), within(0.501));
  }

  /** The usage of a series in one source. */
  private static final class OneSeries implements ReadSource.Places, RowUsage.Visitor {
    final int series;
    final SeriesParts parts;
    final long start;
    final long end;
    double points;
    double sizeBytes;
    double rowBytes;
    boolean isCut;

    OneSeries(int series, SeriesParts parts, long start, long end) {
      this.series = series;
      this.parts = parts;
      this.start = start;
      this.end = end;
    }

    @Override
    public void stored(PointScan block, int row) {
      BlockIndex index = block.index();
      long from = Math.max(index.firstTime(row), start);
      long to = Math.min(index.lastTime(row), end - 1);
      if (from <= to) {
        double overlap = (to - from + 1.0) / (index.lastTime(row) - index.firstTime(row) + 1.0);
        isCut |= overlap < 1;
        points += overlap * index.pointCount(row);
        rowBytes = 0;
        RowUsage.forEach(block, 0, Long.MAX_VALUE, this);
        sizeBytes += overlap * rowBytes;
      }
    }

    @Override
    public int groupOf(int other) {
      return other == series ? 0 : -1;
    }

    @Override
    public void add(int group, double rowPoints, double bytes, boolean isProrated) {
      rowBytes = bytes;
    }

    @Override
    public void inMemory(SeriesPoints recent) {
      points += recent.indexOf(end) - recent.indexOf(start);
    }
  }
}
