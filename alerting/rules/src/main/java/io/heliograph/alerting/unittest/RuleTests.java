package io.heliograph.alerting.unittest;

import io.heliograph.alerting.rulefile.FilePattern;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.syntax.file.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Runs the rule unit tests in a file. */
public final class RuleTests {

  /**
   * Which tests are run, and how.
   *
   * @param isWanted selects test groups by name
   * @param ignoresUnknownFields whether to ignore unknown fields, such as those of other programs
   */
  public record Options(Predicate<String> isWanted, boolean ignoresUnknownFields) {}

  /**
   * The result of a test file.
   *
   * @param warnings the warnings about skipped input
   * @param errors multi-line messages; empty if all tests passed
   */
  public record Result(List<String> warnings, List<String> errors) {

    public boolean isPassed() {
      return errors.isEmpty();
    }
  }

  private final Path file;
  private final Options options;
  private final List<String> warnings = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();

  private RuleTests(Path file, Options options) {
    this.file = file;
    this.options = options;
  }

  /** Runs a file's tests. An invalid file is reported as an error in the result. */
  public static Result run(Path file, Options options) {
    RuleTests tests = new RuleTests(file, options);
    try {
      String text = YamlText.decode(Files.readAllBytes(file));
      tests.run(TestFile.parse(text, options.ignoresUnknownFields));
    } catch (IOException | UncheckedIOException e) {
      tests.errors.add(file + ": " + e + " (expected: a readable file)");
    } catch (IllegalArgumentException e) {
      tests.errors.add(file + ": " + e.getMessage());
    }
    return new Result(tests.warnings, tests.errors);
  }

  private void run(TestFile tests) {
    List<Path> ruleFiles = ruleFiles(tests.ruleFiles());
    tests.groups().stream()
        .filter(group -> options.isWanted.test(group.name()))
        .forEach(group -> run(tests, group, ruleFiles));
  }

  /** Finds the files that match the patterns, which are relative to the test file. */
  private List<Path> ruleFiles(List<String> patterns) {
    List<Path> files = new ArrayList<>();
    for (String pattern : patterns) {
      String path = file.resolveSibling(pattern).toString();
      List<Path> found = FilePattern.find(path);
      if (found.isEmpty()) {
        warnings.add("no file match pattern " + path);
      }
      files.addAll(found);
    }
    return files;
  }

  private void run(TestFile tests, TestGroup group, List<Path> ruleFiles) {
    RuleFile.Options reading = new RuleFile.Options(group.interval(), options.ignoresUnknownFields);
    try {
      List<RuleGroup> rules = new ArrayList<>();
      ruleFiles.forEach(ruleFile -> rules.addAll(RuleFile.read(ruleFile, reading, warnings::add)));
      rules.sort(Comparator.comparingInt(rule -> Math.max(0, tests.order().indexOf(rule.name()))));
      errors.addAll(new TestRun(group, rules, tests.interval(), tests.isFuzzy()).errors());
    } catch (RuleFileException e) {
      errors.addAll(e.problems());
    } catch (IllegalArgumentException e) {
      errors.add("    name: " + group.name() + ", err: " + e.getMessage());
    }
  }
}
