package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.document.RuleDraft;
import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.SloCondition;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.analysis.slo.IntervalBurnRule;
import io.heliograph.analysis.slo.objective.BurnRules;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The alerting rules of SLO documents. */
final class SloRules {
  private SloRules() {}

  /**
   * @throws RuntimeException if the document is invalid
   */
  static List<UserRule> of(DocumentKey key, String json, String tenant) {
    Objective objective = Objective.of(AlertDocuments.slo(json));
    List<UserRule> rules = new ArrayList<>();
    BurnRules.of(objective, key.name(), tenant)
        .forEach((severity, rule) -> {
          String document = key + "/" + severity;
          rules.add(
              objective.intervals().isPresent()
                  ? ofInterval(document, rule, new SloCondition(json, severity))
                  : AlertMessages.rule(document, rule));
        });
    return rules;
  }

  private static UserRule ofInterval(String document, AlertRule rule, SloCondition condition) {
    RuleDraft draft = AlertMessages.draft(rule);
    return UserRule.of(
        new RuleDraft(
            draft.title(),
            new StoreExpression(Language.TRACEQL, rule.getExpression(), Optional.of(condition)),
            draft.holdDuration(),
            draft.labels(),
            draft.annotations()),
        new UserRule.Placement(document, rule.getFolder(), AlertMessages.interval(rule)),
        rule.getPaused());
  }

  /** Finds the alert of one rule of an SLO on an interval. */
  static RuleSeries.AlertSearch search(AlertQueries queries, SloCondition condition) {
    IntervalBurnRule rule =
        new IntervalBurnRule(
            Objective.of(AlertDocuments.slo(condition.sloJson())), condition.severity(), queries);
    return (call, steps, warnings) -> {
      double[] rates = new double[steps.count()];
      Arrays.setAll(rates, i -> rule.evaluate(call, steps.time(i), warnings).orElse(Double.NaN));
      ValueSeries alert = ValueSeries.of(Labels.EMPTY, steps, rates);
      return alert.values().length == 0 ? List.of() : List.of(alert);
    };
  }
}
