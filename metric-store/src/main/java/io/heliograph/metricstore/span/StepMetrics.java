package io.heliograph.metricstore.span;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Writes a closed step as an OTLP metrics request: one delta point per series, at the end of the
 * step. In PromQL, the names and labels are those that Grafana expects from Tempo. Confined to one
 * thread.
 */
final class StepMetrics {

  private final WireWriter out = new WireWriter(1 << 16);
  private OpenStep step = new OpenStep(0);
  private PointWriter points = new PointWriter(out, step, Timing.ON_TIME, _ -> {});

  /** Passes on the points as requests, each of which is valid only during the call. */
  void write(OpenStep closed, Timing timing, Consumer<WireWriter> requests) {
    step = closed;

    points = new PointWriter(out, step, timing, requests);
    points.sum("traces_spanmetrics_calls", "Spans by operation and status", true, this::calls);

    points.sum(
        "traces_spanmetrics_log_duration",
        "Sum of the natural logarithms of durations in milliseconds",
        false,
        this::logDuration);
    points.sum(
        "traces_spanmetrics_versions", "Spans by version of the service", true, this::versions);
    points.sum("traces_service_graph_request", "Calls between services", true, this::requests);
    if (timing != Timing.DELAYED) {
      writeUnscored();
    }
    new FeatureMetrics(out, step, points).write();
    points.endRequest();
    if (timing != Timing.LATE && sampledOperations().findAny().isPresent()) {
      // Both timings write to the same scope, and one series cannot have two points in a step.
      points = new PointWriter(out, step, Timing.DELAYED, requests);
      String prefix =
          timing == Timing.DELAYED ? "traces_spanmetrics_delayed_" : "traces_spanmetrics_";
      points.sum(
          prefix + "omitted",
          "Spans that sampling has omitted",
          true,
          () -> sampling(SamplingSums::omitted));
      points.sum(
          prefix + "omission_chances",
          "Sum of the probabilities that sampling omits a span",
          true,
          () -> sampling(SamplingSums::omissionChances));
      points.endRequest();
    }
  }

  private IntStream sampledOperations() {
    KeyedSums<OperationSums> operations = step.operations();
    return IntStream.range(0, operations.size())
        .filter(operation -> operations.at(operation).sampling(SamplingSums::omitted) > 0);
  }

  private void sampling(ToDoubleFunction<SamplingSums> sum) {
    sampledOperations()
        .forEach(operation -> {
          double value = step.operations().at(operation).sampling(sum);
          points.beginPoint().float64(OtlpTag.NumberPoint.AS_DOUBLE, value);
          points.operationAttributes(OtlpTag.NumberPoint.ATTRIBUTES, operation);
          out.end();
        });
  }

  /** Writes the metrics that anomaly detection does not read. */
  private void writeUnscored() {
    points.histogram(
        "traces_spanmetrics_latency", "Durations of spans in seconds", "", this::latency);
    points.sum(
        "traces_spanmetrics_threshold_calls",
        "Spans in the latency bucket that contains the threshold of an SLO",
        true,
        () -> forEachStatus(this::thresholds));
    points.sum(
        "traces_service_graph_request_failed",
        "Calls between services that failed",
        true,
        this::failures);
    points.histogram(
        "traces_service_graph_request_server_seconds",
        "Durations of calls as the server saw them",
        "s",
        () -> callDurations(CallSums::server));
    points.histogram(
        "traces_service_graph_request_client_seconds",
        "Durations of calls as the client saw them",
        "s",
        () -> callDurations(CallSums::client));
  }

  /** Visits the durations of each operation and status. */
  private void forEachStatus(StatusVisitor visitor) {
    KeyedSums<OperationSums> operations = step.operations();
    for (int operation = 0; operation < operations.size(); operation++) {
      for (int status = 0; status < OperationSums.STATUSES; status++) {
        DurationSums durations = operations.at(operation).ofStatus(status);
        if (durations != null && !durations.isEmpty()) {
          visitor.visit(operation, status, durations);
        }
      }
    }
  }

  /** Receives the durations of one operation and status. */
  private interface StatusVisitor {
    void visit(int operation, int status, DurationSums durations);
  }

  private void calls() {
    forEachStatus((operation, status, durations) -> {
      points.beginPoint().fixed64(OtlpTag.NumberPoint.AS_INT, step.round(durations.count()));
      operationAttributes(OtlpTag.NumberPoint.ATTRIBUTES, operation, status);
      out.end();
    });
  }

  private void latency() {
    forEachStatus((operation, status, durations) ->
        histogramPoint(durations, tag -> operationAttributes(tag, operation, status)));
  }

  /** Rounds cumulative counts, as the histogram does, so both points add up to their bucket. */
  private void thresholds(int operation, int status, DurationSums durations) {
    for (int i = 0; i < durations.thresholdCount() && step.operations().hasLabels(operation); i++) {
      long nanos = durations.thresholdNanos(i);
      int bucket = DurationSums.bucketOf(nanos);
      long within = step.round(durations.countWithin(i));
      long good = within - step.round(durations.countBelow(bucket));
      long bad = step.round(durations.countBelow(bucket + 1)) - within;
      thresholdPoint(operation, status, nanos, false, good);
      thresholdPoint(operation, status, nanos, true, bad);
    }
  }

