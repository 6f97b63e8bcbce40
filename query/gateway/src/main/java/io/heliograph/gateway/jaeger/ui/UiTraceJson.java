package io.heliograph.gateway.jaeger.ui;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.heliograph.gateway.jaeger.traces.JaegerJson;
import io.heliograph.gateway.jaeger.traces.JaegerProcess;
import io.heliograph.gateway.jaeger.traces.JaegerSpan;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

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
  static String write(Iterator<TracesData> trace, Consumer<Resource> kept, JsonGenerator out)
      throws IOException {
    return new UiTraceJson(kept, out).write(trace);
  }

  private String write(Iterator<TracesData> trace) throws IOException {
    out.writeStartObject();
    out.writeArrayFieldStart("spans");
    while (trace.hasNext()) {
      for (ResourceSpans spans : trace.next().getResourceSpansList()) {
        writeSpans(spans);
      }
    }
    out.writeEndArray();
    out.writeStringField("traceID", hex(traceId));
    writeProcesses();
    out.writeNullField("warnings");
    out.writeEndObject();
    return hex(traceId);
  }

  private void writeSpans(ResourceSpans spans) throws IOException {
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

  private void writeSpan(JaegerSpan span, String process) throws IOException {
    Span sent = span.sent();
    out.writeStartObject();
    out.writeStringField("traceID", hex(sent.getTraceId()));
    out.writeStringField("spanID", hex(sent.getSpanId()));
    out.writeNumberField("flags", span.flags());
    out.writeStringField("operationName", sent.getName());
    JaegerJson.writeArray(out, "references", span.references(), this::writeReference);
    out.writeNumberField("startTime", sent.getStartTimeUnixNano() / NANOS_PER_MICRO);
    out.writeNumberField("duration", span.durationNanos() / NANOS_PER_MICRO);
    tags.write("tags", span.tags());
    JaegerJson.writeArray(out, "logs", sent.getEventsList(), this::writeLog);
    out.writeStringField("processID", process);
    JaegerJson.writeArray(out, "warnings", span.warnings(), out::writeString);
    out.writeEndObject();
  }

  private void writeReference(JaegerSpan.Reference reference) throws IOException {
    out.writeStartObject();
    out.writeStringField("refType", reference.isChild() ? "CHILD_OF" : "FOLLOWS_FROM");
    out.writeStringField("traceID", hex(reference.traceId()));
    out.writeStringField("spanID", hex(reference.spanId()));
    out.writeEndObject();
  }

  private void writeLog(Span.Event event) throws IOException {
    out.writeStartObject();
    out.writeNumberField("timestamp", event.getTimeUnixNano() / NANOS_PER_MICRO);
    tags.write("fields", JaegerSpan.fields(event));
    out.writeEndObject();
  }

  private void writeProcesses() throws IOException {
    out.writeObjectFieldStart("processes");
    for (Map.Entry<ByteString, String> entry : processes.entrySet()) {
      JaegerProcess process = JaegerProcess.of(Resource.parseFrom(entry.getKey()));
      out.writeObjectFieldStart(entry.getValue());
      out.writeStringField("serviceName", process.service());
      tags.write("tags", process.tags());
      out.writeEndObject();
    }
    out.writeEndObject();
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }
}
