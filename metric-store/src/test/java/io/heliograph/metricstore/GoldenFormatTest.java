package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.metricstore.manifest.SeriesAllowance;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The golden files still yield the data that they were written from. */
class GoldenFormatTest {

  private static final List<String> FILES =
      List.of("manifest", "tenant/0000000000000002.block", "tenant/0000000000000003.block");

  /** The time between the first requests and the last two. */
  private static final Duration AGE = Duration.ofHours(2);

  @Test
  void files_opened_haveTheirPoints() throws IOException {
    PointModel expected = new PointModel();
    content().forEach(data -> expected.apply(data, 0, Long.MAX_VALUE));
    try (MetricStore store = open()) {
      assertThat(StoreHarness.read(store, "tenant", StoreHarness.everything()))
          .isEqualTo(expected.series());
      assertThat(store.consumer().checkpointedOffset(0)).isEqualTo(43);
      SeriesUsage usage =
          store.usage(TenantScope.all("tenant"), 0, Long.MAX_VALUE, _ -> "", StoreHarness.budget());
      assertThat(usage.services().values())
          .extracting(SeriesUsage.Amount::sizeBytes)
          .containsExactly(store.statistics("tenant").blockBytes());
    }
  }

  @Test
  void openStep_closesWithItsSpan() throws IOException {
    try (MetricStore store = open()) {
      assertThat(StoreHarness.read(store, "spans", StoreHarness.everything())).isEmpty();
      long offset = store.consumer().checkpointedOffset(0);
      for (int seconds = 10; seconds <= 50; seconds += 10) {
        Instant time = StoreHarness.START.plus(AGE).plusSeconds(seconds);
        store.consumer().apply(TimeFrames.frame(time), new LogPosition(0, offset++));
      }

      assertThat(StoreHarness.read(store, "spans", StoreHarness.everything()).keySet())
          .anyMatch(series -> series.toString().contains("traces_spanmetrics_calls"));
    }
  }

  @Test
  void allowance_stillLimitsItsTenant() throws IOException {
    try (MetricStore store = open()) {
      assertThat(store.seriesUse("listed").allowed()).isEqualTo(30);
    }
  }

  private MetricStore open() throws IOException {
    Path directory = FaultFileSystem.create().path("/metrics");
    Files.createDirectories(directory.resolve("tenant"));
    for (String file : FILES) {
      try (InputStream golden = getClass().getResourceAsStream("/format/v14/" + file)) {
        Files.write(directory.resolve(file), requireNonNull(golden, file).readAllBytes());
      }
    }
    VirtualClock clock = new VirtualClock(StoreHarness.START.plus(AGE));
    return MetricStore.open(StoreHarness.CONFIG, directory, clock, Runnable::run);
  }

  /** All kinds of points: most in a sealed block, the last two requests in an increment. */
  private static List<MetricsData> content() {
    RandomMetrics metrics = new RandomMetrics(new SplittableRandom(42));
    long now = new VirtualClock(StoreHarness.START).unixNanos();
    List<MetricsData> all = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      all.add(metrics.next(now, Duration.ofMinutes(25).toNanos()));
    }
    return all;
  }

  /** Writes what the test reads; for a new version of the format only. */
  static void write(Path directory) {
    StoreHarness harness = new StoreHarness(StoreHarness.CONFIG, () -> directory);
    List<MetricsData> all = content();
    all.subList(0, 38).forEach(data -> harness.send("tenant", data));
    harness.pass(AGE);
    harness.store().checkpoint();
    all.subList(38, 40).forEach(data -> harness.send("tenant", data));
    long now = harness.clock.unixNanos();
    harness.append(
        Spans.frame("spans", now, Spans.of("cart", "", Spans.span("pay", now, Duration.ZERO))));
    harness.append(new SeriesAllowance(2, Map.of("listed", 30)).frame(now));
    harness.store().checkpoint();
  }
}
