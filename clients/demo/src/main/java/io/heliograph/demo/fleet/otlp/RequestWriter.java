package io.heliograph.demo.fleet.otlp;

import io.heliograph.demo.fleet.FleetSpan;
import io.heliograph.demo.fleet.Node;
import io.heliograph.demo.fleet.Pod;
import io.heliograph.demo.fleet.Service;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;

/** Writes the parts that the requests of all signals share. Confined to one thread. */
public final class RequestWriter {
  public final WireWriter wire = new WireWriter();

  /** Writes one resource with its items. */
  public void resource(Runnable attributes, Runnable items) {
    wire.begin(OtlpTag.Request.RESOURCE).begin(OtlpTag.ResourceItems.RESOURCE);
    attributes.run();
    wire.end().begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    wire.begin(OtlpTag.ScopeItems.SCOPE)
        .string(OtlpTag.Scope.NAME, "io.heliograph.demo.fleet")
        .end();
    items.run();
    wire.end().end();
  }

  public void describeCluster() {
    describe("k8s.cluster.name", "eu-1");
  }

  void describeNode(Node node) {
    describeCluster();
    describe("k8s.node.name", node.name());
    describe("cloud.availability_zone", node.zone());
  }

  void describePod(Pod pod) {
    describeNode(pod.node());
    describe("k8s.namespace.name", pod.kubernetesNamespace());
    describe("k8s.pod.name", pod.name());
  }

  public void describeService(Pod pod) {
    describePod(pod);
    describe("service.name", pod.service().name());
    describe("service.namespace", pod.service().namespace());
    describe("service.version", pod.version());
    describe("service.instance.id", pod.instanceId());
    describe("deployment.environment.name", pod.environment().label());
  }

  public void describe(String key, String value) {
    attribute(OtlpTag.Resource.ATTRIBUTES, key, value);
  }

  public void attribute(int tag, String key, String value) {
    beginValue(tag, key).string(OtlpTag.AnyValue.STRING_VALUE, value).end().end();
  }

  void attribute(int tag, String key, long value) {
    beginValue(tag, key).varint(OtlpTag.AnyValue.INT_VALUE, value).end().end();
  }

  private WireWriter beginValue(int tag, String key) {
    return wire.begin(tag).string(OtlpTag.KeyValue.KEY, key).begin(OtlpTag.KeyValue.VALUE);
  }

  void gauge(String name, String unit, long unixNanos, double value) {
    beginMetric(name, unit).begin(OtlpTag.Metric.GAUGE);
    beginPoint(unixNanos, value);
    wire.end().end().end();
  }

  public WireWriter beginMetric(String name, String unit) {
    return wire.begin(OtlpTag.ScopeItems.ITEMS)
        .string(OtlpTag.Metric.NAME, name)
        .string(OtlpTag.Metric.UNIT, unit);
  }

  public void beginPoint(long unixNanos, double value) {
    wire.begin(OtlpTag.MetricData.DATA_POINTS)
        .fixed64(OtlpTag.NumberPoint.TIME_UNIX_NANO, unixNanos)
        .float64(OtlpTag.NumberPoint.AS_DOUBLE, value);
  }

  /** Writes the attributes of an exception, for a span event or a log record. */
  public void exception(int tag, FleetSpan.Failure failure, Service service) {
    attribute(tag, "exception.type", failure.type());
    attribute(tag, "exception.message", failure.message());
    attribute(
        tag,
        "exception.stacktrace",
        "%s: %s\n\tat com.example.%s.Handler.handle(Handler.java:42)"
            .formatted(failure.type(), failure.message(), service.packageName()));
  }

  /** Writes a trace ID or a span ID in big-endian order. */
  public void id(int tag, long... words) {
    wire.begin(tag);
    for (long word : words) {
      wire.fixed64Value(Long.reverseBytes(word));
    }
    wire.end();
  }

  /** Returns the request, and starts the next. */
  public byte[] finish() {
    byte[] request = wire.toByteArray();
    wire.reset();
    return request;
  }
}
