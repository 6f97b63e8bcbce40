package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.wire.OtlpTag;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests reads of only some points, or only some of their fields. */
class PartialReadTest {

  private static final String TENANT = "tenant";
  private static final byte[] TRACE = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16};

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));
  private final long now = harness.clock.unixNanos();

  @Test
  void exemplars_areThoseOfTheRangesPoints() throws Exception {
    harness.send(
        TENANT,
        Points.gauge(
            "a",
            "m",
            Points.withExemplar(Points.point(now, 0), TRACE),
            Points.withExemplar(Points.point(now + 1, 1), TRACE),
            Points.point(now + 2, 2),
            Points.withExemplar(Points.point(now + 3, 3), TRACE)));
    writeBlock();

    MetricsData data = read(now + 1, now + 3);

    assertThat(data.getResourceMetrics(0).getScopeMetrics(0).getMetrics(0).getGauge())
        .satisfies(gauge ->
            assertThat(gauge.getDataPointsList())
                .extracting(point -> point.getAsDouble() + ": " + point.getExemplarsCount())
                .containsExactly("1.0: 1", "2.0: 0"));
  }

  @Test
  void totals_haveCountAndSum_withoutBuckets() {
    HistogramDataPoint point =
        HistogramDataPoint.newBuilder()
            .setTimeUnixNano(now)
            .setCount(7)
            .setSum(3.5)
            .addAllBucketCounts(List.of(3L, 4L))
            .addExplicitBounds(0.5)
            .build();
    harness.send(TENANT, Points.data("a", histogram(point)));
    writeBlock();

    try (SeriesScan scan =
            harness
                .store()
                .scanSeries(TenantScope.all(TENANT), now, now + 1, StoreHarness.budget());
        SeriesScan.Reader whole = scan.reader();
        SeriesScan.Reader totals = scan.totalsReader()) {
      SelectedSeries series = scan.select(Filter.ALL).getFirst();
      whole.read(series, points -> assertThat(points.bucketCounts(0)).containsExactly(3, 4));
      List<SeriesPoints> found = new ArrayList<>();
      totals.read(series, found::add);
      assertThat(found).hasSize(1);
      assertThat(found.getFirst().count(0)).isEqualTo(7);
      assertThat(found.getFirst().sum(0)).isEqualTo(3.5);
      assertThat(found.getFirst().bucketCounts(0)).isEmpty();
    }
  }

  @Test
  void neighbours_shareTheirResource_inWhatIsWritten() throws Exception {
    for (String service : List.of("a", "b")) {
      harness.send(TENANT, Points.gauge(service, "first", Points.point(now, 1)));
      harness.send(TENANT, Points.gauge(service, "second", Points.point(now, 2)));
    }

    MetricsData data = read(now, now + 1);

    List<String> found = new ArrayList<>();
    for (ResourceMetrics resource : data.getResourceMetricsList()) {
      assertThat(resource.getScopeMetricsCount()).isEqualTo(1);
      String service = resource.getResource().getAttributes(0).getValue().getStringValue();
      resource
          .getScopeMetrics(0)
          .getMetricsList()
          .forEach(metric -> found.add(service + " " + metric.getName()));
    }
    assertThat(found).containsExactly("a first", "a second", "b first", "b second");
    assertThat(data.getResourceMetricsCount()).isEqualTo(2);
  }

  private static Metric histogram(HistogramDataPoint point) {
    return Metric.newBuilder()
        .setName("m")
        .setHistogram(
            Histogram.newBuilder()
                .setAggregationTemporality(
                    AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
                .addDataPoints(point))
        .build();
  }

  private void writeBlock() {
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
  }

  /** All series, those of a service together. */
  private MetricsData read(long startUnixNanos, long endUnixNanos) throws Exception {
    record Read(Series series, SeriesPoints points) {}
    List<Read> read = new ArrayList<>();
    harness
        .store()
        .readSeries(
            TenantScope.all(TENANT),
            new SeriesQuery(Filter.ALL, startUnixNanos, endUnixNanos, 10, true),
            StoreHarness.budget(),
            (series, points) -> read.add(new Read(series, points)));
    read.sort(
        Comparator.comparing(one -> one.series().resource().array(), Arrays::compareUnsigned));
    OtlpSeriesWriter writer = new OtlpSeriesWriter(OtlpTag.Request.RESOURCE);
    read.forEach(one -> writer.add(one.series(), one.points()));
    return MetricsData.parseFrom(writer.toByteArray());
  }
}
