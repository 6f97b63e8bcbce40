package io.heliograph.cli.tool;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the arguments of a tool in JSON Schema. Every tool takes {@code max_bytes}. */
final class Schema {

  private final Map<String, Object> properties = new LinkedHashMap<>();
  private final List<String> required = new ArrayList<>();

  Schema text(String name, String description) {
    properties.put(name, Map.of("type", "string", "description", description));
    return this;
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

  Schema count(String name, int fallback, int max, String description) {
    properties.put(
        name,
        Map.of(
            "type", "integer",
            "minimum", 1,
            "maximum", max,
            "default", fallback,
            "description", description));
    return this;
  }

  /**
   * @param fallback describes the default range, which applies without {@code since}
   */
  Schema range(String fallback) {
    return text(
            "since",
            "Start of the time range: a duration before now such as 15m, 2h or 7d, or a "
                + "time in UTC such as 2026-10-02T09:30:00. Default: "
                + fallback
                + ".")
        .text("until", "End of the time range, in the same format. Default: now.");
  }

  Map<String, Object> build() {
    count(
        ToolArguments.MAX_BYTES,
        BoundedPage.DEFAULT_BYTES,
        BoundedPage.MAX_BYTES,
        "Maximum length of the response. Anything beyond it is omitted, and the response says so.");
    return Map.of(
        "type",
        "object",
        "properties",
        properties,
        "required",
        required,
        "additionalProperties",
        false);
  }
}
