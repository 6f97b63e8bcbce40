package io.heliograph.cli.tool;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.definition.ProtoComments;
import io.heliograph.api.definition.RequestField;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.text.TimeParser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The arguments of a tool: their JSON Schema, and the request fields that they set. An argument for
 * a field takes its type, its values and its default description from the {@code .proto} file.
 * Every tool takes {@code max_bytes}. Not changed after the tool is created.
 */
final class Schema {

  private static final ProtoComments COMMENTS = new ProtoComments();

  private final List<Descriptor> requests;
  private final Map<String, Object> properties = new LinkedHashMap<>();
  private final List<String> required = new ArrayList<>();

  /** By field name: the field's value in a call, or empty if its argument is absent. */
  private final Map<String, Function<ToolArguments, Optional<Object>>> fields = new HashMap<>();

  private Function<ToolArguments, TimeRange> range = ToolArguments::openRange;
  private ToIntFunction<ToolArguments> limit = _ -> Integer.MAX_VALUE;

  /**
   * @param requests the requests that {@link ToolArguments#fill} may be called with
   */
  Schema(Descriptor... requests) {
    this.requests = List.of(requests);
  }

  /** An argument for the request field of this name, described by the field's comment. */
  Schema field(String name) {
    return field(name, COMMENTS.of(find(name).field()));
  }

  Schema field(String name, String description) {
    return renamedField(name, name, description);
  }

  Schema requiredField(String name, String description) {
    required.add(name);
    return field(name, description);
  }

  /** An argument for a field of another name. It has one value, even for a repeated field. */
  Schema renamedField(String name, String fieldName, String description) {
    RequestField field = find(fieldName);
    fields.put(fieldName, arguments -> arguments.value(name, field));
    return switch (field.field().getJavaType()) {
      case ENUM -> choice(name, description, field.choices().toArray(String[]::new));
      case BOOLEAN -> typed(name, "boolean", description);
      case INT -> typed(name, "integer", description);
      case FLOAT, DOUBLE -> typed(name, "number", description);
      case STRING, LONG -> text(name, description);
      case MESSAGE, BYTE_STRING ->
          throw new IllegalArgumentException(fieldName + " is neither a scalar nor an enum");
    };
  }

  /**
   * The argument for the field {@code limit}, and for the rows of each list. A model's context
   * needs less than the API allows.
   */
  Schema limit(int fallback, int max, String description) {
    limit = arguments -> arguments.count("limit", fallback, max);
    fields.put("limit", arguments -> Optional.of(limitOf(arguments)));
    properties.put("limit", count(fallback, max, description));
    return this;
  }

  /**
   * The arguments for the field {@code range}, which always gets both bounds.
   *
   * @param fallback the length of the range without {@code since}, such as 1h
   */
  Schema range(String fallback) {
    Duration length = TimeParser.duration(fallback);
    range = arguments -> arguments.range(length);
    return openRange(fallback);
  }

  /**
   * The arguments for the field {@code range}, whose defaults are left to the server.
   *
   * @param fallback describes the default range, which applies without {@code since}
   */
  Schema openRange(String fallback) {
    fields.put("range", arguments -> Optional.of(arguments.range()));
    return text(
            "since",
            "Start of the time range: a duration before now such as 15m, 2h or 7d, or a "
                + "time in UTC such as 2026-10-02T09:30:00. Default: "
                + fallback
                + ".")
        .text("until", "End of the time range, in the same format. Default: now.");
  }

  /** An argument that the tool reads itself, as are those of the next three methods. */
  Schema text(String name, String description) {
    return typed(name, "string", description);
  }

  Schema requiredText(String name, String description) {
    required.add(name);
    return text(name, description);
  }

  Schema texts(String name, String description) {
    properties.put(
        name,
        Map.of("type", "array", "items", Map.of("type", "string"), "description", description));
    return this;
  }

  Schema choice(String name, String description, String... values) {
    properties.put(
        name, Map.of("type", "string", "enum", List.of(values), "description", description));
    return this;
  }

  /** The arguments that narrow all requests of a call to one namespace or team. */
  Schema filter() {
    return text(ToolArguments.NAMESPACE, "Only services with this service.namespace.")
        .text(ToolArguments.TEAM, "Only services of this team.");
  }

  boolean hasFilter() {
    return properties.containsKey(ToolArguments.TEAM);
  }

  int limitOf(ToolArguments arguments) {
    return limit.applyAsInt(arguments);
  }

  Map<String, Object> toJson() {
    Map<String, Object> all = new LinkedHashMap<>(properties);
    all.put(
        ToolArguments.MAX_BYTES,
        count(
            BoundedPage.DEFAULT_BYTES,
            BoundedPage.MAX_BYTES,
            "Maximum length of the response. Anything beyond it is omitted, and the response says so."));
    return Map.of(
        "type", "object", "properties", all, "required", required, "additionalProperties", false);
  }

  boolean isRequired(String name) {
    return required.contains(name);
  }

  TimeRange rangeOf(ToolArguments arguments) {
    return range.apply(arguments);
  }

  void fill(Message.Builder request, ToolArguments arguments) {
    if (!requests.contains(request.getDescriptorForType())) {
      throw new IllegalArgumentException(
          request.getDescriptorForType().getName() + " is not a request of this schema");
    }
    for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
      fields
          .getOrDefault(field.getName(), _ -> Optional.empty())
          .apply(arguments)
          .ifPresent(value -> new RequestField(List.of(field)).set(request, value));
    }
  }

  /** The field of this name in the first request that has one. */
  private RequestField find(String name) {
    return requests.stream()
        .map(request -> request.findFieldByName(name))
        .filter(Objects::nonNull)
        .map(field -> new RequestField(List.of(field)))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("no request of the tool has a field " + name));
  }

  private Schema typed(String name, String type, String description) {
    properties.put(name, Map.of("type", type, "description", description));
    return this;
  }

  private static Map<String, Object> count(int fallback, int max, String description) {
    return Map.of(
        "type", "integer",
        "minimum", 1,
        "maximum", max,
        "default", fallback,
        "description", description);
  }
}
