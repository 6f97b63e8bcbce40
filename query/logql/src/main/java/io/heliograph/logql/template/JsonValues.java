package io.heliograph.logql.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.text.JsonCursor;
import io.heliograph.templates.TemplateValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts JSON to template values. Confined to one thread. */
final class JsonValues {

  private final JsonCursor cursor = new JsonCursor();

  private JsonValues(String json) {
    byte[] utf8 = json.getBytes(UTF_8);
    cursor.begin(utf8, 0, utf8.length);
  }

  /** Parses a document. Returns an empty string if it is malformed. */
  static Object parse(String json) {
    JsonValues values = new JsonValues(json);
    Object value = values.value();
    return values.cursor.isComplete() ? value : "";
  }

  private Object value() {
    return switch (cursor.kind()) {
      case OBJECT -> object();
      case ARRAY -> array();
      case STRING -> scalar();
      case NUMBER -> number(scalar());
      case BOOLEAN -> Boolean.valueOf(scalar());
      default -> {
        cursor.skip();
        yield TemplateValues.NIL;
      }
    };
  }

  private Map<String, Object> object() {
    Map<String, Object> object = new TreeMap<>();
    cursor.enter();
    while (cursor.nextKey()) {
      String key = cursor.decoded();
      object.put(key, value());
    }
    return object;
  }

  private List<Object> array() {
    List<Object> array = new ArrayList<>();
    cursor.enter();
    while (cursor.nextElement()) {
      array.add(value());
    }
    return array;
  }

  private String scalar() {
    return cursor.scalar() ? cursor.decoded() : "";
  }

  private static Object number(String text) {
    return text.isEmpty() ? 0.0 : Double.parseDouble(text);
  }
}
