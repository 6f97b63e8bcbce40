package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Message;
import io.heliograph.api.v1.ExportSignal;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.profiles.v1development.ExportProfilesServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.resource.v1.Resource;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The fingerprints of items, by the request that had them. They are far smaller than the items, and
 * do not depend on the order of attributes. Samples are only counted. Confined to one thread.
 */
final class ExtremeItems {

  /** A fingerprint is the sum of these numbers for each byte of an item. */
  private static final long[] WEIGHTS = new SplittableRandom(0).longs(256).toArray();

  /** A value of depth 32 has more nested messages than protobuf's default allows. */
  private static final int RECURSION_LIMIT = 200;

  private final Map<String, Multiset<Long>> byRequest = new HashMap<>();

  /** Adds a message of an export, which has the same encoding as a request. */
  void add(ExportSignal signal, ByteString otlp) throws IOException {
    CodedInputStream in = otlp.newCodedInput();
    var _ = in.setRecursionLimit(RECURSION_LIMIT);
    add(
        switch (signal) {
          case EXPORT_SIGNAL_TRACES -> ExportTraceServiceRequest.parseFrom(in);
          case EXPORT_SIGNAL_LOGS -> ExportLogsServiceRequest.parseFrom(in);
          case EXPORT_SIGNAL_METRICS -> ExportMetricsServiceRequest.parseFrom(in);
          default -> ExportProfilesServiceRequest.parseFrom(in);
        });
  }

  void add(Message request) {
    switch (request) {
      case ExportTraceServiceRequest spans -> {
        for (var group : spans.getResourceSpansList()) {
          group.getScopeSpansList().forEach(one -> add(group.getResource(), one.getSpansList()));
        }
      }
      case ExportLogsServiceRequest records -> {
        for (var group : records.getResourceLogsList()) {
          group
              .getScopeLogsList()
              .forEach(one -> add(group.getResource(), one.getLogRecordsList()));
        }
      }
      case ExportMetricsServiceRequest points -> {
        for (var group : points.getResourceMetricsList()) {
          group.getScopeMetricsList().stream()
              .flatMap(scope -> scope.getMetricsList().stream())
              // A rule's result has the labels of its series, and so the number of a request.
              .filter(metric -> !metric.getName().matches("copy|ALERTS.*|heliograph_alert_.*"))
              .forEach(metric -> add(group.getResource(), points(metric)));
        }
      }
      default -> {
        for (var group : ((ExportProfilesServiceRequest) request).getResourceProfilesList()) {
          group.getScopeProfilesList().stream()
              .flatMap(scope -> scope.getProfilesList().stream())
              .flatMap(profile -> profile.getSamplesList().stream())
              .flatMap(sample -> sample.getValuesList().stream())
              .forEach(value -> of(group.getResource()).add(0L, Math.toIntExact(value)));
        }
      }
    }
  }

  private void add(Resource resource, List<? extends Message> items) {
    Multiset<Long> fingerprints = of(resource);
    for (Message item : items) {
      long sum = 0;
      for (byte value : item.toByteArray()) {
        sum += WEIGHTS[value & 0xFF];
      }
      fingerprints.add(sum);
    }
  }

  private static List<? extends Message> points(Metric metric) {
    return switch (metric.getDataCase()) {
      case HISTOGRAM -> metric.getHistogram().getDataPointsList();
      case EXPONENTIAL_HISTOGRAM -> metric.getExponentialHistogram().getDataPointsList();
      default -> metric.getGauge().getDataPointsList();
    };
  }

  /** Span metrics belong to no request, and are omitted. */
  private Multiset<Long> of(Resource resource) {
    for (KeyValue attribute : resource.getAttributesList()) {
      if (attribute.getKey().equals(ExtremeRequest.NUMBER_KEY)) {
        return byRequest.computeIfAbsent(
            attribute.getValue().getStringValue(), _ -> HashMultiset.create());
      }
    }
    return HashMultiset.create();
  }

  /** Checks that these items have so many of the sent ones, and no others of their request. */
  void requireOf(ExtremeItems sent, long count, String description) {
    sent.byRequest.forEach((request, items) -> {
      Multiset<Long> stored = byRequest.getOrDefault(request, HashMultiset.create());
      assertThat(stored.size()).as("stored items of %s", description).isEqualTo(count);
      assertThat(Multisets.difference(stored, items).size())
          .as("changed or repeated items of %s", description)
          .isZero();
    });
  }
}
