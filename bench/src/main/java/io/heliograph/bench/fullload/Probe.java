package io.heliograph.bench.fullload;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.client.HeliographClient;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;

/**
 * A uniquely identifiable span, sent in its own request. Immutable.
 *
 * @param number the probe's sequence number, starting at 1
 */
record Probe(long number) {

  /** The high half of the trace IDs, which no generator is likely to produce. */
  private static final long MARK = 0x70726f6265L;

  /** The export request. */
  byte[] request() {
    return trace(UnixNanos.of(Instant.now()), StatusCode.STATUS_CODE_UNSET).toByteArray();
  }

  /** The export request of a span that has failed. */
  byte[] failedSpan() {
    return trace(UnixNanos.of(Instant.now()), StatusCode.STATUS_CODE_ERROR).toByteArray();
  }

  private byte[] traceId() {
    return ByteBuffer.allocate(16).putLong(MARK).putLong(number).array();
  }

  private ByteString spanId() {
    return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(number).flip());
  }

  private ExportTraceServiceRequest trace(long timeUnixNanos, StatusCode code) {
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(
            ResourceSpans.newBuilder()
                .addScopeSpans(
                    ScopeSpans.newBuilder()
                        .addSpans(
                            Span.newBuilder()
                                .setTraceId(ByteString.copyFrom(traceId()))
                                .setSpanId(spanId())
                                .setName("probe")
                                .setStatus(
                                    io.opentelemetry.proto.trace.v1.Status.newBuilder()
                                        .setCode(code))
                                .setStartTimeUnixNano(timeUnixNanos)
                                .setEndTimeUnixNano(timeUnixNanos + 1))))
        .build();
  }

  /** Returns whether an eventually consistent read finds the span now. */
  boolean isFound(HeliographClient client) {
    try {
      client.trace(HexFormat.of().formatHex(traceId())).forEachRemaining(part -> {});
      return true;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }
}
