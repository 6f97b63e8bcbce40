package io.heliograph.alerting.rulefile;

import io.heliograph.alerting.query.Language;
import io.heliograph.syntax.file.FilePosition;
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
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a rule file: documents in the format of Prometheus and Loki, or Kubernetes manifests with
 * the rule objects of their operators. All errors in the rules are reported together, in
 * Prometheus's wording, because users search for those messages. Confined to one thread.
 */
public final class RuleFile {

  private static final Pattern DECLARATION =
      Pattern.compile("#+\\h*language\\h*:\\h*(promql|logql)\\h*", Pattern.CASE_INSENSITIVE);

  /** Exporters batch log records, so a query at the current time would miss the newest. */
  private static final Duration LOGQL_QUERY_OFFSET = Duration.ofSeconds(10);

  /** The others are those of lokitool and of Loki's operator, and are ignored. */
  private static final List<String> FILE_FIELDS = List.of("groups", "namespace", "tenantID");

  /** Prometheus's fields of a group, then those of Thanos and Mimir. */
  private static final List<String> FIELDS =
      List.of(
          "name",
          "interval",
          "query_offset",
          "limit",
          "labels",
          "rules",
          "partial_response_strategy",
          "source_tenants",
          "evaluation_delay",
          "align_evaluation_time_on_interval");

  /**
   * Parsing options.
   *
   * @param interval the default evaluation interval of groups
   * @param ignoresUnknownFields whether to ignore unknown fields, such as those of other programs
   */
  public record Options(Duration interval, boolean ignoresUnknownFields) {}

  private final String file;
  private final Options options;
  private final RuleLanguages languages;
  private final Problems problems;
  private final List<RuleGroup> groups = new ArrayList<>();
  private final Set<String> groupKeys = new HashSet<>();
  private final List<FileObject> skippedObjects = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /** The language that the current document declares. */
  private Optional<Language> declared = Optional.empty();

  private boolean isPrometheusRule;
  private boolean hasRuleObject;

  private RuleFile(String file, FileObjects objects, Options options, RuleLanguages languages) {
    this.file = file;
    this.options = options;
    this.languages = languages;
    this.problems = new Problems(file);
    try {
      Optional<Language> ofFile = objects.declaredLanguage();
      objects.all().forEach(object -> add(object, ofFile));
    } catch (FileSyntaxException e) {
      problems.report("", e);
    }
  }

  /**
   * Reads a file. If all its expressions are valid in both languages, they are PromQL.
   *
   * @param warnings receives a message for each skipped object and each ambiguous expression
   * @throws RuleFileException if the file is unreadable or invalid
   */
  public static List<RuleGroup> read(Path file, Options options, Consumer<String> warnings) {
    return read(file, options, warnings, e -> e.getClass().getSimpleName());
  }

