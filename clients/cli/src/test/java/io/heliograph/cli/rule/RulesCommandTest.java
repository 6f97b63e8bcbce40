package io.heliograph.cli.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests output and exit codes for rule files, which follow promtool. */
class RulesCommandTest {

  private static final String RULES =
      """
      groups:
      - name: g
        rules:
        - {record: a, expr: up}
        - {record: b, expr: up}
      """;

  private final Console console = new Console();

  @TempDir Path directory;

  @AfterEach
  void close() {
    console.close();
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  @Test
  void check_counts_the_rules_of_valid_files() throws IOException {
    String file = file("rules.yml", RULES);

    assertThat(console.run("rules", "check", file)).isZero();
    assertThat(console.out()).isEqualTo("Checking " + file + "\n  SUCCESS: 2 rules found\n\n");
    assertThat(console.err()).isEmpty();
  }

  @Test
  void check_reports_errors() throws IOException {
    String file = file("rules.yml", RULES.replace("record: b", "alert: b, record: b"));

    assertThat(console.run("rules", "check", file)).isEqualTo(1);
    assertThat(console.err())
        .startsWith("  FAILED:\n" + file + ": 5:")
        .contains("group \"g\", rule 2, \"b\": only one of 'record' and 'alert' must be set");
  }

  @Test
  void check_fails_for_duplicates_only_if_wanted() throws IOException {
    String file = file("rules.yml", RULES.replace("record: b", "record: a"));

    assertThat(console.run("rules", "check", file)).isZero();
    assertThat(console.err()).contains("lint error 1 duplicate rule(s) found.\nMetric: a\n");
    assertThat(console.run("rules", "check", "--lint-fatal", file)).isEqualTo(3);
    assertThat(console.run("rules", "check", "--lint-fatal", "--lint=none", file)).isZero();
  }

  @Test
  void test_runs_files_and_returns_whether_they_pass() throws IOException {
    file("rules.yml", RULES);
    String passing =
        file(
            "passing.yml",
            """
            rule_files: [rules.yml]
            tests:
            - name: one
              input_series: [{series: up, values: 1}]
              promql_expr_test: [{expr: a, exp_samples: [{labels: a, value: 1}]}]
            """);
    String failing =
        file("failing.yml", Files.readString(Path.of(passing)).replace("value: 1}", "value: 2}"));

    assertThat(console.run("rules", "test", passing)).isZero();
    assertThat(console.out()).isEqualTo("Processing test file: " + passing + "\n  SUCCESS\n\n");

    assertThat(console.run("rules", "test", passing, failing)).isEqualTo(1);
    assertThat(console.err())
        .startsWith("  FAILED:\n    expr: \"a\", time: 0s,\n        exp: {__name__=\"a\"} 2E+00");
    assertThat(console.run("rules", "test", "--run", "other", failing)).isZero();
  }

  @Test
  void rules_without_a_command_is_a_usage_error() {
    assertThat(console.run("rules")).isEqualTo(2);
  }
}
