package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The alerts of a rule that fire or were resolved lately.
 *
 * @param group that the rule is in
 * @param previousUnixMillis when the rule was evaluated successfully before
 * @param unixMillis when it was evaluated now
 * @param pending the labels of its alerts that do not fire yet
 */
public record RuleAlerts(
    RuleGroup group,
    Rule.Alerting rule,
    long previousUnixMillis,
    long unixMillis,
    List<Alert> alerts,
    Set<Labels> pending) {

  public RuleAlerts {
    alerts = List.copyOf(alerts);
    pending = Set.copyOf(pending);
  }

  /** The rule, told from all others of its tenant. */
  public String ruleKey() {
    return group.key() + ";" + rule.name() + ";" + rule.writtenLabels();
  }

  /** The same with other alerts. */
  public RuleAlerts with(List<Alert> others) {
    return new RuleAlerts(group, rule, previousUnixMillis, unixMillis, others, pending);
  }

  /** Whether an alert came to fire or was resolved in this evaluation. */
  public boolean isNew(Alert alert) {
    return alert.phase().since() > previousUnixMillis;
  }

  /**
   * Whether it is time to tell of an alert: it {@link #isNew}, or another {@code repetition} has
   * passed since it was.
   */
  public boolean isDue(Alert alert, Duration repetition) {
    if (isNew(alert)) {
      return true;
    }
    long changedAt = alert.phase().since();
    long period = repetition.toMillis();
    return Math.floorDiv(unixMillis - changedAt, period)
        > Math.floorDiv(previousUnixMillis - changedAt, period);
  }
}
