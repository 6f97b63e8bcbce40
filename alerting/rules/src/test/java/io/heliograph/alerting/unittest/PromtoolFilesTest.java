package io.heliograph.alerting.unittest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.unittest.RuleTests.Options;
import io.heliograph.alerting.unittest.RuleTests.Result;
import io.heliograph.testkit.ThirdPartyData;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each of promtool's own test files passes or fails as it does in promtool. */
class PromtoolFilesTest {

  private static Result run(String file, String group) {
    return RuleTests.run(
        ThirdPartyData.resolve("conformance/promql-rules").resolve(file),
        new Options(name -> name.contains(group), false));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unittest.yml",
        "long-period.yml",
        "start-time-test.yml",
        "no-test-group-interval.yml",
        "at-modifier-test.yml",
        "negative-offset-test.yml"
      })
  @Tag("slow")
  void correctTests_pass(String file) {
    assertThat(run(file, "").errors()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bad-input-series.yml | parse error",
        "rules_run.yml | exp: {__name__=\"test\"} 1E+00",
        "rules_run_fuzzy.yml | got: {__name__=\"test_low\"} 2.9999999999999987E+00",
        "rules_run_no_fuzzy.yml | got: {__name__=\"test_low\"} 2.9999999999999996E+00",
        "rules.yml | field groups"
      })
  void wrongTests_fail(String file, String reason) {
    assertThat(run(file, "").errors()).anyMatch(error -> error.contains(reason));
  }

  @Test
  void testGroups_canBeChosen() {
    assertThat(run("rules_run.yml", "correct").errors()).isEmpty();
    assertThat(run("rules_run.yml", "wrong").errors()).hasSize(1);
    assertThat(run("rules_run_fuzzy.yml", "correct").errors()).isEmpty();
  }

  @Test
  void everyDifference_isReported() {
    List<String> errors = run("failing.yml", "").errors();

    assertThat(errors).hasSize(4);
    assertThat(errors.get(0))
        .contains("name: Failing test", "alertname: Test, time: 0s", "got:[]")
        .contains("Labels:{alertname=\"Test\"}");
    assertThat(errors.get(1))
        .contains("expr: \"test\", time: 0s", "got: {__name__=\"test\"} 0E+00");
    assertThat(errors.get(2)).contains("alertname: InstanceDown, time: 5m", "exp:[]");
    assertThat(errors.get(3)).contains("alertname: AlwaysFiring");
  }
}
