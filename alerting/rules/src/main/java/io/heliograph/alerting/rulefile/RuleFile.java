package io.heliograph.alerting.rulefile;

import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.YamlMapping;
import io.heliograph.syntax.file.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads a rule file: documents in the format of Prometheus, or Kubernetes manifests with {@code
 * PrometheusRule} objects. All errors in the rules are reported together, in Prometheus's wording,
 * because users search for those messages. Confined to one thread.
 */
public final class RuleFile {

  private static final List<String> FIELDS =
      List.of("name", "interval", "query_offset", "limit", "labels", "rules");

  /** The extra field is for Thanos; the operator does not pass it to Prometheus. */
  private static final List<String> OPERATOR_FIELDS =
      Stream.concat(FIELDS.stream(), Stream.of("partial_response_strategy")).toList();

  /**
   * Parsing options.
   *
   * @param interval the default evaluation interval of groups
   * @param ignoresUnknownFields whether to ignore unknown fields, such as those of other programs
   */
  public record Options(Duration interval, boolean ignoresUnknownFields) {}

  private final String file;
  private final Options options;
  private final Problems problems;
  private final List<RuleGroup> groups = new ArrayList<>();
  private final Set<String> groupKeys = new HashSet<>();
  private final List<KubernetesObject> skippedObjects = new ArrayList<>();

  private RuleFile(String file, Options options) {
    this.file = file;
    this.options = options;
    this.problems = new Problems(file);
  }

  /**
   * Reads a file.
   *
   * @param omitted receives a message for each manifest object that is not a {@code PrometheusRule}
   * @throws RuleFileException if the file is unreadable or invalid
   */
  public static List<RuleGroup> read(Path file, Options options, Consumer<String> omitted) {
    String text;
    try {
      text = YamlText.decode(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new RuleFileException(
          List.of(
              file + ": " + e.getClass().getSimpleName() + " (expected: a readable text file)"));
    } catch (FileSyntaxException e) {
      throw new RuleFileException(List.of(file + ": " + e.getMessage()));
    }
    RuleFile reader = new RuleFile(file.toString(), options);
    List<RuleGroup> groups = reader.groups(text);
    for (KubernetesObject other : reader.skippedObjects) {
      omitted.accept(
          "%s: %s: %s %s is skipped"
              .formatted(file, other.fields().position(), other.kind(), other.name()));
    }
    return groups;
  }

  /**
   * Parses the content of a file.
   *
   * @throws RuleFileException if the content is invalid
   */
  public static List<RuleGroup> parse(String file, String text, Options options) {
    return new RuleFile(file, options).groups(text);
  }

  private List<RuleGroup> groups(String text) {
    try {
      YamlMapping.parseAll(text).forEach(this::addDocument);
    } catch (FileSyntaxException e) {
      problems.report("", e);
    }
    problems.requireNone();
    if (groups.isEmpty() && !skippedObjects.isEmpty()) {
      KubernetesObject first = skippedObjects.getFirst();
      problems.report(
          first.fields().position("kind"), "kind: " + first.kind() + " (expected: PrometheusRule)");
      problems.requireNone();
    }
    return groups;
  }

  private void addDocument(YamlMapping document) {
    if (!KubernetesObject.isManifest(document)) {
      addGroups(file, document, FIELDS);
      return;
    }
    for (KubernetesObject object : KubernetesObject.in(document)) {
      if (object.hasRules()) {
        // The operator writes one file per object, so two objects may use the same group name.
        addGroups(file + "#" + object.name(), object.fields().mapping("spec"), OPERATOR_FIELDS);
      } else {
        skippedObjects.add(object);
      }
    }
  }

  private void addGroups(String source, YamlMapping parent, List<String> groupFields) {
    requireOnly(parent, List.of("groups"));
    for (YamlMapping fields : parent.mappings("groups")) {
      requireOnly(fields, groupFields);
      groups.add(group(source, fields));
    }
  }

  private void requireOnly(YamlMapping fields, List<String> names) {
    if (!options.ignoresUnknownFields) {
      fields.requireOnly(names);
    }
  }

  private RuleGroup group(String source, YamlMapping fields) {
    String name = fields.text("name");
    if (name.isEmpty()) {
      problems.report(fields.position(), "groupname must not be empty");
    } else if (!groupKeys.add(source + ";" + name)) {
      problems.report(
          fields.position(), "groupname: \"" + name + "\" is repeated in the same file");
    }
    SortedMap<String, String> labels = fields.pairs("labels");
    RuleParser.invalidLabels(labels)
        .forEach(problem -> problems.report(fields.position("labels"), problem));
    return new RuleGroup(
        source,
        name,
        DurationField.read(fields, "interval")
            .filter(Duration::isPositive)
            .orElse(options.interval),
        DurationField.read(fields, "query_offset").orElse(Duration.ZERO),
        fields.count("limit"),
        rules(name, fields.mappings("rules"), labels));
  }

  private List<Rule> rules(
      String group, List<YamlMapping> written, SortedMap<String, String> labels) {
    List<Rule> rules = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      YamlMapping fields = written.get(i);
      String name = fields.text(fields.text("alert").isEmpty() ? "record" : "alert");
      String where = "group \"%s\", rule %d, \"%s\": ".formatted(group, i + 1, name);
      try {
        requireOnly(fields, RuleParser.FIELDS);
        new RuleParser(problems, where, fields).parse(labels).ifPresent(rules::add);
      } catch (FileSyntaxException e) {
        problems.report(where, e);
      }
    }
    return rules;
  }
}
