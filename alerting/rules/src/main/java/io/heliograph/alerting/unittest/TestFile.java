package io.heliograph.alerting.unittest;

import io.heliograph.alerting.rulefile.DurationField;
import io.heliograph.alerting.unittest.TestGroup.AlertTest;
import io.heliograph.alerting.unittest.TestGroup.Expectations;
import io.heliograph.alerting.unittest.TestGroup.ExpectedAlert;
import io.heliograph.alerting.unittest.TestGroup.ExpectedSample;
import io.heliograph.alerting.unittest.TestGroup.ExpressionTest;
import io.heliograph.alerting.unittest.TestGroup.External;
import io.heliograph.alerting.unittest.TestGroup.Input;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.syntax.file.YamlMapping;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;

/**
 * A file of unit tests.
 *
 * @param ruleFiles patterns, relative to the file
 * @param interval the time between rule evaluations
 * @param order names of rule groups in evaluation order; unlisted groups rank with the first
 * @param isFuzzy whether numbers may differ in their last bit
 */
record TestFile(
    List<String> ruleFiles,
    Duration interval,
    List<String> order,
    boolean isFuzzy,
    List<TestGroup> groups) {

  private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

  /**
   * Parses a test file.
   *
   * @param ignoresUnknownFields whether to ignore unknown fields, such as those of other programs
   * @throws IllegalArgumentException if the file is invalid
   */
  static TestFile parse(String text, boolean ignoresUnknownFields) {
    Reader reader = new Reader(!ignoresUnknownFields);
    YamlMapping fields = YamlMapping.parse(text);
    reader.requireOnly(
        fields, "rule_files", "evaluation_interval", "group_eval_order", "fuzzy_compare", "tests");
    List<String> order = fields.texts("group_eval_order");
    if (new HashSet<>(order).size() < order.size()) {
      throw new IllegalArgumentException("group name repeated in evaluation order: " + order);
    }
    Duration interval = interval(fields, "evaluation_interval", DEFAULT_INTERVAL);
    List<TestGroup> groups = new ArrayList<>();
    for (YamlMapping group : fields.mappings("tests")) {
      groups.add(reader.group(group, "unnamed#" + groups.size(), interval));
    }
    return new TestFile(
        fields.texts("rule_files"), interval, order, fields.flag("fuzzy_compare"), groups);
  }

  private static Duration interval(YamlMapping fields, String name, Duration defaultValue) {
    return DurationField.read(fields, name).filter(Duration::isPositive).orElse(defaultValue);
  }

  private record Reader(boolean isStrict) {

    void requireOnly(YamlMapping fields, String... names) {
      if (isStrict) {
        fields.requireOnly(List.of(names));
      }
    }

    TestGroup group(YamlMapping fields, String defaultName, Duration interval) {
      requireOnly(
          fields,
          "name",
          "interval",
          "start_timestamp",
          "input_series",
          "alert_rule_test",
          "promql_expr_test",
          "external_labels",
          "external_url");
      String name = fields.text("name");
      return new TestGroup(
          name.isEmpty() ? defaultName : name,
          start(fields.text("start_timestamp")),
          interval(fields, "interval", interval),
          fields.mappings("input_series").stream().map(this::input).toList(),
          new Expectations(
              fields.mappings("alert_rule_test").stream().map(this::alertTest).toList(),
              fields.mappings("promql_expr_test").stream().map(this::expressionTest).toList()),
          new External(fields.pairs("external_labels"), fields.text("external_url")));
    }

    private static long start(String text) {
      if (text.isEmpty()) {
        return 0;
      }
      OptionalDouble seconds = GoNumbers.parse(text);
      if (seconds.isPresent()) {
        return Math.round(seconds.getAsDouble() * 1e3);
      }
      try {
        return OffsetDateTime.parse(text).toInstant().toEpochMilli();
      } catch (DateTimeParseException e) {
        throw new IllegalArgumentException(
            "start_timestamp: '" + text + "' (expected: unix seconds or a date and time)", e);
      }
    }

    private Input input(YamlMapping fields) {
      requireOnly(fields, "series", "values");
      return new Input(fields.text("series"), fields.text("values"));
    }

    private static Duration time(YamlMapping fields) {
      return DurationField.read(fields, "eval_time").orElse(Duration.ZERO);
    }

    private AlertTest alertTest(YamlMapping fields) {
      requireOnly(fields, "eval_time", "alertname", "exp_alerts");
      if (fields.text("alertname").isEmpty()) {
        throw new IllegalArgumentException(
            fields.position()
                + ": an item under alert_rule_test misses required attribute alertname");
      }
      return new AlertTest(
          time(fields),
          fields.text("alertname"),
          fields.mappings("exp_alerts").stream().map(this::alert).toList());
    }

    private ExpectedAlert alert(YamlMapping fields) {
      requireOnly(fields, "exp_labels", "exp_annotations");
      return new ExpectedAlert(fields.pairs("exp_labels"), fields.pairs("exp_annotations"));
    }

    private ExpressionTest expressionTest(YamlMapping fields) {
      requireOnly(fields, "eval_time", "expr", "exp_samples");
      return new ExpressionTest(
          time(fields),
          fields.text("expr"),
          fields.mappings("exp_samples").stream().map(this::sample).toList());
    }

    private ExpectedSample sample(YamlMapping fields) {
      requireOnly(fields, "labels", "value", "histogram");
      return new ExpectedSample(
          fields.text("labels"), fields.text("value"), fields.text("histogram"));
    }
  }
}
