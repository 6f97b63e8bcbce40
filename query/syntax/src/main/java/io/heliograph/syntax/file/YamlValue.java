package io.heliograph.syntax.file;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A scalar, list or mapping of a YAML file. A scalar is its text as written: {@code 007} and {@code
 * 1.10} are never converted to numbers. Immutable.
 */
public final class YamlValue {

  private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
  private static final String TYPOGRAPHIC_QUOTES = "\u2018\u2019\u201A\u201C\u201D\u201E";

  private final Node node;

  YamlValue(Node node) {
    this.node = node;
  }

  /**
   * Parses all documents of a file, skipping empty ones.
   *
   * @throws FileSyntaxException if it is not valid YAML
   */
  public static List<YamlValue> parseAll(String text) {
    return YamlText.documents(text).stream()
        .map(YamlValue::new)
        .filter(document -> !document.isNull())
        .toList();
  }

  Node node() {
    return node;
  }

  /** Where the value begins. */
  public FilePosition position() {
    return FilePosition.of(node.getStartMark());
  }

  /** Whether the value is missing, {@code ~} or {@code null}. */
  public boolean isNull() {
    return node instanceof ScalarNode scalar && scalar.isPlain() && NULLS.contains(text());
  }

  public boolean isList() {
    return node instanceof SequenceNode;
  }

  public boolean isMapping() {
    return node instanceof MappingNode;
  }

  /**
   * The text of a scalar.
   *
   * @throws FileSyntaxException if the value is a list or a mapping
   */
  public String text() {
    if (node instanceof ScalarNode scalar) {
      return scalar.isPlain() ? TextFiles.strip(scalar.getValue()) : scalar.getValue();
    }
    throw error("a list or mapping (expected: a string or a number)");
  }

  /**
   * Like {@link #text}, for a value that is not prose.
   *
   * @throws FileSyntaxException also if a word processor has replaced the quotes around it
   */
  public String literal() {
    String text = text();
    if (node instanceof ScalarNode scalar
        && scalar.isPlain()
        && !text.isEmpty()
        && TYPOGRAPHIC_QUOTES.indexOf(text.charAt(0)) >= 0) {
      throw error("typographic quotes (expected: straight quotes, ' or \")");
    }
    return text;
  }

  /** The items of a list. Any other value is treated as a list of one item. */
  public List<YamlValue> items() {
    return node instanceof SequenceNode list
        ? list.getValue().stream().map(YamlValue::new).toList()
        : List.of(this);
  }

  /**
   * The fields of a mapping; none if the value is null.
   *
   * @throws FileSyntaxException if the value is neither, or has a key twice
   */
  public YamlMapping mapping() {
    return new YamlMapping(this);
  }

  /**
   * The first field with a name in any letter case, unless it is null. Unlike {@link #mapping},
   * this accepts any value, and follows no merge keys.
   */
  public Optional<YamlValue> find(String name) {
    return node instanceof MappingNode mapping
        ? mapping.getValue().stream()
            .filter(field ->
                field.getKeyNode() instanceof ScalarNode key
                    && key.getValue().equalsIgnoreCase(name))
            .map(field -> new YamlValue(field.getValueNode()))
            .filter(value -> !value.isNull())
            .findFirst()
        : Optional.empty();
  }

  /** Creates an error at the position of this value. */
  public FileSyntaxException error(String problem) {
    return new FileSyntaxException(position(), problem);
  }
}
