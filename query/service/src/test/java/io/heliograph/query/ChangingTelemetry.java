package io.heliograph.query;

import static io.heliograph.query.Telemetry.text;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogram;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/** Sends one tenant random current and late telemetry, and deletes some of it. */
final class ChangingTelemetry {

  static final long SECOND = 1_000_000_000L;
  static final long MINUTE = 60 * SECOND;

  private static final List<String> SERVICES = List.of("cart", "ledger", "search");
  private static final long LATE_MAX = 80 * MINUTE;

  private final QueryFixture fixture;
  private final String tenant;
  private final SplittableRandom random;
  private final List<Span> sentSpans = new ArrayList<>();
  private long sentUpTo;
  private long ids;

  /** The pods of the service "worker", which has no instance ID. */
  private List<String> pods = List.of("pod-0");

  ChangingTelemetry(QueryFixture fixture, String tenant, SplittableRandom random) {
    this.fixture = fixture;
    this.tenant = tenant;
    this.random = random;
    this.sentUpTo = fixture.clock.unixNanos();
  }

  /** Sends each whole minute since the last call. */
  void catchUp() {
    for (; sentUpTo + MINUTE <= fixture.clock.unixNanos(); sentUpTo += MINUTE) {
      long time = sentUpTo + MINUTE;
      MetricsData.Builder points = MetricsData.newBuilder();
      for (String service : SERVICES) {
        // The last service sends intermittently.
        if (!service.equals("search") || time / (25 * MINUTE) % 3 == 0) {
          addPoints(points, Telemetry.resource(service), "", time, Telemetry.START_UNIX_NANOS);
        }
      }
      pods.forEach(
          pod -> addPoints(points, worker(pod), "worker_", time, Telemetry.START_UNIX_NANOS));
      fixture.send(Signal.METRICS, tenant, points.build());
      sendLogs(time);
      sendTrace(time);
    }
  }

  /** Replaces the worker's pod, or runs two side by side. */
  void deploy() {
    String pod = "pod-" + ++ids;
    pods = random.nextInt(3) == 0 ? List.of(pods.getLast(), pod) : List.of(pod);
  }

  void sendLate() {
    long time = sentUpTo - random.nextLong(LATE_MAX / SECOND) * SECOND;
    switch (random.nextInt(6)) {
      case 0 -> sendPoints(Telemetry.resource(service()), "", time, Telemetry.START_UNIX_NANOS);
      case 1 ->
          sendPoints(
              worker("pod-" + random.nextInt(2)), "worker_", time, Telemetry.START_UNIX_NANOS);
      // A second process with the same identity.
      case 2 -> sendPoints(Telemetry.resource("twin"), "twin_", time, time - LATE_MAX);
      case 3 -> sendLogs(time);
      case 4 -> sendTrace(time);
      default -> {
        // A span that starts now completes an old trace.
        Span parent =
            sentSpans.get(sentSpans.size() - 1 - random.nextInt(Math.min(100, sentSpans.size())));
        sendSpans(List.of(span(parent.getTraceId(), parent.getSpanId(), "late", sentUpTo)));
      }
    }
  }

  void delete() {
    long start = sentUpTo - random.nextLong(LATE_MAX);
    Filter filter = Filter.equal(Field.intrinsic("service"), Value.of(service()));
    Signal signal = List.of(Signal.METRICS, Signal.LOGS, Signal.TRACES).get(random.nextInt(3));
    byte[] payload =
        new RowDeletion(signal, filter, start, start + random.nextLong(20 * MINUTE)).toPayload();
    fixture.enqueue(
        new IngestFrame(
            FrameKind.DELETION,
            tenant,
            fixture.clock.unixNanos(),
            RowDeletion.FORMAT,
            payload,
            0,
            payload.length,
            new UUID(tenant.hashCode(), ++ids)));
  }

  private String service() {
    return SERVICES.get(random.nextInt(SERVICES.size()));
  }

  private static Resource worker(String pod) {
    return Resource.newBuilder()
        .addAttributes(text("service.name", "worker"))
        .addAttributes(text("k8s.pod.name", pod))
        .build();
  }

