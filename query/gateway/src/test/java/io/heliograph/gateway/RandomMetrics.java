package io.heliograph.gateway;

import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;

import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The metrics of one service, which {@link RandomPromql} queries. */
final class RandomMetrics {

  private static final int SERIES = 8;
  private static final int BUCKETS = 6;

  /** A series' counter value; it resets with a new process. */
  private static final class Counted {
    private long orders;
    private final long[] buckets = new long[BUCKETS];
    private double sum;
  }

  private final SplittableRandom random;
  private final String service;
  private final List<Counted> counted = new ArrayList<>();

  RandomMetrics(SplittableRandom random, String service) {
    this.random = random;
    this.service = service;
    for (int i = 0; i < SERIES; i++) {
      counted.add(new Counted());
    }
  }

  /** The next sample of most series, at a time in Unix nanoseconds. */
  MetricsData next(long time) {
    Sum.Builder orders =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE);
    Gauge.Builder depth = Gauge.newBuilder();
    Histogram.Builder wait =
        Histogram.newBuilder().setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE);
    ExponentialHistogram.Builder latency =
        ExponentialHistogram.newBuilder()
            .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (int i = 0; i < SERIES; i++) {
      if (random.nextInt(100) < 4) {
        continue;
      }
      if (random.nextInt(100) == 0) {
        counted.set(i, new Counted());
      }
      Counted series = counted.get(i);
      List<KeyValue> attributes = attributes(i);
      series.orders += random.nextInt(40);
      orders.addDataPoints(number(time, attributes).setAsInt(series.orders));
      depth.addDataPoints(
          number(time, attributes).setAsDouble(Math.round(random.nextGaussian() * 1e3) / 100.0));
      for (int bucket = 0; bucket < BUCKETS; bucket++) {
        long more = random.nextInt(5);
        series.buckets[bucket] += more;
        series.sum += more * (bucket + 0.5) / 10;
      }
      wait.addDataPoints(explicit(time, attributes, series));
      latency.addDataPoints(exponential(time, attributes, series));
    }
    return MetricsData.newBuilder()
        .addResourceMetrics(
            Telemetry.metrics(
                service,
                Metric.newBuilder().setName("orders").setSum(orders).build(),
                Metric.newBuilder().setName("depth").setGauge(depth).build(),
                Metric.newBuilder().setName("wait").setUnit("s").setHistogram(wait).build(),
                Metric.newBuilder()
                    .setName("latency")
                    .setUnit("s")
                    .setExponentialHistogram(latency)
                    .build()))
        .build();
  }

  private static List<KeyValue> attributes(int series) {
    List<KeyValue> attributes = new ArrayList<>();
    attributes.add(Telemetry.text("core", String.valueOf(series % 4)));
    if (series < 6) {
      attributes.add(Telemetry.text("venue", series % 2 == 0 ? "xetra" : "lse"));
    }
    if (series >= 4) {
      attributes.add(Telemetry.text("side", String.valueOf(series)));
    }
    return attributes;
  }

  private static NumberDataPoint.Builder number(long time, List<KeyValue> attributes) {
    return NumberDataPoint.newBuilder().setTimeUnixNano(time).addAllAttributes(attributes);
  }

  private static HistogramDataPoint explicit(long time, List<KeyValue> attributes, Counted series) {
    HistogramDataPoint.Builder point =
        HistogramDataPoint.newBuilder()
            .setTimeUnixNano(time)
            .addAllAttributes(attributes)
            .setSum(series.sum);
    long count = 0;
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      if (bucket < BUCKETS - 1) {
        point.addExplicitBounds((bucket + 1) / 10.0);
      }
      point.addBucketCounts(series.buckets[bucket]);
      count += series.buckets[bucket];
    }
    return point.setCount(count).build();
  }

  private static ExponentialHistogramDataPoint exponential(
      long time, List<KeyValue> attributes, Counted series) {
    ExponentialHistogramDataPoint.Builder point =
        ExponentialHistogramDataPoint.newBuilder()
            .setTimeUnixNano(time)
            .addAllAttributes(attributes)
            .setScale(2)
            .setSum(series.sum);
    point.getPositiveBuilder().setOffset(-10);
    long count = 0;
    for (long bucket : series.buckets) {
      point.getPositiveBuilder().addBucketCounts(bucket);
      count += bucket;
    }
    return point.setCount(count).build();
  }
}
