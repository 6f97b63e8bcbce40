package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.storage.Retention;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests points beyond the cardinality limits: ten series per tenant, five per metric. */
class SeriesLimitTest {

  private static final String TENANT = "tenant";
  private static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(30), 1L << 40),
          Duration.ofMinutes(1),
          1L << 20,
          10,
          5,
          1,
          Duration.ofHours(1),
          1L << 20);
  private static final KeyValue OVERFLOW =
      KeyValue.newBuilder()
          .setKey("otel.metric.overflow")
          .setValue(AnyValue.newBuilder().setBoolValue(true))
          .build();

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness = new StoreHarness(CONFIG, () -> files.path("/metrics"));
  private final long now = harness.clock.unixNanos();

  @Test
  void deltas_beyondTheLimit_areAddedUpInEveryStage() {
    harness.send(TENANT, Points.deltas("a", "requests", deltas(now, 0, 4)));
    requireTotal(4, 0);
    harness.send(TENANT, Points.deltas("a", "requests", deltas(now, 4, 8)));
    requireTotal(5, 3);
    harness.store().checkpoint();
    requireTotal(5, 3);
    harness.send(TENANT, Points.deltas("a", "requests", deltas(now, 8, 20)));
    requireTotal(5, 15);
    harness.store().checkpoint();
    requireTotal(5, 15);
    harness.restart();
    requireTotal(5, 15);
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    requireTotal(5, 15);
    assertThat(harness.store().statistics(TENANT).limitedMetrics())
        .as("counts begin with the process")
        .isEmpty();
  }

  /** Points of attribute sets {@code [from, to)}, each worth 1. */
  private static List<NumberDataPoint> deltas(long time, int from, int to) {
    return IntStream.range(from, to)
        .mapToObj(i -> Points.point(time, 1, RandomMetrics.integer("user", i)))
        .toList();
  }

  private void requireTotal(int known, double overflow) {
    Map<String, Double> values = values();
    Double overflowed = values.remove("[" + OVERFLOW.getKey() + "]");
    assertThat(values)
        .hasSize(known)
        .containsOnlyKeys(keys(known))
        .allSatisfy((key, value) -> assertThat(value).isEqualTo(1));
    assertThat(overflowed).isEqualTo(overflow == 0 ? null : Double.valueOf(overflow));
  }

  private static String[] keys(int count) {
    return IntStream.range(0, count).mapToObj(i -> "[user=" + i + "]").toArray(String[]::new);
  }

  /** The one value of each series, by its attributes. */
  private Map<String, Double> values() {
    Map<String, Double> values = new TreeMap<>();
    for (MetricsData series : series()) {
      List<NumberDataPoint> points =
          series
              .getResourceMetrics(0)
              .getScopeMetrics(0)
              .getMetrics(0)
              .getSum()
              .getDataPointsList();
      assertThat(points).hasSize(1);
      NumberDataPoint point = points.getFirst();
      assertThat(point.getFlags()).isZero();
      values.put(shown(point.getAttributesList()), point.getAsDouble());
    }
    return values;
  }

  private static String shown(List<KeyValue> attributes) {
    return attributes.equals(List.of(OVERFLOW))
        ? "[" + OVERFLOW.getKey() + "]"
        : "["
            + attributes.getFirst().getKey()
            + "="
            + attributes.getFirst().getValue().getIntValue()
            + "]";
  }

  private List<MetricsData> series() {
    List<MetricsData> all = new ArrayList<>();
    harness
        .store()
        .readSeries(
            TenantScope.all(TENANT),
            StoreHarness.everything(),
            StoreHarness.budget(),
            (series, points) ->
                all.add(StoreHarness.parse(OtlpSeriesWriter.metricsData(series, points))));
    return all;
  }

  @Test
  void valuesThatDontAddUp_beyondTheLimit_areRejectedAndCountedByMetric() {
    for (int i = 0; i < 8; i++) {
      NumberDataPoint point = Points.point(now, i, RandomMetrics.integer("user", i));
      harness.send(TENANT, Points.counter("a", "requests", point));
    }
    harness.send(TENANT, Points.deltas("a", "deltas", deltas(now, 0, 8)));
    MetricStoreStatistics statistics = harness.store().statistics(TENANT);
    assertThat(statistics.rejectedPoints()).containsExactly(Map.entry("series_limit", 3L));
    assertThat(statistics.limitedMetrics())
        .containsExactly(new LimitedMetric("deltas", 3, 0), new LimitedMetric("requests", 0, 3));
    assertThat(statistics.points()).isEqualTo(13);
    assertThat(harness.store().statistics("other").limitedMetrics()).isEmpty();
  }

  @Test
  void histograms_beyondTheLimit_areAddedUpBucketByBucket() {
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
    for (int i = 0; i < 7; i++) {
      histogram.addDataPoints(
          HistogramDataPoint.newBuilder()
              .setTimeUnixNano(now)
              .setStartTimeUnixNano(now - 10 + i)
              .addAttributes(RandomMetrics.integer("user", i))
              .addExplicitBounds(0.5)
              .addBucketCounts(i)
              .addBucketCounts(1)
              .setCount(i + 1)
              .setSum(i));
    }
    harness.send(
        TENANT,
        Points.data("a", Metric.newBuilder().setName("latency").setHistogram(histogram).build()));
    HistogramDataPoint sum =
        series().stream()
            .map(series -> series.getResourceMetrics(0).getScopeMetrics(0).getMetrics(0))
            .map(metric -> metric.getHistogram().getDataPoints(0))
            .filter(point -> point.getAttributes(0).equals(OVERFLOW))
            .findAny()
            .orElseThrow();
    assertThat(sum)
        .isEqualTo(
            HistogramDataPoint.newBuilder()
                .setTimeUnixNano(now)
                .setStartTimeUnixNano(now - 5)
                .addAttributes(OVERFLOW)
                .addExplicitBounds(0.5)
                .addBucketCounts(5 + 6)
                .addBucketCounts(2)
                .setCount(13)
                .setSum(11)
                .build());
  }

  /** New attributes, resources, metrics and scopes cannot grow the index without bound. */
  @Test
  void endlessNewSeries_takeNoMoreMemory() {
    long settled = 0;
    for (int i = 0; i < 30_000; i++) {
      String unique = String.valueOf(i);
      NumberDataPoint point = Points.point(now, 1, RandomMetrics.text("user-" + i, unique));
      harness
          .store()
          .consumer()
          .apply(harness.frame(TENANT, attack(i, unique, point)), new LogPosition(0, i));
      if (i == 3_000) {
        harness.store().checkpoint();
        settled = harness.store().statistics().headBytes();
      }
    }
    harness.store().checkpoint();
    MetricStoreStatistics statistics = harness.store().statistics();
    assertThat(statistics.series()).isLessThanOrEqualTo(12);
    assertThat(statistics.headBytes()).isLessThanOrEqualTo(settled);
    assertThat(statistics.limitedMetrics()).hasSizeLessThanOrEqualTo(1_001);
  }

  private static MetricsData attack(int i, String unique, NumberDataPoint point) {
    return switch (i % 3) {
      case 0 -> Points.deltas("a", "requests", List.of(point));
      case 1 -> Points.deltas(unique, "requests", List.of(point));
      default -> Points.deltas("a", unique, List.of(point));
    };
  }

  @Test
  void series_afterTwoHours_haveRoomAgain() {
    harness.send(TENANT, Points.deltas("a", "requests", deltas(now, 0, 8)));
    harness.pass(Duration.ofHours(2));
    harness.store().checkpoint();
    long later = harness.clock.unixNanos();
    harness.send(TENANT, Points.deltas("a", "requests", deltas(later, 20, 25)));
    assertThat(series()).hasSize(5 + 1 + 5);
  }
}
