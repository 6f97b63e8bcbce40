package io.heliograph.analysis;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Telemetry of a tenant from ten minutes before {@link Telemetry#START} until ten minutes after it,
 * when a change occurs.
 */
final class ChangeStory {

  static final long LENGTH_NANOS = Duration.ofMinutes(10).toNanos();

  /** Points that a series has in each half. */
  static final int POINTS = 40;

  private static final long INTERVAL_NANOS = LENGTH_NANOS / POINTS;
  private static final long BEGIN = Telemetry.START_UNIX_NANOS - LENGTH_NANOS;

  enum When {
    BEFORE(BEGIN),
    AFTER(Telemetry.START_UNIX_NANOS);

    private final long startUnixNanos;

    When(long startUnixNanos) {
      this.startUnixNanos = startUnixNanos;
    }
  }

  private final QueryFixture fixture;
  private final String tenant;
  private long spans;

  /** The W3C trace state of later spans, which has their sampling threshold. */
  String traceState = "";

  ChangeStory(QueryFixture fixture, String tenant) {
    this.fixture = fixture;
    this.tenant = tenant;
  }

  static Resource pod(String service, String pod) {
    return Resource.newBuilder()
        .addAttributes(Telemetry.text("k8s.pod.name", pod))
        .addAttributes(Telemetry.text("service.name", service))
        .build();
  }

  private static long time(When when, int i, int count) {
    return when.startUnixNanos + LENGTH_NANOS / count * i;
  }

  /** Sends spans that each are a trace; the first ones fail. */
  ChangeStory calls(
      When when, Resource resource, String name, int count, int failures, int millis) {
    return calls(
        new io.heliograph.storage.search.TimeRange(
            when.startUnixNanos, when.startUnixNanos + LENGTH_NANOS),
        resource,
        name,
        count,
        failures,
        millis);
  }

  /** The same, spread over any time. */
  ChangeStory calls(
      io.heliograph.storage.search.TimeRange when,
      Resource resource,
      String name,
      int count,
      int failures,
      int millis) {
    ScopeSpans.Builder scope = ScopeSpans.newBuilder();
    long length = when.endUnixNanos() - when.startUnixNanos();
    for (int i = 0; i < count; i++) {
      long start = when.startUnixNanos() + length / count * i;
      Span.Builder span =
          Span.newBuilder()
              .setTraceId(ByteString.fromHex(String.format("%032x", ++spans)))
              .setSpanId(ByteString.fromHex(String.format("%016x", spans)))
              .setTraceState(traceState)
              .setName(name)
              .setKind(Span.SpanKind.SPAN_KIND_SERVER)
              .setStartTimeUnixNano(start)
              .setEndTimeUnixNano(start + millis * 1_000_000L + i % 7);
      if (i < failures) {
        span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
      }
      scope.addSpans(span);
    }
    fixture.send(
        Signal.TRACES,
        tenant,
        TracesData.newBuilder()
            .addResourceSpans(ResourceSpans.newBuilder().setResource(resource).addScopeSpans(scope))
            .build());
    return this;
  }

  /** Sends log records; a {@code %d} in the body is their number. */
  ChangeStory records(
      When when, Resource resource, SeverityNumber severity, String body, int count) {
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      records.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(time(when, i, count))
              .setSeverityNumber(severity)
              .setBody(Telemetry.text("", String.format(body, i)).getValue())
              .build());
    }
    fixture.send(
        Signal.LOGS,
        tenant,
        LogsData.newBuilder()
            .addResourceLogs(
                ResourceLogs.newBuilder()
                    .setResource(resource)
                    .addScopeLogs(ScopeLogs.newBuilder().addAllLogRecords(records)))
            .build());
    return this;
  }

  /**
   * Sends a gauge.
   *
   * @param value returns the value of each point from {@code from} up to {@code to}; the change
   *     happens after {@link #POINTS} points
   */
  ChangeStory gauge(Resource resource, String name, int from, int to, IntToDoubleFunction value) {
    Gauge.Builder gauge = Gauge.newBuilder();
    for (int i = from; i < to; i++) {
      gauge.addDataPoints(point(i).setAsDouble(value.applyAsDouble(i)));
    }
    return metric(resource, Metric.newBuilder().setName(name).setGauge(gauge));
  }

  /** Sends a counter of a process that has been there for long, in the same way. */
  ChangeStory counter(Resource resource, String name, int from, int to, IntToDoubleFunction value) {
    return counter(resource, name, BEGIN - LENGTH_NANOS, from, to, value);
  }

  /** Sends a counter whose start time is one interval before its first point. */
  ChangeStory startedCounter(
      Resource resource, String name, int from, int to, IntToDoubleFunction value) {
    return counter(resource, name, BEGIN + (from - 1) * INTERVAL_NANOS, from, to, value);
  }

  private ChangeStory counter(
      Resource resource,
      String name,
      long startUnixNanos,
      int from,
      int to,
      IntToDoubleFunction value) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (int i = from; i < to; i++) {
      sum.addDataPoints(
          point(i).setStartTimeUnixNano(startUnixNanos).setAsDouble(value.applyAsDouble(i)));
    }
    return metric(resource, Metric.newBuilder().setName(name).setSum(sum));
  }

  /** Sends a delta counter with the same value in each point. */
  ChangeStory deltas(Resource resource, String name, int from, int to, double value) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
    for (int i = from; i < to; i++) {
      sum.addDataPoints(
          point(i).setStartTimeUnixNano(BEGIN + (i - 1) * INTERVAL_NANOS).setAsDouble(value));
    }
    return metric(resource, Metric.newBuilder().setName(name).setSum(sum));
  }

  private static NumberDataPoint.Builder point(int i) {
    return NumberDataPoint.newBuilder().setTimeUnixNano(BEGIN + i * INTERVAL_NANOS);
  }

  /**
   * Sends a histogram of ten calls a point.
   *
   * @param seconds returns the duration in seconds of each call of a point
   */
  ChangeStory histogram(Resource resource, String name, IntToDoubleFunction seconds) {
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    double sum = 0;
    for (int i = 0; i < 2 * POINTS; i++) {
      sum += 10 * seconds.applyAsDouble(i);
      histogram.addDataPoints(
          HistogramDataPoint.newBuilder()
              .setStartTimeUnixNano(BEGIN - 1)
              .setTimeUnixNano(BEGIN + i * INTERVAL_NANOS)
              .setCount(10L * (i + 1))
              .setSum(sum)
              .addBucketCounts(10L * (i + 1)));
    }
    return metric(resource, Metric.newBuilder().setName(name).setHistogram(histogram));
  }

  private ChangeStory metric(Resource resource, Metric.Builder metric) {
    fixture.send(
        Signal.METRICS,
        tenant,
        MetricsData.newBuilder()
            .addResourceMetrics(Telemetry.metrics(resource, metric.build()))
            .build());
    return this;
  }

  static GetChangesRequest.Builder request() {
    return GetChangesRequest.newBuilder()
        .setRange(
            TimeRange.newBuilder()
                .setStartUnixNano(Telemetry.START_UNIX_NANOS)
                .setEndUnixNano(Telemetry.START_UNIX_NANOS + LENGTH_NANOS));
  }

  /** The changes, once all data is visible. */
  GetChangesResponse changes(GetChangesRequest.Builder request) {
    fixture.tick();
    return fixture
        .stub(CorrelationServiceBlockingStub.class, "x-scope-orgid", tenant)
        .getChanges(request.build());
  }
}
