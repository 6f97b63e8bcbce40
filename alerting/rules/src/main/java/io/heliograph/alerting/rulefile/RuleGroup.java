package io.heliograph.alerting.rulefile;

import io.heliograph.alerting.query.Language;
import java.time.Duration;
import java.util.List;

/**
 * Rules that are evaluated one after the other, all at the same time.
 *
 * @param file that the group is in
 * @param name unique in the file
 * @param interval from one evaluation to the next, positive
 * @param queryOffset how long before the time of evaluation the series are looked at
 * @param limit most series or alerts that one rule may give; 0 for any number
 */
public record RuleGroup(
    String file,
    String name,
    Duration interval,
    Duration queryOffset,
    int limit,
    List<Rule> rules) {

  public RuleGroup {
    rules = List.copyOf(rules);
  }

  /** The language of its rules; only rules that stand alone have another than PromQL. */
  public Language language() {
    return rules.isEmpty() ? Language.PROMQL : rules.getFirst().expression().language();
  }

  /** The group's unique key. */
  public String key() {
    return file + ";" + name;
  }
}
