package io.heliograph.syntax.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/**
 * A mapping in a YAML file. Accessors treat an absent or null field as empty, and throw a {@link
 * FileSyntaxException} for a field of the wrong type. Immutable.
 */
public final class YamlMapping {

  /** The YAML merge key, which includes the fields of another mapping. */
  private static final String MERGE = "<<";

  /** Merges of merges can grow exponentially, or form a cycle. */
  private static final int MERGES_MAX = 100;

  /**
   * A key and its value.
   *
   * @param position the position of the key
   */
  public record Field(String name, FilePosition position, YamlValue value) {}

  private final FilePosition position;
  private final Map<String, Field> fields;

  YamlMapping(YamlValue value) {
    this.position = value.position();
    this.fields = value.isNull() ? Map.of() : mergedFields(value);
  }

  /**
   * Parses a file with a single document.
   *
   * @throws FileSyntaxException if it is not valid YAML, is not a mapping, or has several documents
   */
  public static YamlMapping parse(String text) {
    List<YamlMapping> documents = parseAll(text);
    if (documents.size() > 1) {
      throw new FileSyntaxException(
          documents.get(1).position, "more than one YAML document (expected: one)");
    }
    return documents.isEmpty() ? new YamlMapping(new FilePosition(1, 1)) : documents.getFirst();
  }

  /**
   * Parses all documents of a file, skipping empty ones.
   *
   * @throws FileSyntaxException if it is not valid YAML, or a document is not a mapping
   */
  public static List<YamlMapping> parseAll(String text) {
    return YamlValue.parseAll(text).stream().map(YamlMapping::new).toList();
  }

  private YamlMapping(FilePosition position) {
    this.position = position;
    this.fields = Map.of();
  }

  /** A mapping's own fields take precedence, then those of its merges, depth first. */
  private static Map<String, Field> mergedFields(YamlValue value) {
    Map<String, Field> fields = new LinkedHashMap<>();
    List<YamlValue> pending = new ArrayList<>(List.of(value));
    for (int count = 0; !pending.isEmpty(); count++) {
      if (count > MERGES_MAX) {
        throw value.error("too many merged mappings (expected: at most " + MERGES_MAX + ")");
      }
      YamlValue source = pending.removeFirst();
      if (!source.isNull()) {
        List<YamlValue> merged = new ArrayList<>();
        ownFields(source, merged).forEach(fields::putIfAbsent);
        pending.addAll(0, merged);
      }
    }
    return fields;
  }

  /**
   * @param merged receives the values of the merge keys
   */
  private static Map<String, Field> ownFields(YamlValue value, List<YamlValue> merged) {
    if (!(value.node() instanceof MappingNode mapping)) {
      throw value.error("no fields (expected: a mapping of 'name: value', with a space after ':')");
    }
    if (mapping.isRecursive()) {
      throw value.error("recursive alias (expected: an alias of another mapping)");
    }
    Map<String, Field> fields = new LinkedHashMap<>();
    for (NodeTuple tuple : mapping.getValue()) {
      YamlValue key = new YamlValue(tuple.getKeyNode());
      Field field = new Field(key.text(), key.position(), new YamlValue(tuple.getValueNode()));
      if (field.name.equals(MERGE)) {
        merged.addAll(field.value.items());
        continue;
      }
      Field first = fields.putIfAbsent(field.name, field);
      if (first != null) {
        throw key.error(
            "duplicate key: %s, first on line %d (expected: unique keys)"
                .formatted(field.name, first.position.line()));
      }
    }
    return fields;
  }

  /** All fields, including merged ones and those whose value is null. */
  public List<Field> fields() {
    return List.copyOf(fields.values());
  }

  /** Where the mapping begins. */
  public FilePosition position() {
    return position;
  }

  /** The position of a field's value; that of the mapping if there is no value. */
  public FilePosition position(String field) {
    return value(field).map(YamlValue::position).orElse(position);
  }

  /**
   * Rejects unknown fields.
   *
   * @throws FileSyntaxException if a field's name is not in the list
   */
  public void requireOnly(List<String> names) {
    fields.forEach((name, field) -> {
      if (!names.contains(name)) {
        throw new FileSyntaxException(
            field.position,
            "unknown field " + name + " (expected: one of " + String.join(", ", names) + ")");
      }
    });
  }

  private Optional<YamlValue> value(String field) {
    return Optional.ofNullable(fields.get(field))
        .map(Field::value)
        .filter(value -> !value.isNull());
  }

  /** A scalar as written, even if it looks like a number; empty if it is absent. */
  public String text(String field) {
    return value(field).map(YamlValue::text).orElse("");
  }

  /** One of the {@link BooleanValues}, false if it is absent. */
  public boolean flag(String field) {
    return parsed(
            field,
            text -> text.isEmpty() ? Optional.of(false) : BooleanValues.parse(text),
            "true or false")
        .orElse(false);
  }

  /** A whole number, 0 if it is absent. */
  public int count(String field) {
    String text = text(field);
    try {
      return text.isEmpty() ? 0 : Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw error(field, text, "a whole number");
    }
  }

  /**
   * Parses a scalar with a custom parser.
   *
   * @param parser returns empty for invalid input
   * @param expected describes valid input in the error message
   */
  public <T> Optional<T> parsed(
      String field, Function<String, Optional<T>> parser, String expected) {
    return value(field)
        .map(YamlValue::text)
        .map(text -> parser.apply(text).orElseThrow(() -> error(field, text, expected)));
  }

  /** A list of strings. */
  public List<String> texts(String field) {
    return items(field).stream().map(YamlValue::text).toList();
  }

  /** A nested mapping. */
  public YamlMapping mapping(String field) {
    return value(field).map(YamlMapping::new).orElseGet(() -> new YamlMapping(position));
  }

  /** A list of mappings. */
  public List<YamlMapping> mappings(String field) {
    return items(field).stream().map(YamlMapping::new).toList();
  }

  private List<YamlValue> items(String field) {
    Optional<YamlValue> value = value(field);
    if (value.isPresent() && !value.get().isList()) {
      throw value.get().error(field + " (expected: a list)");
    }
    return value.map(YamlValue::items).orElse(List.of());
  }

  /** A mapping from names to strings. */
  public SortedMap<String, String> pairs(String field) {
    SortedMap<String, String> pairs = new TreeMap<>();
    YamlMapping mapping = mapping(field);
    mapping.fields.keySet().forEach(name -> pairs.put(name, mapping.text(name)));
    return pairs;
  }

  private FileSyntaxException error(String field, String text, String expected) {
    return new FileSyntaxException(
        position(field), field + ": '" + text + "' (expected: " + expected + ")");
  }
}
