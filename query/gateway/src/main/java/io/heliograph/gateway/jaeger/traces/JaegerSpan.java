package io.heliograph.gateway.jaeger.traces;

import com.google.protobuf.ByteString;
import io.heliograph.api.message.KeyValues;
import io.heliograph.gateway.bridge.AttributeText;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.List;

/**
 * A span in Jaeger's own model: the parent and links are references, events are logs, and values
 * without a field in Jaeger are tags. Immutable.
 *
 * @param sent the span as it was sent
 */
public record JaegerSpan(Span sent, InstrumentationScope scope) {

  /** The link attribute that OpenTracing spans use for a child-of reference. */
  private static final KeyValue CHILD_REFERENCE = text("opentracing.ref_type", "child_of");

  private static final KeyValue FAILED =
      KeyValue.newBuilder()
          .setKey("error")
          .setValue(AnyValue.newBuilder().setBoolValue(true))
          .build();

  /**
   * Another span that this one refers to.
   *
   * @param isChild true if this span is a child of the other; false if it follows from the other
   */
  public record Reference(boolean isChild, ByteString traceId, ByteString spanId) {}

  /** The flags of W3C's trace context. */
  public int flags() {
    return sent.getFlags() & 0xFF;
  }

  public long durationNanos() {
    return Math.max(0, sent.getEndTimeUnixNano() - sent.getStartTimeUnixNano());
  }

  /** The parent comes first, because some clients read only the first reference. */
  public List<Reference> references() {
    List<Reference> references = new ArrayList<>();
    if (hasParent()) {
      boolean isChild =
          sent.getLinksList().stream()
              .filter(this::isToParent)
              .findFirst()
              .map(JaegerSpan::isChildReference)
              .orElse(true);
      references.add(new Reference(isChild, sent.getTraceId(), sent.getParentSpanId()));
    }
    for (Span.Link link : sent.getLinksList()) {
      if (!isToParent(link)) {
        references.add(new Reference(isChildReference(link), link.getTraceId(), link.getSpanId()));
      }
    }
    return references;
  }

  /** Some exporters send an all-zero parent ID for a root span. */
  private boolean hasParent() {
    ByteString parent = sent.getParentSpanId();
    return !parent.equals(ByteString.copyFrom(new byte[parent.size()]));
  }

  private boolean isToParent(Span.Link link) {
    return hasParent()
        && link.getSpanId().equals(sent.getParentSpanId())
        && link.getTraceId().equals(sent.getTraceId());
  }

  private static boolean isChildReference(Span.Link link) {
    return link.getAttributesList().contains(CHILD_REFERENCE);
  }

  public List<KeyValue> tags() {
    List<KeyValue> tags = new ArrayList<>();
    addText(tags, "otel.scope.name", scope.getName());
    addText(tags, "otel.scope.version", scope.getVersion());
    tags.addAll(scope.getAttributesList());
    tags.addAll(without(TraceChunks.WARNINGS, sent.getAttributesList()));
    addText(tags, "span.kind", StoredTraces.spanKind(sent.getKind()));
    addStatus(tags, sent.getStatus());
    addText(tags, "w3c.tracestate", sent.getTraceState());
    return tags;
  }

  private static void addStatus(List<KeyValue> tags, Status status) {
    switch (status.getCode()) {
      case STATUS_CODE_OK -> tags.add(text("otel.status_code", "OK"));
      case STATUS_CODE_ERROR -> {
        tags.add(text("otel.status_code", "ERROR"));
        tags.add(FAILED);
      }
      case STATUS_CODE_UNSET, UNRECOGNIZED -> {}
    }
    addText(tags, "otel.status_description", status.getMessage());
  }

  /** Converts an event to the fields of a Jaeger log. */
  public static List<KeyValue> fields(Span.Event event) {
    List<KeyValue> fields = new ArrayList<>();
    if (event.getAttributesList().stream().noneMatch(field -> field.getKey().equals("event"))) {
      addText(fields, "event", event.getName());
    }
    fields.addAll(event.getAttributesList());
    return fields;
  }

  /** Warnings about the span, and about gaps in its trace. */
  public List<String> warnings() {
    return sent.getAttributesList().stream()
        .filter(attribute -> attribute.getKey().equals(TraceChunks.WARNINGS))
        .flatMap(attribute -> attribute.getValue().getArrayValue().getValuesList().stream())
        .map(AttributeText::of)
        .toList();
  }

  static List<KeyValue> without(String key, List<KeyValue> attributes) {
    return attributes.stream().filter(attribute -> !attribute.getKey().equals(key)).toList();
  }

  private static void addText(List<KeyValue> tags, String key, String text) {
    if (!text.isEmpty()) {
      tags.add(text(key, text));
    }
  }

  private static KeyValue text(String key, String text) {
    return KeyValues.of(key, text);
  }
}
