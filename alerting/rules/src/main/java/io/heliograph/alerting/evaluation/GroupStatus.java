package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.rulefile.RuleGroup;
import java.util.List;

/** The status of a group and of its rules, in order. Immutable. */
public record GroupStatus(RuleGroup group, RuleStatus.Run lastRun, List<RuleStatus> rules) {

  public GroupStatus {
    rules = List.copyOf(rules);
  }

  static GroupStatus unknown(RuleGroup group) {
    return new GroupStatus(
        group, RuleStatus.Run.NEVER, group.rules().stream().map(RuleStatus::unknown).toList());
  }
}
