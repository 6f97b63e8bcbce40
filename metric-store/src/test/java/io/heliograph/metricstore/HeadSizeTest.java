package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HeadSizeTest {

  private static final int SERIES_PER_SERVICE = 1_000;

  /** The smallest head holds 1,048,576 points. */
  @ParameterizedTest
  @CsvSource({"100, 1049", "600, 1200"})
  void checkpoint_startsAtTwoPointsPerSeries_orAtTheSmallestHead(
      int services, int fittingRequests) {
    Duration hour = Duration.ofHours(1);
    var config =
        new MetricStoreConfig(
            StoreHarness.CONFIG.retention(), hour, 1 << 30, 1 << 30, 1 << 30, 4, hour, 1 << 20);
    List<Runnable> started = new ArrayList<>();
    AtomicReference<Executor> background = new AtomicReference<>(Runnable::run);
    StoreHarness harness =
        new StoreHarness(
            config,
            () -> FaultFileSystem.create().path("/a"),
            task -> requireNonNull(background.get()).execute(task));
    harness.pass(Duration.ZERO);
    background.set(started::add);
    NumberDataPoint[] points = new NumberDataPoint[SERIES_PER_SERVICE];
    Arrays.setAll(
        points, i -> Points.point(harness.clock.unixNanos(), 1, RandomMetrics.text("id", "" + i)));

    for (int request = 0; request <= fittingRequests; request++) {
      assertThat(started).isEmpty();
      harness.append(harness.frame("a", Points.gauge("service" + request % services, "m", points)));
    }

    assertThat(started).hasSize(1);
  }
}
