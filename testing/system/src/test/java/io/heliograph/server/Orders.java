package io.heliograph.server;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.stream.LongStream;

/**
 * Numbered requests to a service that have just ended. Each is a trace of one server span, with one
 * log record. Two of every 125 fail, which is 1.6%.
 */
record Orders(String service, long first, int count) {

  long failedCount() {
    return LongStream.range(first, first + count).filter(Orders::fails).count();
  }

  private static boolean fails(long order) {
    return order % 125 < 2;
  }

  ExportTraceServiceRequest spans() {
    long now = nowUnixNanos();
    ScopeSpans.Builder spans = ScopeSpans.newBuilder();
    for (long order = first; order < first + count; order++) {
      ByteString id =
          ByteString.copyFrom(Hashing.murmur3_128().hashUnencodedChars(service + order).asBytes());
      spans
          .addSpansBuilder()
          .setTraceId(id)
          .setSpanId(id.substring(8))
          .setName("NewOrder")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(now - 1_000_000)
          .setEndTimeUnixNano(now)
          .getStatusBuilder()
          .setCode(fails(order) ? StatusCode.STATUS_CODE_ERROR : StatusCode.STATUS_CODE_UNSET);
    }
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(ResourceSpans.newBuilder().setResource(resource()).addScopeSpans(spans))
        .build();
  }

  ExportLogsServiceRequest logs() {
    ScopeLogs.Builder logs = ScopeLogs.newBuilder();
    for (long order = first; order < first + count; order++) {
      logs.addLogRecordsBuilder()
          .setTimeUnixNano(nowUnixNanos())
          .setBody(OtlpValues.text("order " + order));
    }
    return ExportLogsServiceRequest.newBuilder()
        .addResourceLogs(ResourceLogs.newBuilder().setResource(resource()).addScopeLogs(logs))
        .build();
  }

  private Resource.Builder resource() {
    return Resource.newBuilder()
        .addAttributes(OtlpValues.attribute("service.name", OtlpValues.text(service)));
  }

  private static long nowUnixNanos() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
  }
}
