package io.heliograph.alerting.unittest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.unittest.RuleTests.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuleTestsTest {

  private static final String RULES =
      """
      groups:
      - name: sums
        rules: [{record: total, expr: sum(part)}]
      - name: parts
        rules: [{record: part, expr: load / 2}]
      """;

  @TempDir Path directory;

  private List<String> errors(String test) throws IOException {
    Files.writeString(directory.resolve("rules.yml"), RULES);
    Path file = Files.writeString(directory.resolve("test.yml"), test);
    return RuleTests.run(file, new Options(name -> true, false)).errors();
  }

  /** The order determines whether the sums include results of the same evaluation. */
  @Test
  void groups_areEvaluatedInTheirOrder() throws IOException {
    String test =
        """
        rule_files: ['*.yml']
        group_eval_order: [parts, sums]
        tests:
        - input_series: [{series: load, values: 2 4}]
          promql_expr_test:
          - {expr: total, eval_time: 1m, exp_samples: [{labels: total, value: 2}]}
        """;
    Files.writeString(directory.resolve("rules.yml"), RULES);

    assertThat(errors(test.replace("*.yml", "r*.yml"))).isEmpty();
    assertThat(errors(test.replace("*.yml", "r*.yml").replace("[parts, sums]", "[]")))
        .singleElement()
        .asString()
        .contains("got: {__name__=\"total\"} 1E+00");
  }

  @Test
  void failedRule_endsItsTests() throws IOException {
    assertThat(
            errors(
                """
                rule_files: [rules.yml]
                tests:
                - input_series:
                  - {series: load, values: 2}
                  - {series: part, values: 5}
                  promql_expr_test: [{expr: part}]
                """))
        .singleElement()
        .asString()
        .contains("rule: part, time: 0s, err: duplicate sample for timestamp");
  }

  @Test
  void histograms_areComparedByTheirLiterals() throws IOException {
    String test =
        """
        tests:
        - input_series: [{series: h, values: '{{count:3 sum:5 buckets:[1 2]}}'}]
          promql_expr_test:
          - {expr: h, exp_samples: [{labels: h, histogram: '{{sum:5 count:3 buckets:[1 2]}}'}]}
        """;
    assertThat(errors(test)).isEmpty();
    assertThat(errors(test.replace("{{sum:5", "{{sum:6"))).hasSize(1);
  }

  @Test
  void missingRuleFile_isAWarning() throws IOException {
    Path file =
        Files.writeString(directory.resolve("test.yml"), "rule_files: [none.yml]\ntests: []\n");
    assertThat(RuleTests.run(file, new Options(name -> true, false)).warnings())
        .containsExactly("no file match pattern " + directory.resolve("none.yml"));
  }

  /** Holds at each minute of an hour, although the rule's comparison period is faulty too. */
  @Test
  void alert_firesWhileAFaultLasts() throws IOException {
    Files.writeString(
        directory.resolve("fault.yml"),
        """
        groups:
        - name: ledger
          rules:
          - {alert: Failing, expr: 'sum(rate(errors[5m])) / sum(rate(calls[5m])) > 0.05', for: 5m}
        """);
    StringBuilder test =
        new StringBuilder(
            """
            rule_files: [fault.yml]
            tests:
            - input_series:
              - {series: calls, values: 0+100x120}
              - {series: errors, values: 0x30 10+10x59 600x30}
              alert_rule_test:
            """);
    for (int minute = 0; minute <= 120; minute++) {
      boolean isFiring = minute >= 40 && minute <= 90;
      if (isFiring || minute <= 30 || minute > 95) {
        test.append(
            "  - {alertname: Failing, eval_time: %dm, exp_alerts: [%s]}\n"
                .formatted(minute, isFiring ? "{}" : ""));
      }
    }
    assertThat(errors(test.toString())).isEmpty();
  }
}
