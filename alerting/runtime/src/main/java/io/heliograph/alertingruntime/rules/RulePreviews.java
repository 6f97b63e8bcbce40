package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.preview.Firings;
import io.heliograph.alerting.query.AnomalyCondition;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.api.v1.PreviewedSeries;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Computes when a rule would have fired. Thread-safe. */
final class RulePreviews {

  private static final int SERIES_MAX = 100;
  private static final int STEPS_MAX = 10_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final AlertQueries queries;
  private final ClockOffsets clocks;

  RulePreviews(AlertQueries queries, ClockOffsets clocks) {
    this.queries = queries;
    this.clocks = clocks;
  }

  /** As {@link io.heliograph.query.alert.AlertTester#preview}. */
  PreviewRuleResponse preview(Call call, AlertRule rule, TimeRange range) {
    Rule.Alerting alerting = read(rule);
    Duration interval = AlertMessages.interval(rule);
    EvaluationSteps steps = steps(alerting.expression(), interval, range);
    Set<Warning> warnings = new LinkedHashSet<>();
    List<ValueSeries> found;
    try {
      found = alerts(call, alerting.expression(), interval, steps, warnings);
      QueryLimits.check(call, warnings);
    } catch (SearchBudgetExceededException e) {
      if (QueryLimits.reason(warnings).isEmpty()) {
        throw e;
      }
      return truncated(call, steps, warnings);
    }
    Firings firings = new Firings(steps.interval(), alerting.holdDuration());
    List<PreviewedSeries> series = new ArrayList<>();
    int alerts = 0;
    for (ValueSeries one : found) {
      PreviewedSeries previewed = previewed(one, firings);
      alerts += previewed.getFiringCount();
      series.add(previewed);
    }
    // The sort is stable: label order is kept among series with alerts, and among those without.
    series.sort(Comparator.comparing(one -> one.getFiringCount() == 0));
    return PreviewRuleResponse.newBuilder()
        .addAllSeries(series.subList(0, Math.min(SERIES_MAX, series.size())))
        .setSeriesTotal(series.size())
        .setAlertCount(alerts)
        .setStepNanos(steps.interval() * NANOS_PER_MILLI)
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  /** An unread window would look like a time without data, so no firing period is certain. */
  private static PreviewRuleResponse truncated(
      Call call, EvaluationSteps steps, Set<Warning> warnings) {
    return PreviewRuleResponse.newBuilder()
        .setStepNanos(steps.interval() * NANOS_PER_MILLI)
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  private List<ValueSeries> alerts(
      Call call,
      RuleExpression expression,
      Duration interval,
      EvaluationSteps steps,
      Set<Warning> warnings) {
    return switch (expression) {
      case PromqlExpression promql -> queries.promql(call, promql.text(), steps, warnings);
      case StoreExpression other
          when other.condition().orElse(null) instanceof AnomalyCondition anomaly ->
          AnomalousValues.find(queries, call, other.text(), anomaly, steps, warnings);
      case StoreExpression other -> {
        WindowedQuery query =
            new WindowedQuery(
                queries, clocks, other, interval, KnownGroups.GROUPS_MAX, RuleMemory.UNLIMITED);
        List<ValueSeries> alerts = query.alerts(call, steps, warnings);
        query.notices().forEach(text -> warnings.add(Warning.other(text)));
        yield alerts;
      }
    };
  }

  private static Rule.Alerting read(AlertRule rule) {
    try {
      var _ = AlertMessages.interval(rule);
      return AlertMessages.draft(rule).rule();
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid("rule", String.valueOf(e.getMessage()));
    }
  }

  /** The times of the rule's evaluations, or fewer if those are too many. */
  private static EvaluationSteps steps(
      RuleExpression expression, Duration interval, TimeRange range) {
    long start = range.startUnixNanos() / NANOS_PER_MILLI;
    long end = range.endUnixNanos() / NANOS_PER_MILLI;
    long intervalMillis = interval.toMillis();
    long step = intervalMillis * Math.max(1, Math.ceilDiv(end - start, intervalMillis * STEPS_MAX));
    // Windows end with the range, so that the preview has all data that the live rule has seen.
    long first =
        expression.language() == Language.PROMQL
            ? Math.ceilDiv(start, step) * step
            : start + (end - start) % step;
    return EvaluationSteps.between(first, Math.max(first, end), step);
  }

  private static PreviewedSeries previewed(ValueSeries series, Firings firings) {
    PreviewedSeries.Builder previewed =
        PreviewedSeries.newBuilder()
            .putAllLabels(series.labels().with(Labels.METRIC_NAME, "").toMap());
    for (Firings.Firing firing : firings.of(series.unixMillis())) {
      previewed.addFiring(
          io.heliograph.api.v1.TimeRange.newBuilder()
              .setStartUnixNano(firing.startUnixMillis() * NANOS_PER_MILLI)
              .setEndUnixNano(firing.endUnixMillis() * NANOS_PER_MILLI));
    }
    return previewed.build();
  }
}