  private void sendPoints(Resource resource, String prefix, long time, long start) {
    MetricsData.Builder points = MetricsData.newBuilder();
    addPoints(points, resource, prefix, time, start);
    fixture.send(Signal.METRICS, tenant, points.build());
  }

  private void addPoints(
      MetricsData.Builder points, Resource resource, String prefix, long time, long start) {
    Sum.Builder requests =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    for (String route : List.of("/a", "/b")) {
      requests.addDataPoints(
          point(time, (time - start) / SECOND + random.nextInt(50))
              .setStartTimeUnixNano(start)
              .addAttributes(text("route", route)));
    }
    int count = 1 + random.nextInt(5);
    ExponentialHistogram.Builder latency =
        ExponentialHistogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA)
            .addDataPoints(
                ExponentialHistogramDataPoint.newBuilder()
                    .setStartTimeUnixNano(time - MINUTE)
                    .setTimeUnixNano(time)
                    .setCount(count)
                    .setSum(count)
                    .setPositive(
                        ExponentialHistogramDataPoint.Buckets.newBuilder()
                            .setOffset(random.nextInt(3))
                            .addBucketCounts(count)));
    points.addResourceMetrics(
        Telemetry.metrics(
            resource,
            Metric.newBuilder().setName(prefix + "requests").setSum(requests).build(),
            Metric.newBuilder()
                .setName(prefix + "latency")
                .setExponentialHistogram(latency)
                .build(),
            gauge(prefix + "queue", point(time, random.nextInt(1000)))));
  }

  static Metric gauge(String name, NumberDataPoint.Builder... points) {
    Metric.Builder metric = Metric.newBuilder().setName(name);
    Arrays.stream(points).forEach(metric.getGaugeBuilder()::addDataPoints);
    return metric.build();
  }

  static NumberDataPoint.Builder point(long time, long value) {
    return NumberDataPoint.newBuilder().setTimeUnixNano(time).setAsInt(value);
  }

  /** Within the minute before a time, and often exactly on the boundary of a step. */
  private long near(long time) {
    return random.nextInt(3) == 0 ? time : time - random.nextLong(MINUTE);
  }

  private void sendLogs(long time) {
    List<LogRecord> records = new ArrayList<>();
    for (int i = random.nextInt(4); i >= 0; i--) {
      String line = "user=u%d took=%d".formatted(random.nextInt(6), random.nextInt(1_000_000));
      records.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(near(time))
              .setSeverityNumber(
                  random.nextInt(4) == 0
                      ? SeverityNumber.SEVERITY_NUMBER_ERROR
                      : SeverityNumber.SEVERITY_NUMBER_INFO)
              .setBody(AnyValue.newBuilder().setStringValue(line))
              .build());
    }
    fixture.send(Signal.LOGS, tenant, Telemetry.logs(service(), records));
  }

  private void sendTrace(long time) {
    ByteString traceId = id().concat(id());
    Span root = span(traceId, ByteString.EMPTY, "root", near(time - random.nextInt(6) * MINUTE));
    String name = random.nextInt(30) == 0 ? "rare" : "child-" + random.nextInt(2);
    sendSpans(List.of(root, span(traceId, root.getSpanId(), name, near(time))));
  }

  private ByteString id() {
    return ByteString.copyFrom(Longs.toByteArray(++ids));
  }

  private Span span(ByteString traceId, ByteString parent, String name, long start) {
    return Span.newBuilder()
        .setTraceId(traceId)
        .setSpanId(id())
        .setParentSpanId(parent)
        .setName(name)
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + random.nextLong(1, 4 * SECOND))
        .setStatus(Status.newBuilder().setCodeValue(random.nextInt(3)))
        .build();
  }

  private void sendSpans(List<Span> spans) {
    sentSpans.addAll(spans);
    TracesData.Builder data = TracesData.newBuilder();
    for (Span span : spans) {
      data.addResourceSpans(
          ResourceSpans.newBuilder()
              .setResource(Telemetry.resource(service()))
              .addScopeSpans(ScopeSpans.newBuilder().addSpans(span)));
    }
    fixture.send(Signal.TRACES, tenant, data.build());
  }
}
