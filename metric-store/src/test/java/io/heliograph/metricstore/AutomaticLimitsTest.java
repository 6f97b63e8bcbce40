package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.base.limit.LimitUse;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The default limits per tenant and per metric, in a log whose smallest heap holds 270,000 series.
 */
@Tag("slow")
class AutomaticLimitsTest {

  private static final int AUTO = MetricStoreConfig.AUTO;
  private static final SeriesCapacity CAPACITY = new SeriesCapacity(270_000, 270_000);

  private final FaultFileSystem files = FaultFileSystem.create();
  private int nextId;

  @Test
  void flood_getsHalf_andLessUnderTheBasicRules() {
    StoreHarness harness = open(AUTO, AUTO);
    announce(harness, 2, false);
    assertThat(harness.store().seriesUse("a").allowed()).isEqualTo(1_000_000);
    assertThat(send(harness, "flood", 101_000)).isEqualTo(100_000);

    harness.pass(Duration.ofMinutes(6));
    announce(harness, 1, true);
    assertThat(harness.store().seriesUse("a").allowed()).isEqualTo(Integer.MAX_VALUE);
    assertThat(send(harness, "flood", 40_000)).isEqualTo(35_000);
  }

  @Test
  void flood_leavesRoomForALargerMetric_alsoAfterARestart() {
    StoreHarness harness = open(AUTO, AUTO);
    assertThat(send(harness, "histogram", 125_000)).isEqualTo(125_000);
    assertThat(send(harness, "flood", 120_000)).isEqualTo(115_000);
    harness.store().checkpoint();
    harness.restart();

    assertThat(send(harness, "flood", 1_000)).isZero();
    assertThat(send(harness, "histogram", 5_000)).isEqualTo(5_000);
    assertThat(send(harness, "flood", 1_000)).isZero();
    assertThat(harness.store().limitUses())
        .filteredOn(use -> use.ratio() >= 1)
        .extracting(LimitUse::subject, LimitUse::used)
        .containsExactly(tuple("flood", 115_000L));
  }

  @Test
  void configuredLimits_applyAsTheyAre() {
    StoreHarness harness = open(141_000, 140_000);

    assertThat(send(harness, "flood", 142_000)).isEqualTo(140_000);
    assertThat(send(harness, "other", 2_000)).isEqualTo(1_000);
    assertThat(harness.store().limitUses())
        .extracting(use -> use.limit().name(), LimitUse::used, LimitUse::max)
        .containsExactly(
            tuple("total_series", 141_000L, 270_000L),
            tuple("series", 141_000L, 141_000L),
            tuple("series_per_metric", 140_000L, 140_000L));
  }

  private StoreHarness open(int ofTenant, int ofMetric) {
    Duration hour = Duration.ofHours(1);
    var config =
        new MetricStoreConfig(
            StoreHarness.CONFIG.retention(), hour, 1 << 30, ofTenant, ofMetric, 4, hour, 1 << 20);
    StoreHarness harness = new StoreHarness(config, () -> files.path("/a"));
    announce(harness, 1, true);
    return harness;
  }

  private static void announce(StoreHarness harness, long server, boolean isExtended) {
    harness.append(
        new CapacityAnnouncement(server, CAPACITY, isExtended).frame(harness.clock.unixNanos()));
  }

  /** Sends new series, and returns how many were accepted. */
  private int send(StoreHarness harness, String metric, int series) {
    int before = harness.store().activeSeries("a");
    NumberDataPoint[] points = new NumberDataPoint[1_000];
    Arrays.setAll(
        points, i -> Points.point(harness.clock.unixNanos(), 1, RandomMetrics.text("id", "" + i)));
    for (int sent = 0; sent < series; sent += points.length) {
      harness.append(harness.frame("a", Points.gauge("service" + nextId++, metric, points)));
    }
    return harness.store().activeSeries("a") - before;
  }
}
