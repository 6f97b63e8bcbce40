package io.heliograph.server.warmup;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.OtlpTag.HistogramPoint;
import io.heliograph.wire.OtlpTag.Metric;
import io.heliograph.wire.OtlpTag.MetricData;
import io.heliograph.wire.OtlpTag.NumberPoint;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.PrometheusMetadata;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;

/**
 * Generates series as Prometheus remote write and the OpenTelemetry SDKs send them, with values for
 * each encoding of a block. Confined to one thread.
 */
final class SyntheticMetrics {

  private static final long INTERVAL_NANOS = Duration.ofSeconds(15).toNanos();
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int TARGETS = 16;
  private static final int PODS = 12;
  private static final int DELTA = 1;
  private static final int CUMULATIVE = 2;
  private static final List<String> BOUNDS = List.of("0.01", "0.1", "0.5", "1", "5", "+Inf");

  private final SplittableRandom random = new SplittableRandom(1);
  private final long startUnixNanos;

  /** The running totals, in the order in which each request uses them. */
  private final long[] totals = new long[1_000];

  private int nextTotal;
  private ExportRequest request = new ExportRequest();
  private TimeSlice time;

  SyntheticMetrics(TimeSlice all) {
    startUnixNanos = all.startUnixNanos();
    time = all;
  }

  /** An export request with the points of all series in a slice, which follows the previous one. */
  byte[] request(TimeSlice slice) {
    request = new ExportRequest();
    time = slice;
    nextTotal = 0;
    for (int target = 0; target < TARGETS; target++) {
      request.target(target, this::scraped);
    }
    for (int pod = 0; pod < PODS; pod++) {
      request.pod(pod, this::exported);
    }
    return request.out.toByteArray();
  }

  private void scraped(int target) {
    for (int i = 0; i < 8; i++) {
      String shard = "s" + i;
      scraped(target, "jobs_total", counter(1L << (4 * i), 1), "shard", shard, "state", "done");
      scraped(target, "work_seconds_total", counter(4L << i, 100), "shard", shard, "state", "busy");
    }
    scraped(target, "jobs_total", counter(1, 1), "shard", "s0", "state", "failed");
    scraped(target, "queue_length", () -> random.nextInt(1 + 20 * target));
    scraped(target, "queue_capacity", () -> 1024);
    scraped(target, "load_ratio", random::nextDouble);
    scraped(target, "pool_state", () -> random.nextInt(3) * Math.PI);
    DoubleSupplier freed = counter(1_000, 1);
    scraped(target, "heap_bytes", () -> 4096 * (freed.getAsDouble() + random.nextInt(4_000)));
    DoubleSupplier allocated = counter(2_001, 1);
    DoubleSupplier released = counter(2_001, 1);
    scraped(
        target, "free_bytes", () -> 512 * (1e7 + released.getAsDouble() - allocated.getAsDouble()));
    for (int i = 0; i < BOUNDS.size(); i++) {
      scraped(target, "wait_seconds_bucket", counter(3L << i, 1), "le", BOUNDS.get(i));
    }
    DoubleSupplier waited = counter(1L << 30, 1);
    scraped(target, "wait_seconds_sum", () -> waited.getAsDouble() / 3e7);
  }

  private void scraped(int target, String name, DoubleSupplier values, String... labels) {
    WireWriter out = request.out.begin(OtlpTag.ScopeItems.ITEMS).string(Metric.NAME, name);
    request.attribute(Metric.METADATA, PrometheusMetadata.SERIES, PrometheusMetadata.SAMPLES);
    request.attribute(Metric.METADATA, PrometheusMetadata.TYPE, "unknown");
    out.begin(Metric.GAUGE);
    forEachTime(
        target,
        unixNanos -> {
          out.begin(MetricData.DATA_POINTS)
              .fixed64(NumberPoint.TIME_UNIX_NANO, unixNanos)
              .float64(NumberPoint.AS_DOUBLE, values.getAsDouble());
          request.attribute(NumberPoint.ATTRIBUTES, "region", "r" + target % 3);
          for (int i = 0; i < labels.length; i += 2) {
            request.attribute(NumberPoint.ATTRIBUTES, labels[i], labels[i + 1]);
          }
          out.end();
        });
    out.end().end();
  }

