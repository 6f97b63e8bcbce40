package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.retry.RequestDigests;
import io.heliograph.storage.Retention;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The store's reports to the receiver, with eight series per tenant and five per metric. */
class SeriesVerdictTest {
  private static final String TENANT = "tenant";
  private static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(30), 1L << 40),
          Duration.ofMinutes(1),
          1L << 20,
          8,
          5,
          1,
          Duration.ofHours(1),
          1L << 20);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness = new StoreHarness(CONFIG, () -> files.path("/metrics"));

  @AfterEach
  void close() {
    harness.store().close();
  }

  @Test
  void room_isThatOfTheTightestLimit_alsoAfterARestart() {
    assertThat(harness.store().room().of(TENANT)).isEqualTo(5);
    harness.append(gauge("a", 3));
    assertThat(harness.store().room().of(TENANT)).isEqualTo(2);
    harness.append(gauge("b", 3));
    harness.append(gauge("c", 1));
    harness.store().checkpoint();
    harness.restart();

    SeriesRoom room = harness.store().room();
    assertThat(List.of(room.appliedOffset(), room.of(TENANT), room.of("other")))
        .containsExactly(3L, 1L, 5L);
    harness.store().admitWhen(() -> false);
    assertThat(harness.store().room().of(TENANT)).isZero();
  }

  @Test
  void verdict_countsOnlyNewSeries_andIsTheSameForARetry() {
    CompletableFuture<SeriesVerdict> early = harness.store().verdict(1);
    harness.append(gauge("a", 3));
    assertThat(early).isNotDone();
    harness.append(gauge("a", 9));

    assertThat(harness.store().verdict(0)).isCompletedWithValue(SeriesVerdict.STORED);
    assertThat(early.join().rejected()).isEqualTo(4);
    assertThat(early.join().message()).contains("'a'", "metrics.max-series-per-metric");
    assertThat(verdict(gauge("a", 9))).isEqualTo(early.join());
  }

  @Test
  void deltas_areRejectedOnlyWithoutAnOverflowSeries_alsoInARetry() {
    harness.append(gauge("a", 3));
    assertThat(verdict(deltas("one", 7)))
        .extracting(SeriesVerdict::rejected, SeriesVerdict::overflowed)
        .containsExactly(0L, 2L);
    assertThat(verdict(deltas("two", 3)).rejected()).isEqualTo(3);

    assertThat(verdict(deltas("one", 7)).rejected()).isZero();
    assertThat(verdict(deltas("two", 3)).rejected()).isEqualTo(3);
  }

  @Test
  void admittedFrame_keepsAllSeries_alsoInAReplay() {
    harness.append(gauge("a", 5));
    harness.append(gauge("a", 12).admitted());
    harness.append(gauge("a", 13));
    assertThat(harness.store().activeSeries(TENANT)).isEqualTo(12);
    harness.restart();
    assertThat(harness.store().activeSeries(TENANT)).isEqualTo(12);
  }

  private SeriesVerdict verdict(IngestFrame frame) {
    harness.append(frame);
    return harness.store().verdict(harness.log.size() - 1).join();
  }

  private IngestFrame gauge(String name, int series) {
    NumberDataPoint[] points = points(series).toArray(NumberDataPoint[]::new);
    return RequestDigests.stamp(harness.frame(TENANT, Points.gauge("shop", name, points)), 0);
  }

  private IngestFrame deltas(String service, int series) {
    return RequestDigests.stamp(
        harness.frame(TENANT, Points.deltas(service, "requests", points(series))), 0);
  }

  private List<NumberDataPoint> points(int series) {
    return IntStream.range(0, series)
        .mapToObj(i -> Points.point(harness.clock.unixNanos(), 1, RandomMetrics.integer("user", i)))
        .toList();
  }
}
