package io.heliograph.server;

import com.google.protobuf.ByteString;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;

/**
 * The traces and log records of 120 services, in three tiers of 40. Trace n is a request to
 * front-(n mod 40), which calls a service middle-*, which calls a service back-*. It has five
 * spans, and a log record in each tier. Every 50th request fails in all tiers.
 *
 * <p>The released data {@code 6fe9f85-partitions} has three rounds of traces, seven hours apart, in
 * three lanes. The first two are in sealed partitions. Each tier was exported separately, with a
 * restart in between, so each trace is in three pages. The last round lacks its front tier.
 */
final class WideTraces {

  /** A minute after the start of the last round. */
  static final Instant RECORDED = Instant.parse("2016-03-16T15:01:00Z");

  static final int ROUNDS = 3;
  static final int ROUND_TRACES = 2_000;
  static final int TIER_SERVICES = 40;
  static final int FAILURE_INTERVAL = 50;

  enum Tier {
    FRONT("front"),
    MIDDLE("middle"),
    BACK("back");

    private final String prefix;

    Tier(String prefix) {
      this.prefix = prefix;
    }
  }

  private WideTraces() {}

  static Instant start(int round) {
    return RECORDED.minusSeconds(60).minus(Duration.ofHours(7L * (ROUNDS - 1 - round)));
  }

  static ByteString traceId(int trace) {
    return ByteString.copyFrom(ByteBuffer.allocate(16).putLong(8, trace + 1L).array());
  }

  static ExportTraceServiceRequest spans(Tier tier, int fromTrace, int toTrace) {
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    int depth = depth(tier);
    for (int trace = fromTrace; trace < toTrace; trace++) {
      ScopeSpans.Builder scope =
          request
              .addResourceSpansBuilder()
              .setResource(resource(tier, trace))
              .addScopeSpansBuilder();
      Span.Builder server =
          span(trace, depth, SpanKind.SPAN_KIND_SERVER)
              .addAttributes(attribute("http.route", "/orders/" + trace % 3))
              .addAttributes(attribute(service(tier, trace) + ".queue", "q" + trace % 7));
      if (tier == Tier.BACK && fails(trace)) {
        server
            .addEventsBuilder()
            .setName("exception")
            .setTimeUnixNano(server.getEndTimeUnixNano())
            .addAttributes(attribute("exception.type", "TimeoutException"))
            .addAttributes(attribute("exception.message", "order " + trace + " timed out"));
      }
      scope.addSpans(server);
      if (tier != Tier.BACK) {
        scope.addSpans(span(trace, depth + 1, SpanKind.SPAN_KIND_CLIENT));
      }
    }
    return request.build();
  }

  static ExportLogsServiceRequest records(Tier tier, int fromTrace, int toTrace) {
    ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
    for (int trace = fromTrace; trace < toTrace; trace++) {
      Span.Builder span = span(trace, depth(tier), SpanKind.SPAN_KIND_SERVER);
      LogRecord.Builder record =
          request
              .addResourceLogsBuilder()
              .setResource(resource(tier, trace))
              .addScopeLogsBuilder()
              .addLogRecordsBuilder()
              .setTimeUnixNano(span.getEndTimeUnixNano())
              .setTraceId(span.getTraceId())
              .setSpanId(span.getSpanId())
              .setSeverityNumber(
                  fails(trace)
                      ? SeverityNumber.SEVERITY_NUMBER_ERROR
                      : SeverityNumber.SEVERITY_NUMBER_INFO);
      record
          .getBodyBuilder()
          .setStringValue(
              fails(trace)
                  ? "order " + trace + " failed after a timeout"
                  : "order " + trace + " accepted, quantity=" + trace % 9);
    }
    return request.build();
  }

  /** The depth of a tier's server span. */
  private static int depth(Tier tier) {
    return switch (tier) {
      case FRONT -> 0;
      case MIDDLE -> 2;
      case BACK -> 4;
    };
  }

  private static boolean fails(int trace) {
    return trace % FAILURE_INTERVAL == 0;
  }

  /** Each service has two callees. */
  private static String service(Tier tier, int trace) {
    return tier.prefix + "-" + (trace + depth(tier) * (trace / TIER_SERVICES % 2)) % TIER_SERVICES;
  }

  private static Resource resource(Tier tier, int trace) {
    return Resource.newBuilder()
        .addAttributes(attribute("service.name", service(tier, trace)))
        .addAttributes(attribute("host.name", "host-" + trace % 4))
        .build();
  }

  private static KeyValue attribute(String key, String value) {
    return OtlpValues.attribute(key, OtlpValues.text(value));
  }

  private static Span.Builder span(int trace, int depth, SpanKind kind) {
    Instant start =
        start(trace / ROUND_TRACES).plusMillis(20L * (trace % ROUND_TRACES)).plusMillis(depth);
    Span.Builder span =
        Span.newBuilder()
            .setTraceId(traceId(trace))
            .setSpanId(spanId(trace, depth))
            .setParentSpanId(depth == 0 ? ByteString.EMPTY : spanId(trace, depth - 1))
            .setName("POST /orders")
            .setKind(kind)
            .setStartTimeUnixNano(UnixNanos.of(start))
            .setEndTimeUnixNano(UnixNanos.of(start.plusMillis(10 + trace % 31 - 2L * depth)));
    if (fails(trace)) {
      span.getStatusBuilder().setCode(StatusCode.STATUS_CODE_ERROR);
    }
    return span;
  }

  private static ByteString spanId(int trace, int depth) {
    return ByteString.copyFrom(ByteBuffer.allocate(8).putInt(trace + 1).putInt(depth).array());
  }
}