  private void exported(int pod) {
    for (int route = 0; route < 3; route++) {
      sum(pod, "shop.requests", CUMULATIVE, "/items/" + route);
      histogram(pod, "/items/" + route);
    }
    sum(pod, "shop.retries", DELTA, "/items/0");
  }

  private void sum(int pod, String name, int temporality, String route) {
    DoubleSupplier total = counter(50, 1);
    WireWriter out = beginMetric(name, "{call}", Metric.SUM, temporality);
    out.bool(MetricData.IS_MONOTONIC, true);
    boolean isDelta = temporality == DELTA;
    forEachTime(
        pod,
        unixNanos -> {
          long start = isDelta ? unixNanos - INTERVAL_NANOS : startUnixNanos;
          out.begin(MetricData.DATA_POINTS)
              .fixed64(NumberPoint.START_TIME_UNIX_NANO, start)
              .fixed64(NumberPoint.TIME_UNIX_NANO, unixNanos)
              .fixed64(
                  NumberPoint.AS_INT, isDelta ? random.nextInt(9) : (long) total.getAsDouble());
          request.attribute(NumberPoint.ATTRIBUTES, "http.route", route);
          out.end();
        });
    out.end().end();
  }

  private void histogram(int pod, String route) {
    List<DoubleSupplier> buckets = BOUNDS.stream().map(_ -> counter(20, 1)).toList();
    WireWriter out = beginMetric("shop.latency", "s", Metric.HISTOGRAM, CUMULATIVE);
    forEachTime(
        pod,
        unixNanos -> {
          out.begin(MetricData.DATA_POINTS)
              .fixed64(HistogramPoint.START_TIME_UNIX_NANO, startUnixNanos)
              .fixed64(HistogramPoint.TIME_UNIX_NANO, unixNanos);
          long count = 0;
          for (int i = 0; i < buckets.size(); i++) {
            long inBucket = (long) buckets.get(i).getAsDouble();
            out.fixed64(HistogramPoint.BUCKET_COUNTS, inBucket);
            if (i < buckets.size() - 1) {
              out.float64(HistogramPoint.EXPLICIT_BOUNDS, Double.parseDouble(BOUNDS.get(i)));
            }
            count += inBucket;
          }
          out.fixed64(HistogramPoint.COUNT, count).float64(HistogramPoint.SUM, count / 7.0);
          request.attribute(HistogramPoint.ATTRIBUTES, "http.route", route);
          out.end();
        });
    out.end().end();
  }

  private WireWriter beginMetric(String name, String unit, int dataTag, int temporality) {
    return request
        .out
        .begin(OtlpTag.ScopeItems.ITEMS)
        .string(Metric.NAME, name)
        .string(Metric.UNIT, unit)
        .begin(dataTag)
        .varint(MetricData.AGGREGATION_TEMPORALITY, temporality);
  }

  /** Some senders are punctual, and the others have jitter and miss an interval now and then. */
  private void forEachTime(int sender, LongConsumer action) {
    for (long at = time.startUnixNanos(); at < time.endUnixNanos(); at += INTERVAL_NANOS) {
      long noise = new SplittableRandom(at + sender).nextInt(100);
      if (sender % 4 < 3) {
        action.accept(at);
      } else if (noise > 0) {
        action.accept(at + noise * NANOS_PER_MILLI);
      }
    }
  }

  /** A counter that grows by less than {@code stepMax / unitsPerOne}, and is rarely reset. */
  private DoubleSupplier counter(long stepMax, double unitsPerOne) {
    int index = nextTotal++;
    return () -> {
      totals[index] = random.nextInt(20_000) == 0 ? 0 : totals[index] + random.nextLong(stepMax);
      return totals[index] / unitsPerOne;
    };
  }
}
