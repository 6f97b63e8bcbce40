package io.heliograph.server;

import com.google.protobuf.ByteString;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.testkit.otlp.OtlpValues;
import io.heliograph.testkit.requests.SentProfiles;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.profiles.v1development.ExportProfilesServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A round of all four signals, 40 s long. Each service has 100 requests, and calls the next service
 * in each. Ten users take turns, and the requests of user-0 fail. A request has three spans and six
 * log records.
 *
 * <p>The released data {@code 3e5e425-history} has the rounds {@link #STORED}, each in partitions
 * of its own. With 8 services, its span pages have whole traces and its log pages all services.
 * With 80, both are ordered by service. The first two rounds are evicted, the next two are sealed
 * and local, and the last is in open partitions.
 */
record TieredHistory(Instant start, int services) {

  static final Instant RECORDED = Instant.parse("2016-03-23T12:00:00Z");
  static final int SERVICE_REQUESTS = 100;
  static final int REQUEST_RECORDS = 6;
  static final int USERS = 10;
  static final long USER_CPU_NANOS = 30_000_000;

  static final List<TieredHistory> STORED =
      List.of(
          new TieredHistory(RECORDED.minus(Duration.ofDays(5)), 8),
          new TieredHistory(RECORDED.minus(Duration.ofDays(4)), 80),
          new TieredHistory(RECORDED.minus(Duration.ofHours(15)), 8),
          new TieredHistory(RECORDED.minus(Duration.ofHours(8)), 80),
          new TieredHistory(RECORDED.minus(Duration.ofMinutes(20)), 8));

  int requests() {
    return services * SERVICE_REQUESTS;
  }

  Instant end() {
    return start.plusSeconds(40);
  }

  ByteString traceId(int service, int request) {
    ByteBuffer id = ByteBuffer.allocate(16).putLong(start.getEpochSecond());
    return ByteString.copyFrom(id.putInt(service).putInt(request).array());
  }

  ExportTraceServiceRequest spans() {
    ExportTraceServiceRequest.Builder export = ExportTraceServiceRequest.newBuilder();
    for (int service = 0; service < services; service++) {
      ScopeSpans.Builder scope =
          export.addResourceSpansBuilder().setResource(resource(service)).addScopeSpansBuilder();
      int caller = Math.floorMod(service - 1, services);
      for (int request = 0; request < SERVICE_REQUESTS; request++) {
        scope
            .addSpans(span(service, request, 0, "POST /orders", SpanKind.SPAN_KIND_SERVER))
            .addSpans(span(service, request, 1, "GET", SpanKind.SPAN_KIND_CLIENT))
            .addSpans(span(caller, request, 2, "GET /stock", SpanKind.SPAN_KIND_SERVER));
      }
    }
    return export.build();
  }

  ExportLogsServiceRequest records() {
    ExportLogsServiceRequest.Builder export = ExportLogsServiceRequest.newBuilder();
    for (int step = 0; step < REQUEST_RECORDS; step++) {
      for (int service = 0; service < services; service++) {
        ScopeLogs.Builder scope =
            export.addResourceLogsBuilder().setResource(resource(service)).addScopeLogsBuilder();
        for (int request = 0; request < SERVICE_REQUESTS; request++) {
          boolean isError = fails(request) && step == REQUEST_RECORDS - 1;
          scope
              .addLogRecordsBuilder()
              .setTimeUnixNano(UnixNanos.of(start(request).plusMillis(step)))
              .setTraceId(traceId(service, request))
              .setSeverityNumber(
                  isError
                      ? SeverityNumber.SEVERITY_NUMBER_ERROR
                      : SeverityNumber.SEVERITY_NUMBER_INFO)
              .setBody(
                  OtlpValues.text(isError ? "failed after a timeout" : "finished step " + step))
              .addAttributes(user(request));
        }
      }
    }
    return export.build();
  }

  /** A gauge of shop-0, with a series for each user. */
  ExportMetricsServiceRequest points() {
    ExportMetricsServiceRequest.Builder export = ExportMetricsServiceRequest.newBuilder();
    Gauge.Builder gauge =
        export
            .addResourceMetricsBuilder()
            .setResource(resource(0))
            .addScopeMetricsBuilder()
            .addMetricsBuilder()
            .setName("http.open_carts")
            .getGaugeBuilder();
    for (int user = 0; user < USERS; user++) {
      gauge
          .addDataPointsBuilder()
          .setTimeUnixNano(UnixNanos.of(start))
          .setAsInt(user)
          .addAttributes(user(user));
    }
    return export.build();
  }

  /** The CPU time of shop-0 and shop-1, with a sample for each user. */
  ExportProfilesServiceRequest profiles() {
    SentProfiles profiles = new SentProfiles();
    for (String service : List.of("shop-0", "shop-1")) {
      profiles.cpu(service, UnixNanos.of(start));
      for (int user = 0; user < USERS; user++) {
        profiles.sample("price" + user % 3, USER_CPU_NANOS, Map.of("user", "user-" + user));
      }
    }
    return profiles.build();
  }

  private Instant start(int request) {
    return start.plusMillis(400L * request);
  }

  private Span.Builder span(int service, int request, int depth, String name, SpanKind kind) {
    Instant begin = start(request).plusMillis(depth);
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(traceId(service, request))
            .setSpanId(spanId(depth))
            .setParentSpanId(depth == 0 ? ByteString.EMPTY : spanId(depth - 1))
            .setName(name)
            .setKind(kind)
            .setStartTimeUnixNano(UnixNanos.of(begin))
            .setEndTimeUnixNano(UnixNanos.of(begin.plusMillis(10 + request % 20 - 2L * depth)))
            .addAttributes(user(request));
    if (fails(request)) {
      span.getStatusBuilder().setCode(StatusCode.STATUS_CODE_ERROR);
    }
    return span;
  }

  private static ByteString spanId(int depth) {
    return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(depth + 1L).array());
  }

  private static boolean fails(int request) {
    return request % USERS == 0;
  }

  private static KeyValue user(int request) {
    return OtlpValues.attribute("user", OtlpValues.text("user-" + request % USERS));
  }

  private static Resource resource(int service) {
    return Resource.newBuilder()
        .addAttributes(OtlpValues.attribute("service.name", OtlpValues.text("shop-" + service)))
        .build();
  }
}
