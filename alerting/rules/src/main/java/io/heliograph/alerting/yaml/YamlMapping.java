package io.heliograph.alerting.yaml;

import io.heliograph.promql.syntax.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Fields of a YAML file. Accessors take a field that is absent or null as an empty one, and throw a
 * {@link YamlException} for one of another kind. Immutable.
 */
public final class YamlMapping {

  /** A key that brings the fields of another mapping along. */
  private static final String MERGE = "<<";

  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

  private record Field(Place place, Node value) {}

  private final Place place;
  private final Map<String, Field> fields;

  private YamlMapping(Node node) {
    this.place = Place.of(node.getStartMark());
    this.fields = isNull(node) ? Map.of() : fields(node);
  }

  /**
   * Reads a file's text.
   *
   * @throws YamlException if it is no YAML, no mapping, or several documents
   */
  public static YamlMapping parse(String text) {
    List<YamlMapping> documents = parseAll(text);
    if (documents.size() > 1) {
      throw new YamlException(documents.get(1).place, "a second document (expected: one)");
    }
    return documents.isEmpty() ? new YamlMapping(new Place(1, 1)) : documents.getFirst();
  }

  /**
   * Reads the documents of a file's text, without the empty ones.
   *
   * @throws YamlException if it is no YAML, or a document is no mapping
   */
  public static List<YamlMapping> parseAll(String text) {
    try {
      List<YamlMapping> documents = new ArrayList<>();
      for (Node node : new Compose(LoadSettings.builder().build()).composeAllFromString(text)) {
        if (!isNull(node)) {
          documents.add(new YamlMapping(node));
        }
      }
      return documents;
    } catch (MarkedYamlEngineException e) {
      throw new YamlException(Place.of(e.getProblemMark()), "no YAML: " + e.getProblem());
    } catch (YamlEngineException e) {
      throw new YamlException(new Place(1, 1), "no YAML: " + e.getMessage());
    }
  }

  private YamlMapping(Place place) {
    this.place = place;
    this.fields = Map.of();
  }

  private static Map<String, Field> fields(Node node) {
    if (!(node instanceof MappingNode mapping)) {
      throw error(node, "no fields (expected: name: value)");
    }
    if (node.isRecursive()) {
      throw error(node, "fields that contain themselves (expected: an alias of other fields)");
    }
    Map<String, Field> fields = new LinkedHashMap<>();
    List<Node> merged = new ArrayList<>();
    for (NodeTuple tuple : mapping.getValue()) {
      String name = text(tuple.getKeyNode());
      Field field = new Field(Place.of(tuple.getKeyNode().getStartMark()), tuple.getValueNode());
      if (name.equals(MERGE)) {
        merged.add(field.value);
      } else if (fields.put(name, field) != null) {
        throw new YamlException(field.place, "field " + name + " (expected: once)");
      }
    }
    for (Node other : merged) {
      List<Node> sources = other instanceof SequenceNode list ? list.getValue() : List.of(other);
      sources.forEach(source -> fields(source).forEach(fields::putIfAbsent));
    }
    return fields;
  }

  /** Where the mapping begins. */
  public Place place() {
    return place;
  }

  /** Where a field's value begins; the mapping's place if there is none. */
  public Place place(String field) {
    return value(field).map(value -> Place.of(value.getStartMark())).orElse(place);
  }

  /**
   * Refuses fields of other names.
   *
   * @throws YamlException if there is one
   */
  public void requireOnly(List<String> names) {
    fields.forEach((name, field) -> {
      if (!names.contains(name)) {
        throw new YamlException(
            field.place, "field " + name + " (expected: one of " + String.join(", ", names) + ")");
      }
    });
  }

  private Optional<Node> value(String field) {
    return Optional.ofNullable(fields.get(field)).map(Field::value).filter(node -> !isNull(node));
  }

  /** A text, or what is written where a number or something else stands. */
  public String text(String field) {
    return value(field).map(YamlMapping::text).orElse("");
  }

  /** {@code true} or {@code false}. */
  public boolean flag(String field) {
    String text = text(field);
    return switch (text) {
      case "true" -> true;
      case "false", "" -> false;
      default -> throw error(field, text, "true or false");
    };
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

  /** A duration such as {@code 5m}. */
  public Optional<Duration> duration(String field) {
    return value(field)
        .map(YamlMapping::text)
        .map(text ->
            (text.equals("0") ? Optional.of(0L) : Durations.millis(text))
                .map(Duration::ofMillis)
                .orElseThrow(() -> error(field, text, "a duration such as 5m")));
  }

  /** A list of texts. */
  public List<String> texts(String field) {
    return items(field).stream().map(YamlMapping::text).toList();
  }

  /** The fields within a field. */
  public YamlMapping mapping(String field) {
    return value(field).map(YamlMapping::new).orElseGet(() -> new YamlMapping(place));
  }

  /** A list of mappings. */
  public List<YamlMapping> mappings(String field) {
    return items(field).stream().map(YamlMapping::new).toList();
  }

  private List<Node> items(String field) {
    Optional<Node> value = value(field);
    if (value.isEmpty()) {
      return List.of();
    }
    if (value.get() instanceof SequenceNode list) {
      return list.getValue();
    }
    throw error(value.get(), field + " (expected: a list)");
  }

  /** Names with a text each. */
  public SortedMap<String, String> pairs(String field) {
    SortedMap<String, String> pairs = new TreeMap<>();
    value(field)
        .ifPresent(node ->
            fields(node)
                .forEach((name, value) ->
                    pairs.put(name, isNull(value.value) ? "" : text(value.value))));
    return pairs;
  }

  private static boolean isNull(Node node) {
    return node instanceof ScalarNode scalar
        && scalar.getScalarStyle() == ScalarStyle.PLAIN
        && NULLS.contains(scalar.getValue());
  }

  private static String text(Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue();
    }
    throw error(node, "a list or fields (expected: a text or a number)");
  }

  private static YamlException error(Node node, String problem) {
    return new YamlException(Place.of(node.getStartMark()), problem);
  }

  private YamlException error(String field, String text, String expected) {
    return new YamlException(place(field), field + ": '" + text + "' (expected: " + expected + ")");
  }
}
