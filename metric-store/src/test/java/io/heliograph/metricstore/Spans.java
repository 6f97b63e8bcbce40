package io.heliograph.metricstore;

import com.google.protobuf.ByteString;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

/** Trace requests for tests of span metrics. */
final class Spans {

  private Spans() {}

  static Span.Builder span(String name, long endUnixNanos, Duration duration) {
    return Span.newBuilder()
        .setName(name)
        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
        .setTraceId(ByteString.copyFrom(id(endUnixNanos, 7)))
        .setSpanId(ByteString.copyFrom(id(endUnixNanos + name.hashCode())))
        .setStartTimeUnixNano(endUnixNanos - duration.toNanos())
        .setEndTimeUnixNano(endUnixNanos);
  }

  static Span.Builder failed(Span.Builder span) {
    return span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
  }

  static byte[] id(long... parts) {
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * parts.length);
    for (long part : parts) {
      bytes.putLong(part);
    }
    return bytes.array();
  }

  static ResourceSpans of(String service, String version, Span.Builder... spans) {
    ResourceSpans.Builder resource = ResourceSpans.newBuilder();
    resource.setResource(
        Resource.newBuilder()
            .addAttributes(RandomMetrics.text("service.name", service))
            .addAttributes(RandomMetrics.text("service.version", version)));
    var scope = resource.addScopeSpansBuilder();
    for (Span.Builder span : spans) {
      scope.addSpans(span);
    }
    return resource.build();
  }

  static IngestFrame frame(String tenant, long receivedUnixNanos, ResourceSpans... resources) {
    byte[] payload =
        TracesData.newBuilder().addAllResourceSpans(List.of(resources)).build().toByteArray();
    return new IngestFrame(
        FrameKind.TRACES,
        tenant,
        receivedUnixNanos,
        IngestFrame.OTLP_PROTOBUF,
        payload,
        0,
        payload.length,
        null);
  }
}
