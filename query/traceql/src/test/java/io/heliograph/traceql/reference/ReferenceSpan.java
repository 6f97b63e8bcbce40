package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.SpanKind;
import io.heliograph.traceql.syntax.SpanStatus;
import java.util.Comparator;
import java.util.List;

/**
 * A span as it was sent, with all that belongs to it. Immutable.
 *
 * @param number distinguishes otherwise equal spans
 * @param traceId 32 hexadecimal digits
 * @param parentId 0 if none was sent
 * @param statusMessage empty if none was sent
 */
public record ReferenceSpan(
    int number,
    String traceId,
    long spanId,
    long parentId,
    String name,
    SpanKind kind,
    SpanStatus status,
    String statusMessage,
    long startUnixNanos,
    long durationNanos,
    List<Attribute> attributes,
    List<Attribute> resource,
    Scope scope,
    List<Event> events,
    List<Link> links) {

  /** Orders by start time, then by ID. */
  public static final Comparator<ReferenceSpan> BY_START =
      Comparator.comparingLong(ReferenceSpan::startUnixNanos)
          .thenComparing(ReferenceSpan::spanId, Long::compareUnsigned);

  /**
   * An attribute.
   *
   * @param value {@link FieldValue.Nil} if the key came without one
   */
  public record Attribute(String key, FieldValue value) {}

  /** The instrumentation scope; name and version are empty if they weren't sent. */
  public record Scope(String name, String version, List<Attribute> attributes) {}

  /** An event, with its time since the span's start. */
  public record Event(String name, long nanosSinceStart, List<Attribute> attributes) {}

  /** A link; IDs are hexadecimal. */
  public record Link(String traceId, String spanId, List<Attribute> attributes) {}

  /** The service name from its resource. */
  public String service() {
    return resource.stream()
        .filter(attribute -> attribute.key().equals("service.name"))
        .map(Attribute::value)
        .filter(FieldValue.Text.class::isInstance)
        .map(value -> ((FieldValue.Text) value).text())
        .findFirst()
        .orElse("unknown_service");
  }

  long endUnixNanos() {
    return startUnixNanos + Math.max(0, durationNanos);
  }
}
