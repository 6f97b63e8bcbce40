package io.heliograph.retention;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.heliograph.query.Telemetry;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.List;

/** Builds spans and log records that a number identifies. */
final class Items {

  private Items() {}

  static TraceId traceId(long trace) {
    return new TraceId(trace * 0x9e37_79b9_7f4a_7c15L, trace);
  }

  private static ByteString bytes(long id) {
    return ByteString.copyFrom(Longs.toByteArray(id));
  }

  static Span.Builder span(
      long id, long trace, String name, long startUnixNanos, boolean hasFailed) {
    return Span.newBuilder()
        .setTraceId(ByteString.fromHex(traceId(trace).toString()))
        .setSpanId(bytes(id))
        .setName(name)
        .setStartTimeUnixNano(startUnixNanos)
        .setEndTimeUnixNano(startUnixNanos + 1_000_000)
        .setStatus(
            Status.newBuilder()
                .setCode(
                    hasFailed
                        ? Status.StatusCode.STATUS_CODE_ERROR
                        : Status.StatusCode.STATUS_CODE_OK));
  }

  static TracesData spans(List<Span.Builder> spans) {
    ScopeSpans.Builder scope = ScopeSpans.newBuilder();
    spans.forEach(scope::addSpans);
    return TracesData.newBuilder()
        .addResourceSpans(
            ResourceSpans.newBuilder().setResource(Telemetry.resource("shop")).addScopeSpans(scope))
        .build();
  }

  /**
   * @param trace 0 for none
   */
  static LogRecord.Builder record(long id, long trace, long unixNanos, boolean isDebug) {
    return LogRecord.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setTraceId(trace == 0 ? ByteString.EMPTY : ByteString.fromHex(traceId(trace).toString()))
        .setSpanId(bytes(id))
        .setSeverityNumber(
            isDebug ? SeverityNumber.SEVERITY_NUMBER_DEBUG : SeverityNumber.SEVERITY_NUMBER_INFO)
        .setBody(AnyValue.newBuilder().setStringValue(id % 2 == 0 ? "even" : "odd"));
  }
}
