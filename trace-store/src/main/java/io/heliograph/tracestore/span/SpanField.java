package io.heliograph.tracestore.span;

import io.heliograph.storage.filter.Field;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The fields of a span that a filter can name besides attributes. */
public enum SpanField {
  NAME,
  KIND,
  STATUS,
  STATUS_MESSAGE,
  DURATION,
  SERVICE,
  TRACE_ID,
  /** The last 8 bytes of the trace ID. Some services propagate only these. */
  SHORT_TRACE_ID,
  SPAN_ID,
  PARENT_SPAN_ID,
  EVENT_NAME,
  /** Nanoseconds since the span's start. */
  EVENT_TIME,
  LINK_TRACE_ID,
  LINK_SPAN_ID,
  SCOPE_NAME,
  SCOPE_VERSION;

  private static final Map<String, SpanField> BY_LABEL =
      Arrays.stream(values()).collect(Collectors.toMap(SpanField::label, Function.identity()));

  /** The field's name in filters, such as {@code status_message}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The field of that name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static SpanField of(String label) {
    SpanField field = BY_LABEL.get(label);
    if (field == null) {
      String labels =
          Arrays.stream(values()).map(SpanField::label).collect(Collectors.joining(", "));
      throw new IllegalArgumentException(
          "unknown span field: " + label + " (expected: " + labels + ")");
    }
    return field;
  }

  /** The field as filters and column resolvers name it. */
  public Field field() {
    return Field.intrinsic(label());
  }
}