  /** Also takes the function that describes why a file cannot be read. */
  public static List<RuleGroup> read(
      Path file,
      Options options,
      Consumer<String> warnings,
      Function<IOException, String> fileErrors) {
    FileObjects objects;
    try {
      objects = new FileObjects(YamlText.decode(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw new RuleFileException(
          List.of(file + ": " + fileErrors.apply(e) + " (expected: a readable text file)"));
    } catch (FileSyntaxException e) {
      throw new RuleFileException(List.of(file + ": " + e.getMessage()));
    }
    RuleFile reader = reader(file.toString(), objects, options, true);
    for (FileObject object : reader.skippedObjects) {
      reader.warn(object.value().position(), object.kind() + " " + object.name() + " is skipped");
    }
    return reader.groups(warnings);
  }

  /**
   * Parses the content of a file. If all its expressions are valid in both languages, it must
   * declare one, or be a {@code PrometheusRule}.
   *
   * @param warnings as in {@link #read}, except for skipped objects
   * @throws RuleFileException if the content is invalid
   */
  public static List<RuleGroup> parse(
      String file, String text, Options options, Consumer<String> warnings) {
    try {
      return parse(file, new FileObjects(text), options, warnings);
    } catch (FileSyntaxException e) {
      throw new RuleFileException(List.of(file + ": " + e.getMessage()));
    }
  }

  /** The same for a file whose YAML is already parsed. */
  public static List<RuleGroup> parse(
      String file, FileObjects objects, Options options, Consumer<String> warnings) {
    return reader(file, objects, options, false).groups(warnings);
  }

  /** Reads the rules again if an expression's language depends on the others. */
  private static RuleFile reader(
      String file, FileObjects objects, Options options, boolean defaultsToPromql) {
    RuleLanguages first = new RuleLanguages(Set.of(), defaultsToPromql);
    RuleFile reader = new RuleFile(file, objects, options, first);
    return first.hasAmbiguous()
        ? new RuleFile(file, objects, options, new RuleLanguages(first.found(), defaultsToPromql))
        : reader;
  }

  private List<RuleGroup> groups(Consumer<String> sink) {
    problems.requireNone();
    if (!hasRuleObject && !skippedObjects.isEmpty()) {
      FileObject first = skippedObjects.getFirst();
      problems.report(
          first.value().mapping().position("kind"),
          first.kind().isEmpty()
              ? "a configuration or test file (expected: groups of rules)"
              : "kind: %s (expected: %s)".formatted(first.kind(), FileObject.RULE_KINDS));
      problems.requireNone();
    }
    warnings.forEach(sink);
    return groups;
  }

  private void warn(FilePosition position, String warning) {
    warnings.add(file + ": " + position + ": " + warning);
  }

  /** A comment declares the language, because Prometheus and Loki reject unknown fields. */
  static Optional<Language> declaredLanguage(String text) {
    Optional<Language> language = Optional.empty();
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher comment = DECLARATION.matcher(lines.get(i));
      if (comment.matches()) {
        Optional<Language> named = Language.named(comment.group(1).toLowerCase(Locale.ROOT));
        if (language.isPresent() && !language.equals(named)) {
          throw new FileSyntaxException(
              new FilePosition(i + 1, 1), "a second language (expected: one per file)");
        }
        language = named;
      }
    }
    return language;
  }

  private void add(FileObject object, Optional<Language> ofFile) {
    YamlMapping fields = object.value().mapping();
    declared = object.hasLokiRules() ? Optional.of(Language.LOGQL) : ofFile;
    isPrometheusRule = object.kind().equals("PrometheusRule");
    if (!object.hasRules()) {
      if (!object.isList()) {
        skippedObjects.add(object);
      }
    } else if (object.kind().isEmpty() || !fields.mappings("groups").isEmpty()) {
      addGroups(file, fields);
    } else {
      // The operator writes one file per object, so two objects may use the same group name.
      addGroups(file + "#" + object.key(), fields.mapping("spec"));
    }
  }

  private void addGroups(String source, YamlMapping parent) {
    hasRuleObject = true;
    requireOnly(parent, FILE_FIELDS);
    for (YamlMapping fields : parent.mappings("groups")) {
      requireOnly(fields, FIELDS);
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
    Duration interval =
        DurationField.read(fields, "interval")
            .filter(Duration::isPositive)
            .orElse(options.interval);
    Optional<Duration> offset =
        DurationField.read(fields, "query_offset")
            .or(() -> DurationField.read(fields, "evaluation_delay"));
    if (!fields.texts("source_tenants").isEmpty()) {
      warn(
          fields.position("source_tenants"),
          "source_tenants is ignored: the group queries only its own tenant");
    }
    int limit = fields.count("limit");
    List<Rule> rules = rules(name, fields.mappings("rules"), labels);
    boolean hasLogql =
        rules.stream().anyMatch(rule -> rule.expression().language() == Language.LOGQL);
    return new RuleGroup(
        source,
        name,
        interval,
        offset.orElse(hasLogql ? LOGQL_QUERY_OFFSET : Duration.ZERO),
        limit,
        rules);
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
        Consumer<String> sink = warning -> warn(fields.position("expr"), where + warning);
        new RuleParser(problems, where, fields)
            .parse(labels, text -> languages.parse(text, declared, isPrometheusRule, sink))
            .ifPresent(rules::add);
      } catch (FileSyntaxException e) {
        problems.report(where, e);
      }
    }
    return rules;
  }
}
