package io.heliograph.gateway.loki;

import io.heliograph.api.v1.QueriedLine;
import io.heliograph.gateway.bridge.JsonResponseWriter;
import io.heliograph.logql.pipeline.JsonPaths;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.core.JsonGenerator;

/**
 * Collects the fields of lines other than stream labels: structured metadata and parsed labels.
 * Confined to one thread.
 */
final class DetectedFields {

  private static final class Field {
    final Set<String> values = new TreeSet<>();
    final Set<String> parsers = new TreeSet<>();
    List<String> path = List.of();
  }

  private final Map<String, Field> fields = new TreeMap<>();

  private Field add(String name, String value) {
    Field field = fields.computeIfAbsent(name, key -> new Field());
    field.values.add(value);
    return field;
  }

  /** Adds a line's structured metadata. */
  void addStored(QueriedLine line) {
    line.getMetadataMap().forEach(this::add);
  }

  /** Adds the labels parsed from a logfmt line. */
  void addLogfmt(QueriedLine line) {
    line.getParsedMap().forEach((name, value) -> add(name, value).parsers.add("logfmt"));
  }

  /** Adds the labels parsed from a JSON line, with their JSON paths. */
  void addJson(QueriedLine line) {
    Map<String, List<String>> paths = JsonPaths.of(line.getLine());
    line.getParsedMap()
        .forEach((name, value) -> {
          Field field = add(name, value);
          field.parsers.add("json");
          field.path = paths.getOrDefault(name, field.path);
        });
  }

  /** Returns up to {@code limit} values of a field. */
  List<String> values(String name, int limit) {
    Field field = fields.get(name);
    return field == null ? List.of() : field.values.stream().limit(limit).toList();
  }

  /** Writes up to {@code limit} fields. */
  void write(JsonGenerator out, int limit) {
    out.writeStartArray();
    for (Map.Entry<String, Field> field : fields.entrySet().stream().limit(limit).toList()) {
      write(out, field.getKey(), field.getValue());
    }
    out.writeEndArray();
  }

  private static void write(JsonGenerator out, String name, Field field) {
    out.writeStartObject();
    out.writeStringProperty("label", name);
    out.writeStringProperty("type", DetectedFieldType.of(field.values).text());
    out.writeNumberProperty("cardinality", field.values.size());
    out.writeName("parsers");
    if (field.parsers.isEmpty()) {
      // Clients interpret null as a label that needs no parser.
      out.writeNull();
    } else {
      JsonResponseWriter.writeTexts(out, List.copyOf(field.parsers));
    }
    if (!field.path.isEmpty()) {
      out.writeName("jsonPath");
      JsonResponseWriter.writeTexts(out, field.path);
    }
    out.writeEndObject();
  }
}
