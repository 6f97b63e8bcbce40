package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesCopier;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Copies of random series read like the store that they came from. */
class SeriesCopiesRandomizedTest {

  private static final String TENANT = "tenant";
  private static final long SPREAD_NANOS = Duration.ofMinutes(30).toNanos();

  private final SplittableRandom random = Seeds.random("SeriesCopiesRandomizedTest");
  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));

  @Test
  void copies_haveTheSamePointsAndExemplars_inAnyRange() {
    RandomMetrics metrics = new RandomMetrics(random);
    for (int frame = 1; frame <= Rounds.of(120, 3_000); frame++) {
      harness.send(TENANT, metrics.next(harness.clock.unixNanos(), SPREAD_NANOS));
      if (frame % 50 == 0) {
        harness.store().checkpoint();
      }
    }
    StoredMetrics copies = harness.store().only(copies());

    assertThat(read(copies, 0, Long.MAX_VALUE))
        .hasSizeGreaterThan(10)
        .isEqualTo(read(harness.store(), 0, Long.MAX_VALUE));
    for (int i = 0; i < 5; i++) {
      long start = harness.clock.unixNanos() - random.nextLong(SPREAD_NANOS);
      long end = start + random.nextLong(SPREAD_NANOS);
      assertThat(read(copies, start, end)).isEqualTo(read(harness.store(), start, end));
    }
  }

  private SeriesCopies copies() {
    SeriesCopies copies = new SeriesCopies(StoreHarness.budget());
    try (SeriesScan scan =
        harness
            .store()
            .scanSeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, StoreHarness.budget())) {
      SeriesCopier copier = scan.copier(copies::add);
      for (SelectedSeries series : scan.select(Filter.ALL)) {
        var _ = copier.add(series, CopyDetail.EXEMPLARS);
        if (random.nextInt(8) == 0) {
          copier.flush();
        }
      }
      copier.flush();
    }
    return copies;
  }

  private static List<OtlpBytes> read(
      StoredMetrics source, long startUnixNanos, long endUnixNanos) {
    List<OtlpBytes> all = new ArrayList<>();
    var _ =
        source.readSeries(
            TenantScope.all(TENANT),
            new SeriesQuery(Filter.ALL, startUnixNanos, endUnixNanos, Integer.MAX_VALUE, true),
            StoreHarness.budget(),
            (series, points) ->
                all.add(new OtlpBytes(OtlpSeriesWriter.metricsData(series, points))));
    return all;
  }
}
