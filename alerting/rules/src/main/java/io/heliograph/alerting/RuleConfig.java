package io.heliograph.alerting;

import io.heliograph.alerting.evaluation.RuleSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The rule configuration.
 *
 * @param files paths or patterns of rule files
 * @param interval the default evaluation interval of groups
 * @param fileErrors describes why a file cannot be read
 */
public record RuleConfig(
    List<String> files,
    Duration interval,
    RuleSettings settings,
    Function<IOException, String> fileErrors) {

  public RuleConfig {
    files = List.copyOf(files);
    if (!interval.isPositive()) {
      throw new IllegalArgumentException(
          "invalid evaluation interval: " + interval + " (expected: > 0)");
    }
  }
}
