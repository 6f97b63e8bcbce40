package io.heliograph.metricstore.span;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.base.location.Location;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.SpanMetricsScope;
import io.heliograph.wire.trace.EnvironmentKeys;
import io.heliograph.wire.trace.SpanEntry;
import java.util.function.Consumer;

/**
 * Writes the metrics and attributes of a closed step. Attributes are written in the order of their
 * keys, which is the canonical one. Confined to one thread.
 */
final class PointWriter {

  private static final int DELTA = 1;

  private static final String[] KINDS = {
    "SPAN_KIND_UNSPECIFIED",
    "SPAN_KIND_INTERNAL",
    "SPAN_KIND_SERVER",
    "SPAN_KIND_CLIENT",
    "SPAN_KIND_PRODUCER",
    "SPAN_KIND_CONSUMER"
  };

  private static final String[] STATUSES = {
    "STATUS_CODE_UNSET", "STATUS_CODE_OK", "STATUS_CODE_ERROR"
  };

  /** A step with many long names has 100 MB of points, so they are passed on in parts. */
  private static final int PART_BYTES = 1 << 20;

  private final WireWriter out;
  private final Consumer<WireWriter> parts;

  /** Writes the start of the current metric. */
  private Runnable metricStart = () -> {};

  private final OpenStep step;
  private final Timing timing;
  private final Slice text = new Slice();
  private final Slice part = new Slice();

  PointWriter(WireWriter out, OpenStep step, Timing timing, Consumer<WireWriter> parts) {
    this.timing = timing;
    this.out = out;
    this.step = step;
    this.parts = parts;
    beginRequest();
  }

  private void beginRequest() {
    out.reset();
    out.begin(OtlpTag.Request.RESOURCE).begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
    out.begin(OtlpTag.ScopeItems.SCOPE).string(OtlpTag.Scope.NAME, SpanMetricsScope.NAME);
    if (timing == Timing.DELAYED) {
      out.string(OtlpTag.Scope.VERSION, SpanShares.DETECTION_VERSION);
    }
    out.end();
  }

  /** Passes on the points so far. No metric may be open. */
  void endRequest() {
    parts.accept(out.end().end());
  }

  void sum(String name, String description, boolean isMonotonic, Runnable points) {
    metric(
        points,
        () ->
            begin(name, description, "", OtlpTag.Metric.SUM)
                .boolUnlessDefault(OtlpTag.MetricData.IS_MONOTONIC, isMonotonic));
  }

  void histogram(String name, String description, String unit, Runnable points) {
    metric(points, () -> begin(name, description, unit, OtlpTag.Metric.HISTOGRAM));
  }

  void exponentialHistogram(String name, String description, Runnable points) {
    metric(points, () -> begin(name, description, "", OtlpTag.Metric.EXPONENTIAL_HISTOGRAM));
  }

  private void metric(Runnable points, Runnable start) {
    metricStart = start;
    start.run();
    points.run();
    out.end().end();
  }

  @CanIgnoreReturnValue
  private WireWriter begin(String name, String description, String unit, int dataTag) {
    out.begin(OtlpTag.ScopeItems.ITEMS)
        .string(OtlpTag.Metric.NAME, name)
        .string(OtlpTag.Metric.DESCRIPTION, description)
        .stringUnlessDefault(OtlpTag.Metric.UNIT, unit);
    return out.begin(dataTag).varint(OtlpTag.MetricData.AGGREGATION_TEMPORALITY, DELTA);
  }

  /** Begins a point of any type: they all have their times in the same fields. */
  WireWriter beginPoint() {
    if (out.size() >= PART_BYTES) {
      out.end().end();
      endRequest();
      beginRequest();
      metricStart.run();
    }
    return out.begin(OtlpTag.MetricData.DATA_POINTS)
        .fixed64(OtlpTag.NumberPoint.START_TIME_UNIX_NANO, step.startUnixNanos())
        .fixed64(
            OtlpTag.NumberPoint.TIME_UNIX_NANO,
            step.endUnixNanos() + (timing == Timing.LATE ? SpanShares.LATE_NANOS : 0));
  }

