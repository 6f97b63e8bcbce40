package io.heliograph.alerting.evaluation;

import com.google.common.collect.Sets;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.promql.series.Labels;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A rule's firing and recently resolved alerts.
 *
 * @param group the rule's group
 * @param previousUnixMillis the time of the previous successful evaluation
 * @param unixMillis the time of this evaluation
 * @param pending the labels of the pending alerts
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

  /** Returns a copy with other alerts. */
  public RuleAlerts with(List<Alert> others) {
    return new RuleAlerts(group, rule, previousUnixMillis, unixMillis, others, pending);
  }

  /** Returns a copy with only the alerts that the rule gives to a team. */
  public RuleAlerts ofTeam(String team) {
    Predicate<Labels> isOwn = labels -> labels.get(TeamLabel.NAME).equals(team);
    List<Alert> own = alerts.stream().filter(alert -> isOwn.test(alert.labels())).toList();
    return new RuleAlerts(
        group, rule, previousUnixMillis, unixMillis, own, Sets.filter(pending, isOwn::test));
  }

  /** Whether an alert started firing or was resolved in this evaluation. */
  public boolean isNew(Alert alert) {
    return alert.phase().since() > previousUnixMillis;
  }
}
