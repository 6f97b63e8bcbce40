package io.heliograph.traceql.syntax;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The intrinsic fields of a span. */
public enum IntrinsicField {
  NAME("name", "span:name", FieldType.TEXT),
  STATUS("status", "span:status", FieldType.STATUS),
  STATUS_MESSAGE("statusMessage", "span:statusMessage", FieldType.TEXT),
  KIND("kind", "span:kind", FieldType.KIND),
  DURATION("duration", "span:duration", FieldType.DURATION),
  /** In hexadecimal, like all IDs. */
  ID("", "span:id", FieldType.TEXT),
  /** The parent ID as sent, whether or not the parent span exists. */
  PARENT_ID("", "span:parentID", FieldType.TEXT),
  /** The parent's ID, only if the parent span exists. */
  PARENT("parent", "", FieldType.TEXT),
  CHILD_COUNT("childCount", "span:childCount", FieldType.NUMBER),
  NESTED_SET_PARENT("nestedSetParent", "", FieldType.NUMBER),
  NESTED_SET_LEFT("nestedSetLeft", "", FieldType.NUMBER),
  NESTED_SET_RIGHT("nestedSetRight", "", FieldType.NUMBER),
  TRACE_ID("", "trace:id", FieldType.TEXT),
  TRACE_DURATION("traceDuration", "trace:duration", FieldType.DURATION),
  /** Whether any span of the trace has the status error. */
  TRACE_FAILED("", "trace:failed", FieldType.BOOLEAN),
  ROOT_NAME("rootName", "trace:rootName", FieldType.TEXT),
  ROOT_SERVICE("rootServiceName", "trace:rootService", FieldType.TEXT),
  EVENT_NAME("", "event:name", FieldType.TEXT),
  EVENT_TIME("", "event:timeSinceStart", FieldType.DURATION),
  LINK_TRACE_ID("", "link:traceID", FieldType.TEXT),
  LINK_SPAN_ID("", "link:spanID", FieldType.TEXT),
  INSTRUMENTATION_NAME("", "instrumentation:name", FieldType.TEXT),
  INSTRUMENTATION_VERSION("", "instrumentation:version", FieldType.TEXT),
  /** The length of the interval that ends in the span. Exists only after an interval stage. */
  INTERVAL("interval", "", FieldType.DURATION);

  private static final Map<String, IntrinsicField> BY_TEXT = byText();

  private final String word;
  private final String scoped;
  private final FieldType type;

  /**
   * @param word the legacy unscoped name; empty if there is none
   * @param scoped the name with its scope; empty if there is none
   */
  IntrinsicField(String word, String scoped, FieldType type) {
    this.word = word;
    this.scoped = scoped;
    this.type = type;
  }

  private static Map<String, IntrinsicField> byText() {
    Map<String, IntrinsicField> fields = new HashMap<>();
    for (IntrinsicField field : values()) {
      fields.put(field.word, field);
      fields.put(field.scoped, field);
    }
    fields.remove("");
    return fields;
  }

  /** Looks up a field by its scoped or unscoped name. */
  static Optional<IntrinsicField> of(String text) {
    return Optional.ofNullable(BY_TEXT.get(text));
  }

  /** The field's name in queries. */
  public String text(boolean isScoped) {
    return isScoped ? scoped : word;
  }

  public FieldType type() {
    return type;
  }
}
