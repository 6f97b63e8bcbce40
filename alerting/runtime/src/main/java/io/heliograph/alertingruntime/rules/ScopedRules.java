package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.team.Teams;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of rules as a caller sees it. A team sees its own rules, and those without a team that
 * name it in {@link TeamLabel}. If that label is a template, it sees the rule while it has alerts
 * from it, and only those alerts.
 */
final class ScopedRules {

  /** An error can quote the labels of any series. */
  private static final String HIDDEN_ERROR =
      "the rule has an error; ask an administrator for the reason";

  private ScopedRules() {}

  /** Empty if the teams see no rule of the group. */
  static Optional<GroupStatus> restrict(GroupStatus status, List<String> teams) {
    if (!status.group().team().isEmpty()) {
      return teams.contains(status.group().team()) ? Optional.of(status) : Optional.empty();
    }
    List<RuleStatus> rules =
        status.rules().stream().flatMap(rule -> restrict(rule, teams).stream()).toList();
    return rules.isEmpty()
        ? Optional.empty()
        : Optional.of(new GroupStatus(status.group(), status.lastRun(), rules));
  }

  private static Optional<RuleStatus> restrict(RuleStatus status, List<String> teams) {
    List<Alert> own =
        status.activeAlerts().stream()
            .filter(alert -> teams.contains(alert.labels().get(TeamLabel.NAME)))
            .toList();
    if (own.isEmpty() && !teams.contains(TeamLabel.of(status.rule()))) {
      return Optional.empty();
    }
    String error = status.error().isEmpty() ? "" : HIDDEN_ERROR;
    return Optional.of(new RuleStatus(status.rule(), status.lastRun(), error, own));
  }

  /** Gives an error to each rule whose label names a missing team. Such a rule still runs. */
  static GroupStatus withMissingTeams(GroupStatus status, Teams teams, String tenant) {
    List<RuleStatus> rules =
        status.rules().stream()
            .map(one -> {
              String team = TeamLabel.of(one.rule());
              if (!one.error().isEmpty()
                  || !TeamLabel.isFixed(team)
                  || teams.find(tenant, team).isPresent()) {
                return one;
              }
              String error = TeamLabel.NAME + ": " + teams.missing(tenant, team, List.of());
              return new RuleStatus(one.rule(), one.lastRun(), error, one.alerts());
            })
            .toList();
    return new GroupStatus(status.group(), status.lastRun(), rules);
  }

  /** The labels of the pending and firing alerts, and those that any alert of a rule will have. */
  static List<Labels> alertLabels(List<GroupStatus> groups) {
    return groups.stream()
        .flatMap(group -> group.rules().stream())
        .filter(status -> status.rule() instanceof Rule.Alerting)
        .flatMap(status ->
            status.activeAlerts().isEmpty()
                ? Stream.of(
                    Labels.of(status.rule().writtenLabels())
                        .with(Alert.NAME_LABEL, status.rule().name()))
                : status.activeAlerts().stream().map(Alert::labels))
        .toList();
  }
}
