package io.heliograph.alertingruntime.rules;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The configuration of rule evaluation and notifications. Immutable.
 *
 * @param files paths and glob patterns of rule files, by tenant
 * @param interval the default evaluation interval of a rule group
 * @param limits the limits of one rule query; all rules share its memory limit
 */
public record RulesConfig(
    Map<String, List<String>> files,
    Duration interval,
    SearchBudget.Limits limits,
    NotifierConfig notifier) {

  public RulesConfig {
    files = ImmutableSortedMap.copyOf(files);
  }
}
