package io.heliograph.alerting.rulefile;

import static java.util.stream.Collectors.joining;

import io.heliograph.alerting.query.Language;
import io.heliograph.syntax.file.FilePosition;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.YamlExcerpts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Separates the objects of a YAML file into rules, OpenSLO and others. The others may be Kubernetes
 * Secrets, so only their kinds are exposed. Methods throw {@link FileSyntaxException}. Immutable.
 */
public final class FileObjects {

  private final String text;
  private final List<FileObject> objects;

  public FileObjects(String text) {
    this.text = text;
    this.objects = FileObject.parseAll(text);
  }

  List<FileObject> all() {
    return objects;
  }

  Optional<Language> declaredLanguage() {
    return RuleFile.declaredLanguage(text);
  }

  /** Rejects an empty file, and objects that seem misspelled or truncated. */
  public void requireIdentified() {
    if (objects.isEmpty()) {
      throw new FileSyntaxException(
          new FilePosition(1, 1),
          "the file is empty (expected: definitions, or 'groups: []' for no rules)");
    }
    objects.forEach(FileObject::requireIdentified);
  }

  public boolean hasRules() {
    return objects.stream().anyMatch(FileObject::hasRules);
  }

  /** The kind of each object that has no rules. */
  public List<String> kindsWithoutRules() {
    return objects.stream().filter(object -> !object.hasRules()).map(FileObject::kind).toList();
  }

  /** The kind of each object that is neither rules nor OpenSLO. */
  public List<String> skippedKinds() {
    return skipped()
        .map(object -> object.kind().isEmpty() ? "configuration or test file" : object.kind())
        .toList();
  }

  /** The skipped kinds that hold another system's rules or SLOs. */
  public List<String> unsupportedKinds() {
    return skipped().filter(FileObject::resemblesAlerts).map(FileObject::kind).distinct().toList();
  }

  private Stream<FileObject> skipped() {
    return objects.stream().filter(object -> !object.hasRules() && !object.isOpenSlo());
  }

  /** A rule file with the same groups and nothing else. A plain rule file keeps its comments. */
  public String rulesText() {
    if (!hasRules()) {
      return "groups: []\n";
    }
    if (objects.stream().allMatch(object -> object.kind().isEmpty() && object.hasRules())) {
      return text.lines().map(line -> line + "\n").collect(joining());
    }
    return declaredLanguage()
            .map(language -> "# language: " + language.name().toLowerCase(Locale.ROOT) + "\n")
            .orElse("")
        + objects.stream()
            .filter(FileObject::hasRules)
            .map(FileObject::rulesText)
            .collect(joining("---\n"));
  }

  /** The OpenSLO objects on their original lines; empty if there are none. */
  public Optional<String> openSloText() {
    return objects.stream().anyMatch(FileObject::isOpenSlo)
        ? Optional.of(
            YamlExcerpts.without(
                text,
                objects.stream()
                    .filter(object -> !object.isOpenSlo())
                    .map(FileObject::value)
                    .toList()))
        : Optional.empty();
  }
}
