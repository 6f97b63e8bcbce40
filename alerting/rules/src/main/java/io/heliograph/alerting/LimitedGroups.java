package io.heliograph.alerting;

import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * A tenant's groups with a rule whose last evaluation a query limit has prevented. Thread-safe.
 *
 * <p>Every evaluation needs this list. Searching all groups for it would visit four million rules
 * per interval for 2,000 groups of one rule, so each group reports its own status instead.
 */
final class LimitedGroups {

  private final Map<String, GroupStatus> byKey = new ConcurrentSkipListMap<>();

  void update(GroupStatus status) {
    if (status.rules().stream().anyMatch(rule -> rule.limited().isPresent())) {
      byKey.put(status.group().key(), status);
    } else {
      remove(status.group());
    }
  }

  void remove(RuleGroup group) {
    byKey.remove(group.key());
  }

  List<GroupStatus> list() {
    return List.copyOf(byKey.values());
  }
}
