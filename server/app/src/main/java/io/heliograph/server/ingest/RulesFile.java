package io.heliograph.server.ingest;

import com.google.common.base.Splitter;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.tenant.TenantName;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.redaction.RedactionAction;
import io.heliograph.receiver.redaction.RedactionRule;
import io.heliograph.receiver.redaction.RuleRedaction;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.YamlMapping;
import io.heliograph.syntax.file.YamlText;
import io.heliograph.syntax.file.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads redaction rules from YAML. Anything ambiguous fails startup, because a rule that silently
 * has no effect lets personal data through.
 */
final class RulesFile {

  private static final Splitter COMMAS = Splitter.on(',').trimResults().omitEmptyStrings();

  private static final List<String> RULE_FIELDS =
      List.of("name", "tenants", "signals", "keys", "pattern", "action");

  private final Set<String> names = new HashSet<>(Set.of(RuleRedaction.UNKNOWN_FIELDS));

  private RulesFile() {}

  /**
   * Reads the rules in a file.
   *
   * @param others existing rules, whose names may not be reused
   * @throws ConfigException naming the file, the line and what was expected
   */
  static List<RedactionRule> read(Path file, List<RedactionRule> others) {
    RulesFile reader = new RulesFile();
    others.forEach(rule -> reader.names.add(rule.name()));
    String prefix = ConfigKey.REDACTION_RULES_FILE.key() + ": " + file;
    try {
      return reader.rules(YamlMapping.parse(YamlText.decode(Files.readAllBytes(file))));
    } catch (IOException e) {
      throw new ConfigException(prefix + ": cannot be read: " + FileErrors.reason(e));
    } catch (FileSyntaxException e) {
      throw new ConfigException(
          prefix + ", line " + e.position().line() + ": " + e.problem().replaceAll("\\s+", " "));
    }
  }

  private List<RedactionRule> rules(YamlMapping root) {
    YamlValue rules = fields(root, List.of("rules")).get("rules");
    if (rules == null) {
      throw new FileSyntaxException(root.position(), "empty (expected: rules:)");
    }
    if (!rules.isNull() && !rules.isList()) {
      throw invalidValue(rules, "rules", "a list");
    }
    return rules.items().stream().filter(rule -> !rule.isNull()).map(this::rule).toList();
  }

  private RedactionRule rule(YamlValue node) {
    Map<String, YamlValue> fields = fields(node.mapping(), RULE_FIELDS);
    return new RedactionRule(
        name(required(fields, "name", node)),
        tenants(fields.get("tenants")),
        Set.copyOf(
            parseList(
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

  private String name(YamlValue node) {
    String name = text(node, "name");
    if (!name.matches("[\\p{L}\\p{N} ._-]{1,64}")) {
      throw invalidValue(
          node, "name: " + name, "up to 64 letters, digits, spaces or characters of ._-");
    }
    if (!names.add(name)) {
      throw invalidValue(node, "name: " + name, "a unique name");
    }
    return name;
  }

  private Set<String> tenants(@Nullable YamlValue node) {
    List<String> tenants = parseList(node, "tenants", this::tenant);
    return tenants.contains("*") ? Set.of() : Set.copyOf(tenants);
  }

  private String tenant(YamlValue node) {
    String tenant = text(node, "tenants");
    if (!TenantName.isValid(tenant) || tenant.startsWith("_")) {
      throw invalidValue(node, "tenants: " + tenant, TenantName.RULE + "; no _ at the start");
    }
    if (tenant.contains("*") && !tenant.equals("*")) {
      throw invalidValue(node, "tenants: " + tenant, "a full tenant name, or * for all");
    }
    return tenant;
  }

  private RedactionRule.Target target(Map<String, YamlValue> fields, YamlValue rule) {
    YamlValue keys = fields.get("keys");
    YamlValue pattern = fields.get("pattern");
    if ((keys == null) == (pattern == null)) {
      throw invalidValue(
          rule, keys == null ? "neither keys nor pattern" : "keys and pattern", "one of them");
    }
    if (pattern == null) {
      if (keys != null && !keys.isList() && text(keys, "keys").contains(",")) {
        return new RedactionRule.Keys(COMMAS.splitToList(keys.text()));
      }
      return new RedactionRule.Keys(parseList(keys, "keys", this::key));
    }
    String expression = text(pattern, "pattern");
    if (expression.contains("\b") || expression.endsWith("\n")) {
      throw invalidValue(
          pattern, "pattern: has a backspace or ends with a line break", "'single quotes'");
    }
    try {
      return RedactionRule.Words.matching(expression);
    } catch (IllegalArgumentException e) {
      throw pattern.error("pattern: " + e.getMessage());
    }
  }

  private String key(YamlValue node) {
    String key = text(node, "keys");
    if (key.contains(", ")) {
      throw invalidValue(node, "keys: " + key, "a list, such as [a, b]");
    }
    return key;
  }

  /** Fields that start with {@code x-} only hold anchors. */
  private Map<String, YamlValue> fields(YamlMapping mapping, List<String> known) {
    Map<String, YamlValue> fields = new HashMap<>();
    for (YamlMapping.Field field : mapping.fields()) {
      if (!known.contains(field.name()) && !field.name().startsWith("x-")) {
        throw new FileSyntaxException(
            field.position(),
            "unknown field: %s (expected: %s)".formatted(field.name(), String.join(", ", known)));
      }
      fields.put(field.name(), field.value());
    }
    return fields;
  }

  private YamlValue required(Map<String, YamlValue> fields, String name, YamlValue parent) {
    YamlValue node = fields.get(name);
    if (node == null) {
      throw invalidValue(parent, "no " + name, "the field " + name);
    }
    return node;
  }

  /** The elements of a list. A scalar counts as one element, and an absent field as none. */
  private <T> List<T> parseList(
      @Nullable YamlValue node, String field, Function<YamlValue, T> element) {
    if (node == null) {
      return List.of();
    }
    List<YamlValue> nodes = node.items();
    if (nodes.isEmpty()) {
      throw invalidValue(node, field + ": empty list", "at least one");
    }
    List<T> elements = new ArrayList<>();
    nodes.forEach(item -> elements.add(element.apply(item)));
    return Collections.unmodifiableList(elements);
  }

  private <T> T oneOf(YamlValue node, String field, T[] values, Function<T, String> label) {
    String text = text(node, field);
    for (T value : values) {
      if (label.apply(value).equalsIgnoreCase(text)) {
        return value;
      }
    }
    throw invalidValue(
        node,
        field + ": " + text,
        Arrays.stream(values).map(label).collect(Collectors.joining(", ", "one of ", "")));
  }

  private String text(YamlValue node, String field) {
    if (node.isList() || node.isMapping() || node.text().isEmpty()) {
      throw invalidValue(
          node,
          field + ": not a string",
          "a string, in 'single quotes' if it begins with a special character");
    }
    return node.literal();
  }

  private FileSyntaxException invalidValue(YamlValue node, String detail, String expected) {
    return node.error(detail + " (expected: " + expected + ")");
  }
}
