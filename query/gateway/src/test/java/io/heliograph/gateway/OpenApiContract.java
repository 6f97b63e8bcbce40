package io.heliograph.gateway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The operations of an OpenAPI document, and a validator for the subset of JSON Schema that
 * Prometheus's document uses. Immutable.
 */
public final class OpenApiContract {

  private final Map<?, ?> document;

  private OpenApiContract(Map<?, ?> document) {
    this.document = document;
  }

  public static OpenApiContract read(Path file) throws IOException {
    return new OpenApiContract((Map<?, ?>) parse(Files.readString(file)));
  }

  /** Reads YAML, or JSON as its subset. */
  private static Object parse(String text) {
    return new Load(LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build())
        .loadFromString(text);
  }

  /**
   * A path with a method.
   *
   * @param members the members of the operation's OpenAPI description
   */
  public record Operation(String path, String method, Map<?, ?> members) {

    @Override
    public String toString() {
      return method.toUpperCase(java.util.Locale.ROOT) + " " + path;
    }
  }

  /**
   * A parameter of an operation, in its address or its form.
   *
   * @param examples the example values
   */
  public record Parameter(String name, boolean isRequired, List<String> examples) {}

  public List<Operation> operations() {
    List<Operation> operations = new ArrayList<>();
    member(document, "paths")
        .forEach((path, methods) ->
            ((Map<?, ?>) methods)
                .forEach((method, members) ->
                    operations.add(
                        new Operation(path.toString(), method.toString(), (Map<?, ?>) members))));
    return operations;
  }

  private static Map<?, ?> member(Map<?, ?> of, String name) {
    return of.get(name) instanceof Map<?, ?> members ? members : Map.of();
  }

  public List<Parameter> parameters(Operation operation) {
    List<Parameter> parameters = new ArrayList<>();
    if (operation.members().get("parameters") instanceof List<?> inAddress) {
      for (Object one : inAddress) {
        Map<?, ?> parameter = (Map<?, ?>) one;
        List<String> examples = new ArrayList<>();
        member(parameter, "examples")
            .forEach((name, example) -> examples.addAll(texts(((Map<?, ?>) example).get("value"))));
        parameters.add(
            new Parameter(
                text(parameter, "name"), Boolean.TRUE.equals(parameter.get("required")), examples));
      }
    }
    Map<?, ?> form = resolved(content(member(operation.members(), "requestBody")));
    member(form, "properties")
        .forEach((name, schema) ->
            parameters.add(
                new Parameter(
                    name.toString(),
                    form.get("required") instanceof List<?> required && required.contains(name),
                    texts(((Map<?, ?>) schema).get("example")))));
    return parameters;
  }

  private static List<String> texts(@Nullable Object value) {
    return value instanceof List<?> values
        ? values.stream().map(String::valueOf).toList()
        : value == null ? List.of() : List.of(value.toString());
  }

  private static String text(Map<?, ?> of, String name) {
    return String.valueOf(of.get(name));
  }

  private static Map<?, ?> content(Map<?, ?> body) {
    return member(body, "content").values().stream()
        .map(type -> member((Map<?, ?>) type, "schema"))
        .findFirst()
        .orElse(Map.of());
  }

  private Map<?, ?> resolved(Map<?, ?> schema) {
    if (!(schema.get("$ref") instanceof String reference)) {
      return schema;
    }
    Map<?, ?> found = document;
    for (String name : reference.substring("#/".length()).split("/")) {
      found = member(found, name);
    }
    return found;
  }

  /** The body's violations of the response schema for this operation and status; empty if none. */
  public List<String> violations(Operation operation, int status, String body) {
    Map<?, ?> responses = member(operation.members(), "responses");
    Map<?, ?> response =
        responses.containsKey("" + status)
            ? member(responses, "" + status)
            : member(responses, "default");
    List<String> violations = new ArrayList<>();
    check(content(resolved(response)), parse(body), "$", violations);
    return violations;
  }

  private void check(Map<?, ?> reference, Object value, String at, List<String> violations) {
    Map<?, ?> schema = resolved(reference);
    if (schema.get("type") instanceof String type && !isOf(type, value)) {
      violations.add(at + ": " + value + " (expected: " + type + ")");
      return;
    }
    if (schema.get("enum") instanceof List<?> allowed && !allowed.contains(value)) {
      violations.add(at + ": " + value + " (expected: one of " + allowed + ")");
    }
    for (String choice : List.of("anyOf", "oneOf")) {
      if (schema.get(choice) instanceof List<?> schemas) {
        choose(schemas, value, at, violations);
      }
    }
    if (value instanceof Map<?, ?> members) {
      checkMembers(schema, members, at, violations);
    }
    if (value instanceof Collection<?> elements) {
      checkElements(schema, elements, at, violations);
    }
  }

  private static boolean isOf(String type, Object value) {
    return switch (type) {
      case "object" -> value instanceof Map;
      case "array" -> value instanceof Collection;
      case "string" -> value instanceof String;
      case "boolean" -> value instanceof Boolean;
      case "integer" -> value instanceof Integer || value instanceof Long;
      case "number" -> value instanceof Number;
      default -> throw new IllegalArgumentException("type of a schema: " + type);
    };
  }

  private void choose(List<?> schemas, Object value, String at, List<String> violations) {
    List<String> all = new ArrayList<>();
    for (Object schema : schemas) {
      List<String> own = new ArrayList<>();
      check((Map<?, ?>) schema, value, at, own);
      if (own.isEmpty()) {
        return;
      }
      all.addAll(own);
    }
    violations.add(at + ": fits none of " + schemas.size() + " schemas: " + all);
  }

  private void checkMembers(
      Map<?, ?> schema, Map<?, ?> members, String at, List<String> violations) {
    if (schema.get("required") instanceof List<?> required) {
      required.stream()
          .filter(name -> !members.containsKey(name))
          .forEach(name -> violations.add(at + ": " + name + " is missing"));
    }
    Map<?, ?> known = member(schema, "properties");
    members.forEach((name, value) -> {
      String path = at + "." + name;
      if (known.get(name) instanceof Map<?, ?> own) {
        check(own, value, path, violations);
      } else if (schema.get("additionalProperties") instanceof Map<?, ?> others) {
        check(others, value, path, violations);
      } else if (Objects.equals(schema.get("additionalProperties"), false)) {
        violations.add(path + ": is not in the schema");
      }
    });
  }

  private void checkElements(
      Map<?, ?> schema, Collection<?> elements, String at, List<String> violations) {
    if ((schema.get("minItems") instanceof Integer least && elements.size() < least)
        || (schema.get("maxItems") instanceof Integer most && elements.size() > most)) {
      violations.add(at + ": " + elements.size() + " elements");
    }
    if (schema.get("items") instanceof Map<?, ?> items) {
      int place = 0;
      for (Object element : elements) {
        check(items, element, at + "[" + place++ + "]", violations);
      }
    }
  }
}
