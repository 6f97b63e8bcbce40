package io.heliograph.cli.tool;

import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.heliograph.api.definition.RequestField;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.ServiceFilter;
import io.heliograph.cli.text.TimeParser;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of a tool call. Confined to one call.
 *
 * @param values the parsed JSON values, by name
 * @param now the reference for relative times
 */
record ToolArguments(Schema schema, Map<String, Object> values, Instant now) {

  static final String MAX_BYTES = "max_bytes";
  static final String TEAM = "team";

  /** In {@code list_hosts}, "namespace" is the Kubernetes namespace of a pod. */
  static final String NAMESPACE = "service_namespace";

  Optional<ServiceFilter> filter() {
    String namespace = text(NAMESPACE);
    String team = text(TEAM);
    if (team.isEmpty()) {
      return namespace.isEmpty()
          ? Optional.empty()
          : Optional.of(ServiceFilter.namespace(namespace));
    }
    if (!namespace.isEmpty()) {
      throw new BadArgumentException(TEAM, "give only one of " + NAMESPACE + " and " + TEAM);
    }
    return Optional.of(ServiceFilter.team(team));
  }

  /** Creates the page for the response, with the requested limits. */
  BoundedPage page() {
    return new BoundedPage(
        count(MAX_BYTES, BoundedPage.DEFAULT_BYTES, BoundedPage.MAX_BYTES),
        schema.limitOf(this),
        schema.hasFilter());
  }

  /** Sets each field of a request for which the schema has an argument. */
  <B extends Message.Builder> B fill(B request) {
    schema.fill(request, this);
    return request;
  }

  /** Parses an argument as the value of a field. Empty if the argument is absent or blank. */
  Optional<Object> value(String name, RequestField field) {
    boolean isString = field.field().getJavaType() == JavaType.STRING;
    String text = isString ? text(name) : String.valueOf(values.getOrDefault(name, "")).strip();
    if (text.isEmpty() && schema.isRequired(name)) {
      throw new BadArgumentException(name, "missing (expected: " + field.expected() + ")");
    }
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(field.parse(text));
    } catch (IllegalArgumentException e) {
      throw new BadArgumentException(name, String.valueOf(e.getMessage()));
    }
  }

  /** Returns a string argument, or an empty string if it is absent. */
  String text(String name) {
    Object value = values.getOrDefault(name, "");
    if (value instanceof String text) {
      return text.strip();
    }
    throw new BadArgumentException(name, value + " (expected: a string)");
  }

  String requiredText(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      throw new BadArgumentException(name, "missing (expected: a string)");
    }
    return text;
  }

  List<String> texts(String name) {
    return values.getOrDefault(name, List.of()) instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of(text(name));
  }

  /** Returns an integer argument from 1 to {@code max}, or {@code fallback} if it is absent. */
  int count(String name, int fallback, int max) {
    Object value = values.getOrDefault(name, fallback);
    if (value instanceof Number number
        && number.doubleValue() == number.intValue()
        && number.intValue() >= 1
        && number.intValue() <= max) {
      return number.intValue();
    }
    throw new BadArgumentException(name, value + " (expected: 1 to " + max + ")");
  }

  /** Returns the time range, with the default that the schema declares. */
  TimeRange range() {
    return schema.rangeOf(this);
  }

  /** Returns the time range. A bound that is absent is 0. */
  TimeRange openRange() {
    return TimeRange.newBuilder()
        .setStartUnixNano(text("since").isEmpty() ? 0 : time("since"))
        .setEndUnixNano(text("until").isEmpty() ? 0 : time("until"))
        .build();
  }

  /**
   * Returns a range with both bounds set. Without {@code since}, its length is {@code fallback}.
   */
  TimeRange range(Duration fallback) {
    long end = text("until").isEmpty() ? TimeParser.unixNanos(now) : time("until");
    long start = text("since").isEmpty() ? Math.max(1, end - fallback.toNanos()) : time("since");
    if (start >= end) {
      throw new BadArgumentException("since", text("since") + " (expected: before the end)");
    }
    return TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(end).build();
  }

  private long time(String name) {
    try {
      return TimeParser.time(text(name), now);
    } catch (IllegalArgumentException e) {
      throw new BadArgumentException(name, String.valueOf(e.getMessage()));
    }
  }

  Duration duration(String name, Duration fallback) {
    try {
      return text(name).isEmpty() ? fallback : TimeParser.duration(text(name));
    } catch (IllegalArgumentException e) {
      throw new BadArgumentException(name, String.valueOf(e.getMessage()));
    }
  }
}
