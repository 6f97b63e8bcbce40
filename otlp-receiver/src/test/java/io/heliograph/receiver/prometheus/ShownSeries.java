package io.heliograph.receiver.prometheus;

import io.heliograph.testkit.prometheus.HistogramSample;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.PrometheusSeries.Exemplar;
import io.heliograph.testkit.prometheus.PrometheusSeries.Sample;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint.Buckets;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A reference model of how metrics from Prometheus appear in queries. A shown item is a sample, a
 * histogram or an exemplar, with the labels of its series and its metric's metadata.
 */
final class ShownSeries {

  private static final long STALE_MARKER_BITS = 0x7ff0000000000002L;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final List<String> TYPES =
      List.of(
          "unknown",
          "counter",
          "gauge",
          "histogram",
          "gaugehistogram",
          "summary",
          "info",
          "stateset");

  record Item(
      SortedMap<String, String> labels, PrometheusSeries.Metadata metadata, Record content) {}

  private ShownSeries() {}

  /** The items that were sent. */
  static List<Item> of(List<PrometheusSeries> series) {
    List<Item> items = new ArrayList<>();
    for (PrometheusSeries one : series) {
      one.samples().forEach(item -> items.add(new Item(one.labels(), one.metadata(), item)));
      one.histograms()
          .forEach(item -> items.add(new Item(one.labels(), one.metadata(), inIntegers(item))));
      one.exemplars().forEach(item -> items.add(new Item(one.labels(), one.metadata(), item)));
    }
    return items;
  }

  private static HistogramSample inIntegers(HistogramSample sample) {
    return new HistogramSample(
        sample.unixMillis(),
        sample.startUnixMillis(),
        false,
        sample.schema(),
        sample.count(),
        sample.sum(),
        sample.zeroThreshold(),
        sample.zeroCount(),
        sample.negative(),
        sample.positive(),
        sample.bounds());
  }

  /** The items that are in an OTLP request. */
  static List<Item> of(ExportMetricsServiceRequest request) {
    List<Item> items = new ArrayList<>();
    for (ResourceMetrics resource : request.getResourceMetricsList()) {
      for (ScopeMetrics scope : resource.getScopeMetricsList()) {
        for (Metric metric : scope.getMetricsList()) {
          add(resource.getResource(), metric, items);
        }
      }
    }
    return items;
  }

  private static void add(Resource resource, Metric metric, List<Item> items) {
    List<NumberDataPoint> numbers = new ArrayList<>(metric.getGauge().getDataPointsList());
    numbers.addAll(metric.getSum().getDataPointsList());
    for (NumberDataPoint point : numbers) {
      items.add(item(resource, metric, point.getAttributesList(), content(point)));
    }
    for (HistogramDataPoint point : metric.getHistogram().getDataPointsList()) {
      items.add(item(resource, metric, point.getAttributesList(), content(point)));
    }
    for (ExponentialHistogramDataPoint point :
        metric.getExponentialHistogram().getDataPointsList()) {
      items.add(item(resource, metric, point.getAttributesList(), content(point)));
    }
  }

  private static Item item(
      Resource resource, Metric metric, List<KeyValue> attributes, Record content) {
    SortedMap<String, String> labels = texts(attributes);
    labels.put("__name__", metric.getName());
    Map<String, String> service = texts(resource.getAttributesList());
    String name = service.getOrDefault("service.name", "");
    String namespace = service.getOrDefault("service.namespace", "");
    labels.put("job", namespace.isEmpty() ? name : namespace + "/" + name);
    labels.put("instance", service.getOrDefault("service.instance.id", ""));
    labels.values().removeIf(String::isEmpty);
    String type = texts(metric.getMetadataList()).get("prometheus.type");
    return new Item(
        labels,
        new PrometheusSeries.Metadata(
            TYPES.indexOf(type), metric.getDescription(), metric.getUnit()),
        content);
  }

  private static SortedMap<String, String> texts(List<KeyValue> attributes) {
    SortedMap<String, String> texts = new TreeMap<>();
    attributes.forEach(one -> texts.put(one.getKey(), one.getValue().getStringValue()));
    return texts;
  }

  private static Record content(NumberDataPoint point) {
    if (point.getExemplarsCount() > 0) {
      return exemplar(point.getExemplars(0));
    }
    boolean isStale = point.getFlags() == 1;
    return new Sample(
        point.getTimeUnixNano() / NANOS_PER_MILLI,
        point.getStartTimeUnixNano() / NANOS_PER_MILLI,
        isStale ? STALE_MARKER_BITS : Double.doubleToRawLongBits(point.getAsDouble()));
  }

  private static Exemplar exemplar(io.opentelemetry.proto.metrics.v1.Exemplar exemplar) {
    SortedMap<String, String> labels = texts(exemplar.getFilteredAttributesList());
    if (!exemplar.getTraceId().isEmpty()) {
      labels.put("trace_id", HexFormat.of().formatHex(exemplar.getTraceId().toByteArray()));
    }
    return new Exemplar(
        labels, exemplar.getTimeUnixNano() / NANOS_PER_MILLI, exemplar.getAsDouble());
  }

  private static HistogramSample content(HistogramDataPoint point) {
    SortedMap<Integer, Double> counts = new TreeMap<>();
    for (int i = 0; i < point.getBucketCountsCount(); i++) {
      counts.put(i, (double) point.getBucketCounts(i));
    }
    counts.values().removeIf(count -> count == 0);
    return new HistogramSample(
        point.getTimeUnixNano() / NANOS_PER_MILLI,
        point.getStartTimeUnixNano() / NANOS_PER_MILLI,
        false,
        -53,
        point.getCount(),
        point.getSum(),
        0,
        0,
        new TreeMap<>(),
        counts,
        point.getExplicitBoundsList());
  }

  private static HistogramSample content(ExponentialHistogramDataPoint point) {
    return new HistogramSample(
        point.getTimeUnixNano() / NANOS_PER_MILLI,
        point.getStartTimeUnixNano() / NANOS_PER_MILLI,
        false,
        point.getScale(),
        point.getCount(),
        point.getSum(),
        point.getZeroThreshold(),
        point.getZeroCount(),
        counts(point.getNegative()),
        counts(point.getPositive()),
        List.of());
  }

  private static SortedMap<Integer, Double> counts(Buckets buckets) {
    SortedMap<Integer, Double> counts = new TreeMap<>();
    for (int i = 0; i < buckets.getBucketCountsCount(); i++) {
      counts.put(buckets.getOffset() + i + 1, (double) buckets.getBucketCounts(i));
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }
}
