package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The built-in alerts of one tenant's rules that cannot be evaluated because of a query limit. Such
 * a rule cannot fire, so its silence would look like health. Confined to one thread.
 */
final class LimitNotices {

  static final String ALERT_NAME = "HeliographRuleLimitExceeded";

  /** One slow evaluation of a frequent rule notifies nobody. */
  private static final Duration THRESHOLD = Duration.ofMinutes(2);

  /**
   * How often a lack of alerts is reported, which resolves those that another server or an earlier
   * run has sent. After a restart, a rule has this long to reach its limit again.
   */
  private static final Duration QUIET_INTERVAL = Duration.ofMinutes(5);

  private Map<SortedMap<String, String>, NotifiedAlert> firing = Map.of();
  private long reportedAt;

  /**
   * Returns the firing alerts, and those that have just resolved; empty if no report is due.
   *
   * @param groups includes all groups that have a limited rule
   */
  Optional<List<NotifiedAlert>> update(List<GroupStatus> groups, UiLinks pages, long unixMillis) {
    Map<SortedMap<String, String>, NotifiedAlert> current = new HashMap<>();
    for (GroupStatus group : groups) {
      for (RuleStatus rule : group.rules()) {
        long since = rule.limited().map(RuleStatus.Limited::sinceUnixMillis).orElse(unixMillis);
        if (unixMillis - since >= THRESHOLD.toMillis()) {
          NotifiedAlert alert = alert(group.group(), rule, since, pages);
          current.put(alert.labels(), alert);
        }
      }
    }
    List<NotifiedAlert> alerts = new ArrayList<>(current.values());
    firing.forEach((labels, alert) -> {
      if (!current.containsKey(labels)) {
        alerts.add(alert.resolved(unixMillis));
      }
    });
    firing = current;
    if (reportedAt == 0) {
      reportedAt = unixMillis;
    }
    if (alerts.isEmpty() && Math.abs(unixMillis - reportedAt) < QUIET_INTERVAL.toMillis()) {
      return Optional.empty();
    }
    reportedAt = unixMillis;
    return Optional.of(alerts);
  }

  /** The alert has the rule's constant labels, so that it takes the same routes. */
  private static NotifiedAlert alert(RuleGroup group, RuleStatus rule, long since, UiLinks pages) {
    SortedMap<String, String> labels = new TreeMap<>(rule.rule().writtenLabels());
    labels.values().removeIf(value -> value.contains("{{"));
    labels.putIfAbsent("severity", "critical");
    labels.put(Alert.NAME_LABEL, ALERT_NAME);
    labels.put("rule", rule.rule().name());
    labels.put("rule_group", group.name());
    String summary =
        "The rule " + rule.rule().name() + " cannot be evaluated because of a query limit";
    return new NotifiedAlert(
        labels,
        new TreeMap<>(Map.of("summary", summary, "description", rule.error())),
        since,
        0,
        pages.alerts());
  }
}
