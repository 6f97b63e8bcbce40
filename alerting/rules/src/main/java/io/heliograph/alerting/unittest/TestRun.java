package io.heliograph.alerting.unittest;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.DataWatermark;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.RuleSettings;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.query.InstantQueries;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.alerting.unittest.TestGroup.AlertTest;
import io.heliograph.alerting.unittest.TestGroup.ExpectedAlert;
import io.heliograph.alerting.unittest.TestGroup.ExpressionTest;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Durations;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.Literals;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the tests of a group: the rules are evaluated at every interval up to the last time that is
 * tested. Confined to one thread.
 */
final class TestRun {

  private final TestGroup group;
  private final long interval;
  private final boolean isFuzzy;
  private final List<GroupEvaluation> evaluations;
  private final TestSeries series = new TestSeries();
  private final InstantQueries queries;
  private final List<String> errors = new ArrayList<>();

  /**
   * @param interval the time between evaluations
   * @param isFuzzy whether numbers may differ in their last bit
   */
  TestRun(TestGroup group, List<RuleGroup> rules, Duration interval, boolean isFuzzy) {
    this.group = group;
    this.interval = interval.toMillis();
    this.isFuzzy = isFuzzy;
    RuleSettings settings =
        RuleSettings.of(group.external().labels(), URI.create(group.external().url()))
            .withSubqueryStep(interval);
    RulePorts ports =
        new RulePorts(
            series.access(), series, DataWatermark.IMMEDIATE, alerts -> {}, InstantSource.system());
    this.queries = new InstantQueries(series.access(), settings.queries());
    this.evaluations =
        rules.stream().map(each -> new GroupEvaluation(each, ports, settings, true)).toList();
  }

  /**
   * Runs the tests and returns the failures.
   *
   * @throws IllegalArgumentException if an input series is invalid
   */
  List<String> errors() {
    group.series().forEach(input -> series.add(group, input));
    long end = group.expectations().end().toMillis();
    for (long time = 0; time <= end; time += interval) {
      evaluate(time);
      if (hasFailedRule()) {
        return errors;
      }
      checkAlerts(time);
    }
    group.expectations().expressions().forEach(this::check);
    return errors;
  }

  private Stream<RuleStatus> rules() {
    return evaluations.stream().flatMap(evaluation -> evaluation.status().rules().stream());
  }

  private boolean hasFailedRule() {
    return rules().anyMatch(rule -> !rule.error().isEmpty());
  }

  /**
   * @param time the time since the start, in milliseconds
   */
  private void evaluate(long time) {
    long now = group.start() + time;
    series.moveTo(now);
    evaluations.forEach(evaluation -> evaluation.evaluate(now));
    rules()
        .filter(rule -> !rule.error().isEmpty())
        .forEach(rule ->
            errors.add(
                "    rule: %s, time: %s, err: %s"
                    .formatted(
                        rule.rule().name(), GoDuration.printed(now * 1_000_000), rule.error())));
  }

  /** Runs the alert tests whose time is between this evaluation and the next. */
  private void checkAlerts(long time) {
    for (AlertTest test : group.expectations().alerts()) {
      long tested = test.time().toMillis();
      if (tested >= time && tested < time + interval) {
        check(test);
      }
    }
  }

  private void check(AlertTest test) {
    List<String> expected =
        test.alerts().stream().map(alert -> described(test.name(), alert)).sorted().toList();
    List<String> actual =
        rules()
            .filter(rule -> rule.rule().name().equals(test.name()))
            .flatMap(rule -> rule.activeAlerts().stream())
            .filter(Alert::isFiring)
            .map(alert -> described(alert.labels(), alert.annotations()))
            .sorted()
            .toList();
    if (!expected.equals(actual)) {
      errors.add(
          "    name: %s,\n    alertname: %s, time: %s, \n        exp:%s, \n        got:%s"
              .formatted(
                  group.name(),
                  test.name(),
                  Durations.text(test.time().toMillis()),
                  listed(expected),
                  listed(actual)));
    }
  }

  private static String described(String name, ExpectedAlert alert) {
    Map<String, String> labels = new TreeMap<>(alert.labels());
    labels.put(Alert.NAME_LABEL, name);
    return described(Labels.of(labels), alert.annotations());
  }

  private static String described(Labels labels, Map<String, String> annotations) {
    return annotations.entrySet().stream()
        .map(annotation -> annotation.getKey() + "=" + Literals.quoted(annotation.getValue()))
        .collect(Collectors.joining(", ", "Labels:" + labels + "\nAnnotations:{", "}"));
  }

  private static String listed(List<String> alerts) {
    if (alerts.isEmpty()) {
      return "[]";
    }
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < alerts.size(); i++) {
      text.append(i == 0 ? "\n" : ",\n").append(i).append(":\n");
      text.append(alerts.get(i).indent(2).stripTrailing());
    }
    return text.append("\n]").toString().replace("\n", "\n            ");
  }

  private void check(ExpressionTest test) {
    String described =
        "    expr: %s, time: %s,"
            .formatted(Literals.quoted(test.expression()), Durations.text(test.time().toMillis()));
    try {
      List<SampleText> expected = test.samples().stream().map(SampleText::of).toList();
      List<VectorSample> vector =
          queries.evaluate(
              RuleExpression.parse(test.expression()), group.start() + test.time().toMillis());
      List<SampleText> actual = vector.stream().map(SampleText::of).toList();
      if (!SampleText.areEqual(expected, actual, isFuzzy)) {
        errors.add(
            described
                + "\n        exp: "
                + SampleText.listed(expected)
                + "\n        got: "
                + SampleText.listed(actual));
      }
    } catch (RuntimeException e) {
      // Any exception from an expression is a test failure.
      errors.add(described + " err: " + e.getMessage());
    }
  }
}
