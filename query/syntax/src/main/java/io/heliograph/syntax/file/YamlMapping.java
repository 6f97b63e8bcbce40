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
 * Fields of a YAML file. Accessors take a field that is absent or null as an empty one, and throw a
 * {@link FileSyntaxException} for one of another kind. Immutable.
 */
public final class YamlMapping {

  /** A key that brings the fields of another mapping along. */
  private static final String MERGE = "<<";

  /**
   * A key and its value.
   *
   * @param place of the key
   */
  public record Field(String name, Place place, YamlValue value) {}

  private final Place place;
  private final Map<String, Field> fields;

  YamlMapping(YamlValue value) {
    this.place = value.place();
    this.fields = value.isNull() ? Map.of() : fieldsOf(value);
  }

  /**
   * Reads a file's text.
   *
   * @throws FileSyntaxException if it is no YAML, no mapping, or several documents
   */
  public static YamlMapping parse(String text) {
    List<YamlMapping> documents = parseAll(text);
    if (documents.size() > 1) {
      throw new FileSyntaxException(documents.get(1).place, "a second document (expected: one)");
    }
    return documents.isEmpty() ? new YamlMapping(new Place(1, 1)) : documents.getFirst();
  }

  /**
   * Reads the documents of a file's text, without the empty ones.
   *
   * @throws FileSyntaxException if it is no YAML, or a document is no mapping
   */
  public static List<YamlMapping> parseAll(String text) {
    return YamlText.documents(text).stream()
        .map(YamlValue::new)
        .filter(document -> !document.isNull())
        .map(YamlMapping::new)
        .toList();
  }

  private YamlMapping(Place place) {
    this.place = place;
    this.fields = Map.of();
  }

  private static Map<String, Field> fieldsOf(YamlValue value) {
    if (!(value.node() instanceof MappingNode mapping)) {
      throw value.error("no fields (expected: a mapping of 'name: value', with a space after ':')");
    }
    if (mapping.isRecursive()) {
      throw value.error("fields that contain themselves (expected: an alias of other fields)");
    }
    Map<String, Field> fields = new LinkedHashMap<>();
    List<YamlValue> merged = new ArrayList<>();
    for (NodeTuple tuple : mapping.getValue()) {
      YamlValue key = new YamlValue(tuple.getKeyNode());
      Field field = new Field(key.text(), key.place(), new YamlValue(tuple.getValueNode()));
      if (field.name.equals(MERGE)) {
        merged.addAll(field.value.items());
        continue;
      }
      Field first = fields.putIfAbsent(field.name, field);
      if (first != null) {
        throw key.error(
            "duplicate key: %s, first on line %d (expected: once)"
                .formatted(field.name, first.place.line()));
      }
    }
    merged.forEach(source -> source.mapping().fields.forEach(fields::putIfAbsent));
    return fields;
  }

  /** All fields, including merged ones and those whose value is null. */
  public List<Field> fields() {
    return List.copyOf(fields.values());
  }

  /** Where the mapping begins. */
  public Place place() {
    return place;
  }

  /** Where a field's value begins; the mapping's place if there is none. */
  public Place place(String field) {
    return value(field).map(YamlValue::place).orElse(place);
  }

  /**
   * Refuses fields of other names.
   *
   * @throws FileSyntaxException if there is one
   */
  public void requireOnly(List<String> names) {
    fields.forEach((name, field) -> {
      if (!names.contains(name)) {
        throw new FileSyntaxException(
            field.place, "field " + name + " (expected: one of " + String.join(", ", names) + ")");
      }
    });
  }

  private Optional<YamlValue> value(String field) {
    return Optional.ofNullable(fields.get(field))
        .map(Field::value)
        .filter(value -> !value.isNull());
  }

  /** A text, or what is written where a number or something else stands. */
  public String text(String field) {
    return value(field).map(YamlValue::text).orElse("");
  }

  /** One of the {@link Switches}, false if it is absent. */
  public boolean flag(String field) {
    return parsed(
            field,
            text -> text.isEmpty() ? Optional.of(false) : Switches.parse(text),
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
   * A scalar in a syntax of the caller.
   *
   * @param parser returns empty for invalid text
   * @param expected describes valid text in the error
   */
  public <T> Optional<T> parsed(
      String field, Function<String, Optional<T>> parser, String expected) {
    return value(field)
        .map(YamlValue::text)
        .map(text -> parser.apply(text).orElseThrow(() -> error(field, text, expected)));
  }

  /** A list of texts. */
  public List<String> texts(String field) {
    return items(field).stream().map(YamlValue::text).toList();
  }

  /** The fields within a field. */
  public YamlMapping mapping(String field) {
    return value(field).map(YamlMapping::new).orElseGet(() -> new YamlMapping(place));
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

  /** Names with a text each. */
  public SortedMap<String, String> pairs(String field) {
    SortedMap<String, String> pairs = new TreeMap<>();
    YamlMapping mapping = mapping(field);
    mapping.fields.keySet().forEach(name -> pairs.put(name, mapping.text(name)));
    return pairs;
  }

  private FileSyntaxException error(String field, String text, String expected) {
    return new FileSyntaxException(
        place(field), field + ": '" + text + "' (expected: " + expected + ")");
  }
}