  void operationAttributes(int tag, int operation) {
    KeyedSums<OperationSums> operations = step.operations();
    environmentAndOverflow(tag, operations, operation);
    if (operations.hasLabels(operation)) {
      service(tag, "service", operations.first(operation, text));
      int number = operations.number(operation);
      attribute(tag, "span_kind", KINDS[OperationRole.kindOf(number)]);
      attribute(tag, "span_name", operations.second(operation, text));
      String role = OperationRole.ofNumber(number).label();
      if (!role.isEmpty()) {
        attribute(tag, SpanEntry.ROLE_LABEL, role);
      }
    }
  }

  /** Must be written after the other attributes. */
  void statusAttribute(int tag, int status) {
    attribute(tag, "status_code", STATUSES[status]);
  }

  void callAttributes(int tag, int call) {
    KeyedSums<CallSums> calls = step.calls();
    if (!calls.hasLabels(call)) {
      overflow(tag);
      return;
    }
    service(tag, "client", calls.first(call, text));
    String connection = Connection.of(calls.number(call)).label();
    if (!connection.isEmpty()) {
      attribute(tag, "connection_type", connection);
    }
    environmentAndOverflow(tag, calls, call);
    service(tag, "server", calls.second(call, text));
  }

  /**
   * Writes a service with one more label.
   *
   * @param key must sort after {@code service}
   */
  void serviceAttributes(int tag, KeyedSums<?> sums, int entry, String key) {
    environmentAndOverflow(tag, sums, entry);
    if (sums.hasLabels(entry)) {
      service(tag, "service", sums.first(entry, text));
      attribute(tag, key, sums.second(entry, text));
    }
  }

  void instanceAttributes(int tag, int entry) {
    KeyedSums<?> instances = step.instances();
    if (instances.isOverflow(entry)) {
      serviceAttributes(tag, instances, entry, OpenStep.INSTANCE);
      return;
    }
    Slice name = instances.second(entry, new Slice());
    locations(tag, name, Location.Kind.ZONE, Location.Kind.REGION);
    environmentAndOverflow(tag, instances, entry);
    locations(tag, name, Location.Kind.HOST, Location.Kind.CLUSTER, Location.Kind.NODE);
    service(tag, "service", instances.first(entry, text));
    attribute(tag, OpenStep.INSTANCE, InstanceName.instance(name, part));
    locations(tag, name, Location.Kind.VERSION);
  }

  private void locations(int tag, Slice instanceName, Location.Kind... kinds) {
    for (Location.Kind kind : kinds) {
      if (!InstanceName.location(instanceName, kind, part).isEmpty()) {
        attribute(tag, kind.label(), part);
      }
    }
  }

  private void environmentAndOverflow(int tag, KeyedSums<?> sums, int entry) {
    if (sums.hasLabels(entry) && !sums.environment(entry, text).isEmpty()) {
      attribute(tag, EnvironmentKeys.NAME, text);
    }
    if (sums.isOverflow(entry)) {
      overflow(tag);
    }
  }

  /** Writes a service's name, and its namespace if it has one. */
  private void service(int tag, String key, Slice joined) {
    int namespace = joined.offset() + StepKey.plain(joined).length() + 1;
    attribute(
        tag, key, part.wrap(joined.array(), joined.offset(), namespace - 1 - joined.offset()));
    if (namespace < joined.end()) {
      attribute(
          tag,
          SpanMetricsScope.namespaceKey(key),
          part.wrap(joined.array(), namespace, joined.end() - namespace));
    }
  }

  private void attribute(int tag, String key, Slice value) {
    out.begin(tag).string(OtlpTag.KeyValue.KEY, key);
    out.begin(OtlpTag.KeyValue.VALUE).bytes(OtlpTag.AnyValue.STRING_VALUE, value).end();
    out.end();
  }

  void attribute(int tag, String key, String value) {
    out.begin(tag).string(OtlpTag.KeyValue.KEY, key);
    out.begin(OtlpTag.KeyValue.VALUE).string(OtlpTag.AnyValue.STRING_VALUE, value).end();
    out.end();
  }

  /** Writes the overflow attribute, as the OpenTelemetry SDKs do. */
  private void overflow(int tag) {
    out.begin(tag).string(OtlpTag.KeyValue.KEY, "otel.metric.overflow");
    out.begin(OtlpTag.KeyValue.VALUE).bool(OtlpTag.AnyValue.BOOL_VALUE, true).end();
    out.end();
  }
}
