package io.heliograph.gateway.jaeger.ui;

import com.google.protobuf.ByteString;
import io.heliograph.gateway.jaeger.traces.JaegerJson;
import io.heliograph.gateway.jaeger.traces.JaegerProcess;
import io.heliograph.gateway.jaeger.traces.JaegerSpan;
import io.heliograph.query.call.StoredOtlp;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;

/**
 * Writes a trace for the Jaeger UI, with times in microseconds and each process once. Confined to
 * the request's thread; used for one trace.
 */
final class UiTraceJson {

  private static final long NANOS_PER_MICRO = 1_000;

  private final JsonGenerator out;
  private final UiTagJson tags;
  private final Consumer<Resource> kept;
  private final Map<ByteString, String> processes = new LinkedHashMap<>();
  private ByteString traceId = ByteString.EMPTY;

  private UiTraceJson(Consumer<Resource> kept, JsonGenerator out) {
    this.kept = kept;
    this.out = out;
    this.tags = new UiTagJson(out);
  }

  /**
   * Writes a trace and returns its ID.
   *
   * @param kept reserves memory for each distinct resource, which is written after the spans
   */
  static String write(Iterator<TracesData> trace, Consumer<Resource> kept, JsonGenerator out) {
    return new UiTraceJson(kept, out).write(trace);
  }

  private String write(Iterator<TracesData> trace) {
    out.writeStartObject();
    out.writeArrayPropertyStart("spans");
    while (trace.hasNext()) {
      for (ResourceSpans spans : trace.next().getResourceSpansList()) {
        writeSpans(spans);
      }
    }
    out.writeEndArray();
    out.writeStringProperty("traceID", hex(traceId));
    writeProcesses();
    out.writeNullProperty("warnings");
    out.writeEndObject();
    return hex(traceId);
  }

  private void writeSpans(ResourceSpans spans) {
    String process =
        processes.computeIfAbsent(
            spans.getResource().toByteString(),
            _ -> {
              kept.accept(spans.getResource());
              return "p" + (processes.size() + 1);
            });
    for (ScopeSpans scopeSpans : spans.getScopeSpansList()) {
      for (Span span : scopeSpans.getSpansList()) {
        traceId = span.getTraceId();
        writeSpan(new JaegerSpan(span, scopeSpans.getScope()), process);
      }
    }
  }

  private void writeSpan(JaegerSpan span, String process) {
    Span sent = span.sent();
    out.writeStartObject();
    out.writeStringProperty("traceID", hex(sent.getTraceId()));
    out.writeStringProperty("spanID", hex(sent.getSpanId()));
    out.writeNumberProperty("flags", span.flags());
    out.writeStringProperty("operationName", sent.getName());
    JaegerJson.writeArray(out, "references", span.references(), this::writeReference);
    out.writeNumberProperty("startTime", sent.getStartTimeUnixNano() / NANOS_PER_MICRO);
    out.writeNumberProperty("duration", span.durationNanos() / NANOS_PER_MICRO);
    tags.write("tags", span.tags());
    JaegerJson.writeArray(out, "logs", sent.getEventsList(), this::writeLog);
    out.writeStringProperty("processID", process);
    JaegerJson.writeArray(out, "warnings", span.warnings(), out::writeString);
    out.writeEndObject();
  }

  private void writeReference(JaegerSpan.Reference reference) {
    out.writeStartObject();
    out.writeStringProperty("refType", reference.isChild() ? "CHILD_OF" : "FOLLOWS_FROM");
    out.writeStringProperty("traceID", hex(reference.traceId()));
    out.writeStringProperty("spanID", hex(reference.spanId()));
    out.writeEndObject();
  }

  private void writeLog(Span.Event event) {
    out.writeStartObject();
    out.writeNumberProperty("timestamp", event.getTimeUnixNano() / NANOS_PER_MICRO);
    tags.write("fields", JaegerSpan.fields(event));
    out.writeEndObject();
  }

  private void writeProcesses() {
    out.writeObjectPropertyStart("processes");
    for (Map.Entry<ByteString, String> entry : processes.entrySet()) {
      out.writeName(entry.getValue());
      var _ = StoredOtlp.read(Resource.parser(), entry.getKey(), this::writeProcess);
    }
    out.writeEndObject();
  }

  private JsonGenerator writeProcess(Resource resource) {
    JaegerProcess process = JaegerProcess.of(resource);
    out.writeStartObject();
    out.writeStringProperty("serviceName", process.service());
    tags.write("tags", process.tags());
    return out.writeEndObject();
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }
}
