package io.heliograph.server.ingest;

import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.redaction.RedactionAction;
import io.heliograph.receiver.redaction.RedactionRule;
import io.heliograph.receiver.redaction.RuleRedaction;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.storage.TenantName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Reads the rules of redaction from YAML. Whatever is doubtful stops the start: a rule that is
 * silently of no effect lets personal data through.
 */
final class RulesFile {

  private static final List<String> RULE_FIELDS =
      List.of("name", "tenants", "signals", "keys", "pattern", "action");

  private final Path file;
  private final Set<String> names = new HashSet<>(Set.of(RuleRedaction.UNKNOWN_FIELDS));

  private RulesFile(Path file) {
    this.file = file;
  }

  /**
   * The rules in a file.
   *
   * @param others whose names are taken
   * @throws ConfigException naming the file, the line and what was expected
   */
  static List<RedactionRule> read(Path file, List<RedactionRule> others) {
    RulesFile reader = new RulesFile(file);
    others.forEach(rule -> reader.names.add(rule.name()));
    return reader.rules();
  }

  private List<RedactionRule> rules() {
    Node root = compose().orElseThrow(() -> bad(Optional.empty(), "empty (expected: rules:)"));
    Node rules = required(fields(root, List.of("rules")), "rules", root);
    if (!(rules instanceof SequenceNode list)) {
      throw bad(rules, "rules", "a list");
    }
    return list.getValue().stream().map(this::rule).toList();
  }

  private Optional<Node> compose() {
    try {
      return new Compose(LoadSettings.builder().build())
          .composeInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw bad(Optional.empty(), "cannot be read (expected: a readable file)");
    } catch (MarkedYamlEngineException e) {
      throw bad(
          e.getProblemMark(),
          e.getProblem() + " (expected: YAML, with patterns and * in 'single quotes')");
    } catch (YamlEngineException e) {
      throw bad(Optional.empty(), e.getMessage() + " (expected: YAML in UTF-8 or UTF-16)");
    }
  }

  private RedactionRule rule(Node node) {
    Map<String, Node> fields = fields(node, RULE_FIELDS);
    return new RedactionRule(
        name(required(fields, "name", node)),
        tenants(fields.get("tenants")),
        Set.copyOf(
            each(
                fields.get("signals"),
                "signals",
                signal -> oneOf(signal, "signals", Signal.values(), Signal::label))),
        target(fields, node),
        oneOf(
            required(fields, "action", node),
            "action",
            RedactionAction.values(),
            RedactionAction::label));
  }

  private String name(Node node) {
    String name = text(node, "name");
    if (!name.matches("[\\p{L}\\p{N} ._-]{1,64}")) {
      throw bad(node, "name: " + name, "up to 64 letters, digits, spaces or characters of ._-");
    }
    if (!names.add(name)) {
      throw bad(node, "name: " + name, "one that no other rule has");
    }
    return name;
  }

  private Set<String> tenants(@Nullable Node node) {
    List<String> tenants = each(node, "tenants", this::tenant);
    return tenants.contains("*") ? Set.of() : Set.copyOf(tenants);
  }

  private String tenant(Node node) {
    String tenant = text(node, "tenants");
    if (!TenantName.isValid(tenant) || tenant.startsWith("_")) {
      throw bad(node, "tenants: " + tenant, TenantName.RULE + "; no _ at the start");
    }
    if (tenant.contains("*") && !tenant.equals("*")) {
      throw bad(node, "tenants: " + tenant, "a whole name, or * for all");
    }
    return tenant;
  }

  private RedactionRule.Target target(Map<String, Node> fields, Node rule) {
    Node keys = fields.get("keys");
    Node pattern = fields.get("pattern");
    if ((keys == null) == (pattern == null)) {
      throw bad(
          rule, keys == null ? "neither keys nor pattern" : "keys and pattern", "one of them");
    }
    if (pattern == null) {
      return new RedactionRule.Keys(each(keys, "keys", this::key));
    }
    String expression = text(pattern, "pattern");
    if (expression.contains("\b") || expression.endsWith("\n")) {
      throw bad(pattern, "pattern: has a backspace or ends with a line break", "'single quotes'");
    }
    try {
      return RedactionRule.Words.matching(expression);
    } catch (IllegalArgumentException e) {
      throw bad(pattern.getStartMark(), "pattern: " + e.getMessage());
    }
  }

  private String key(Node node) {
    String key = text(node, "keys");
    if (key.contains(", ")) {
      throw bad(node, "keys: " + key, "a list, such as [a, b]");
    }
    return key;
  }

  private Map<String, Node> fields(Node node, List<String> known) {
    String expected = String.join(", ", known);
    if (!(node instanceof MappingNode mapping)) {
      throw bad(node, "no mapping", "one with " + expected);
    }
    Map<String, Node> fields = new HashMap<>();
    for (NodeTuple field : mapping.getValue()) {
      String name = text(field.getKeyNode(), "field");
      if (!known.contains(name)) {
        throw bad(field.getKeyNode(), "unknown field: " + name, expected);
      }
      if (fields.put(name, field.getValueNode()) != null) {
        throw bad(field.getKeyNode(), name + " stands twice", "once");
      }
    }
    return fields;
  }

  private Node required(Map<String, Node> fields, String name, Node parent) {
    Node node = fields.get(name);
    if (node == null) {
      throw bad(parent, "no " + name, "the field " + name);
    }
    return node;
  }

  /** The elements of a list, for which a single one may stand; none if the field is absent. */
  private <T> List<T> each(@Nullable Node node, String field, Function<Node, T> element) {
    if (node == null) {
      return List.of();
    }
    List<Node> nodes = node instanceof SequenceNode list ? list.getValue() : List.of(node);
    if (nodes.isEmpty()) {
      throw bad(node, field + ": empty list", "at least one");
    }
    List<T> elements = new ArrayList<>();
    nodes.forEach(each -> elements.add(element.apply(each)));
    return elements;
  }

  private <T> T oneOf(Node node, String field, T[] values, Function<T, String> label) {
    String text = text(node, field);
    for (T value : values) {
      if (label.apply(value).equalsIgnoreCase(text)) {
        return value;
      }
    }
    throw bad(
        node,
        field + ": " + text,
        Arrays.stream(values).map(label).collect(Collectors.joining(", ", "one of ", "")));
  }

  private String text(Node node, String field) {
    if (node instanceof ScalarNode scalar && !scalar.getValue().isEmpty()) {
      return scalar.getValue();
    }
    throw bad(node, field + ": no text", "a text, in 'single quotes' if it begins with a sign");
  }

  private ConfigException bad(Node node, String what, String expected) {
    return bad(node.getStartMark(), what + " (expected: " + expected + ")");
  }

  private ConfigException bad(Optional<Mark> mark, String problem) {
    return new ConfigException(
        ConfigKey.REDACTION_RULES_FILE.key()
            + ": "
            + file
            + mark.map(at -> ", line " + (at.getLine() + 1)).orElse("")
            + ": "
            + problem.replaceAll("\\s+", " "));
  }
}