  private void thresholdPoint(
      int operation, int status, long nanos, boolean isExceeded, long count) {
    if (count != 0) {
      int tag = OtlpTag.NumberPoint.ATTRIBUTES;
      points.beginPoint().fixed64(OtlpTag.NumberPoint.AS_INT, count);
      operationAttributes(tag, operation, status);
      points.attribute(tag, "threshold_exceeded", Boolean.toString(isExceeded));
      points.attribute(tag, "threshold_nanos", Long.toString(nanos));
      out.end();
    }
  }

  private void logDuration() {
    KeyedSums<OperationSums> operations = step.operations();
    for (int operation = 0; operation < operations.size(); operation++) {
      if (!operations.at(operation).isEmpty()) {
        points
            .beginPoint()
            .float64(OtlpTag.NumberPoint.AS_DOUBLE, operations.at(operation).logMillis());
        points.operationAttributes(OtlpTag.NumberPoint.ATTRIBUTES, operation);
        out.end();
      }
    }
  }

  private void versions() {
    KeyedSums<OpenStep.Count> versions = step.versions();
    for (int version = 0; version < versions.size(); version++) {
      points
          .beginPoint()
          .fixed64(OtlpTag.NumberPoint.AS_INT, step.round(versions.at(version).spans()));
      points.serviceAttributes(
          OtlpTag.NumberPoint.ATTRIBUTES, versions, version, "service_version");
      out.end();
    }
  }

  private void requests() {
    KeyedSums<CallSums> calls = step.calls();
    for (int call = 0; call < calls.size(); call++) {
      callCount(call, calls.at(call).client().count());
    }
  }

  /** Writes zero if no call failed, so that error ratios always have a series. */
  private void failures() {
    KeyedSums<CallSums> calls = step.calls();
    for (int call = 0; call < calls.size(); call++) {
      callCount(call, calls.at(call).failed());
    }
  }

  private void callCount(int call, double count) {
    points.beginPoint().fixed64(OtlpTag.NumberPoint.AS_INT, step.round(count));
    points.callAttributes(OtlpTag.NumberPoint.ATTRIBUTES, call);
    out.end();
  }

  private void callDurations(Function<CallSums, DurationSums> side) {
    KeyedSums<CallSums> calls = step.calls();
    for (int i = 0; i < calls.size(); i++) {
      int call = i;
      histogramPoint(side.apply(calls.at(call)), tag -> points.callAttributes(tag, call));
    }
  }

  /**
   * Writes a histogram point.
   *
   * @param attributes writes the point's attributes with the given tag
   */
  private void histogramPoint(DurationSums durations, IntConsumer attributes) {
    points
        .beginPoint()
        .fixed64(OtlpTag.HistogramPoint.COUNT, step.round(durations.count()))
        .float64(OtlpTag.HistogramPoint.SUM, durations.seconds());
    out.begin(OtlpTag.HistogramPoint.BUCKET_COUNTS_PACKED);
    double below = 0;
    for (int bucket = 0; bucket <= DurationSums.BOUNDS; bucket++) {
      // Rounding the cumulative counts makes the buckets add up to the point's count.
      long before = step.round(below);
      below += durations.count(bucket);
      out.fixed64Value(step.round(below) - before);
    }
    out.end().begin(OtlpTag.HistogramPoint.EXPLICIT_BOUNDS_PACKED);
    for (int bucket = 0; bucket < DurationSums.BOUNDS; bucket++) {
      out.fixed64Value(Double.doubleToRawLongBits(DurationSums.boundSeconds(bucket)));
    }
    out.end();
    if (durations.hasSlowest()) {
      exemplar(durations);
    }
    attributes.accept(OtlpTag.HistogramPoint.ATTRIBUTES);
    out.end();
  }

  private void exemplar(DurationSums durations) {
    out.begin(OtlpTag.HistogramPoint.EXEMPLARS)
        .fixed64(OtlpTag.Exemplar.TIME_UNIX_NANO, durations.slowestEndUnixNanos())
        .float64(OtlpTag.Exemplar.AS_DOUBLE, durations.slowestSeconds());
    // IDs are big-endian, numbers little-endian.
    out.begin(OtlpTag.Exemplar.SPAN_ID).fixed64Value(Long.reverseBytes(durations.spanId())).end();
    out.begin(OtlpTag.Exemplar.TRACE_ID)
        .fixed64Value(Long.reverseBytes(durations.traceIdHigh()))
        .fixed64Value(Long.reverseBytes(durations.traceIdLow()))
        .end();
    out.end();
  }

  private void operationAttributes(int tag, int operation, int status) {
    points.operationAttributes(tag, operation);
    points.statusAttribute(tag, status);
  }
}
