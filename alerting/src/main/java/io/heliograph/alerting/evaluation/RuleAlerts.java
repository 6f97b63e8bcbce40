package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
    Set<Labels> renewed,
    Set<Labels> pending) {

  public RuleAlerts {
    alerts = List.copyOf(alerts);
    renewed = Set.copyOf(renewed);
    pending = Set.copyOf(pending);
  }

  /** The rule, told from all others of its tenant. */
  public String ruleKey() {
    return group.key() + ";" + rule.name() + ";" + rule.writtenLabels();
  }

  /** Some of the alerts, of which some count as new. */
  public RuleAlerts only(List<Alert> some, Set<Labels> asNew) {
    return new RuleAlerts(group, rule, previousUnixMillis, unixMillis, some, asNew, pending);
  }

  /** The same for somebody who hasn't heard of what fires. */
  public RuleAlerts asNew() {
    return only(
        alerts,
        alerts.stream().filter(Alert::isFiring).map(Alert::labels).collect(Collectors.toSet()));
  }

  /** Whether an alert came to fire or was resolved in this evaluation, or counts so. */
  public boolean isNew(Alert alert) {
    return alert.phase().since() > previousUnixMillis || renewed.contains(alert.labels());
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
