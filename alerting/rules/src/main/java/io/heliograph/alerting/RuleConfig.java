package io.heliograph.alerting;

import io.heliograph.alerting.evaluation.RuleSettings;
import java.time.Duration;
import java.util.List;

/**
 * Which rules there are.
 *
 * @param files paths or patterns of rule files
 * @param interval of groups that name none
 */
public record RuleConfig(List<String> files, Duration interval, RuleSettings settings) {

  public RuleConfig {
    files = List.copyOf(files);
    if (!interval.isPositive()) {
      throw new IllegalArgumentException("interval: " + interval + " (expected: > 0)");
    }
  }
}
