package io.heliograph.bench.data;

import io.heliograph.demo.simulation.RandomValues;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.io.IOException;
import java.util.List;

/**
 * Generates data points for a fixed set of series: a third are gauges, half are counters and the
 * rest are explicit-bucket histograms. Temporality is cumulative. Confined to one thread.
 */
final class MetricRequestGenerator {

  private static final int SERIES_PER_METRIC = 10;
  private static final List<Double> BOUNDS = List.of(0.005, 0.01, 0.05, 0.1, 0.5, 1.0, 5.0);

  private final RandomValues random;
  private final List<Pod> fleet;
  private final RequestSink sink;
  private final int metricsPerPod;
  private final int metricsPerRequest;
  private final long startUnixNanos;
  private final long[] counters;

  /**
   * @param size the approximate number of series in the fleet, and of points per request
   * @param startUnixNanos the start time of the cumulative series
   */
  MetricRequestGenerator(
      RandomValues random,
      List<Pod> fleet,
      DataSetSize size,
      long startUnixNanos,
      RequestSink sink) {
    this.random = random;
    this.fleet = fleet;
    this.sink = sink;
    this.metricsPerPod = Math.max(1, size.series() / fleet.size() / SERIES_PER_METRIC);
    this.metricsPerRequest =
        Math.max(1, size.requestItems().orElse(size.series()) / SERIES_PER_METRIC);
    this.startUnixNanos = startUnixNanos;
    this.counters = new long[fleet.size() * metricsPerPod * SERIES_PER_METRIC];
  }

  /** Sends one data point per series. Each request contains the points of one pod. */
  void collect(long timeUnixNanos) throws IOException {
    for (int pod = 0; pod < fleet.size(); pod++) {
      for (int first = 0; first < metricsPerPod; first += metricsPerRequest) {
        sink.accept(request(pod, first, timeUnixNanos));
      }
    }
  }

  private ExportMetricsServiceRequest request(int pod, int firstMetric, long timeUnixNanos) {
    ScopeMetrics.Builder scope = ScopeMetrics.newBuilder().setScope(fleet.get(pod).scope());
    int end = Math.min(metricsPerPod, firstMetric + metricsPerRequest);
    for (int metric = firstMetric; metric < end; metric++) {
      scope.addMetrics(metric(pod, metric, timeUnixNanos));
    }
    return ExportMetricsServiceRequest.newBuilder()
        .addResourceMetrics(
            ResourceMetrics.newBuilder()
                .setResource(fleet.get(pod).resource())
                .addScopeMetrics(scope))
        .build();
  }

  private Metric metric(int pod, int number, long timeUnixNanos) {
    Metric.Builder metric = Metric.newBuilder().setDescription("Of the trading system.");
    return switch (number % 6) {
      case 0, 1 -> gauge(metric, number, timeUnixNanos);
      case 2, 3, 4 -> counter(metric, pod, number, timeUnixNanos);
      default -> histogram(metric, pod, number, timeUnixNanos);
    };
  }

  private Metric gauge(Metric.Builder metric, int number, long timeUnixNanos) {
    Gauge.Builder gauge = Gauge.newBuilder();
    for (int series = 0; series < SERIES_PER_METRIC; series++) {
      gauge.addDataPoints(
          number(timeUnixNanos, series)
              .setAsDouble(Math.round(1_000 * (series + random.fraction())) / 1_000.0));
    }
    return metric.setName("trading.level." + number).setUnit("1").setGauge(gauge).build();
  }

  private Metric counter(Metric.Builder metric, int pod, int number, long timeUnixNanos) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (int series = 0; series < SERIES_PER_METRIC; series++) {
      sum.addDataPoints(number(timeUnixNanos, series).setAsInt(increase(pod, number, series, 100)));
    }
    return metric.setName("trading.events." + number).setUnit("{event}").setSum(sum).build();
  }

  private NumberDataPoint.Builder number(long timeUnixNanos, int series) {
    return NumberDataPoint.newBuilder()
        .setStartTimeUnixNano(startUnixNanos)
        .setTimeUnixNano(timeUnixNanos)
        .addAttributes(route(series));
  }

  private Metric histogram(Metric.Builder metric, int pod, int number, long timeUnixNanos) {
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (int series = 0; series < SERIES_PER_METRIC; series++) {
      long count = increase(pod, number, series, 40);
      HistogramDataPoint.Builder point =
          HistogramDataPoint.newBuilder()
              .setStartTimeUnixNano(startUnixNanos)
              .setTimeUnixNano(timeUnixNanos)
              .addAttributes(route(series))
              .setCount(count)
              .setSum(count * 0.02)
              .addAllExplicitBounds(BOUNDS);
      for (int bucket = 0; bucket < BOUNDS.size(); bucket++) {
        point.addBucketCounts(count / 8);
      }
      histogram.addDataPoints(point.addBucketCounts(count - BOUNDS.size() * (count / 8)));
    }
    return metric
        .setName("trading.duration." + number)
        .setUnit("s")
        .setHistogram(histogram)
        .build();
  }

  private long increase(int pod, int metric, int series, int max) {
    int counter = (pod * metricsPerPod + metric) * SERIES_PER_METRIC + series;
    counters[counter] += random.below(max);
    return counters[counter];
  }

  private static KeyValue route(int series) {
    return Attributes.of("http.route", "/orders/" + series);
  }
}
