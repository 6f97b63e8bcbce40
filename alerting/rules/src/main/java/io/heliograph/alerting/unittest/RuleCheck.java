package io.heliograph.alerting.unittest;

import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Finds likely mistakes in syntactically valid rules. */
public final class RuleCheck {

  private RuleCheck() {}

  /** A rule's name and labels, which should be unique. */
  private record Identity(String name, SortedMap<String, String> labels) {}

  /**
   * Warns about rules in a file that produce the same series or alerts.
   *
   * @return a multi-line message; empty if there are no duplicates
   */
  public static String duplicates(List<RuleGroup> groups) {
    Set<Identity> known = new HashSet<>();
    List<Identity> repeated = new ArrayList<>();
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        Identity identity = new Identity(rule.name(), rule.writtenLabels());
        if (!known.add(identity) && !repeated.contains(identity)) {
          repeated.add(identity);
        }
      }
    }
    return repeated.isEmpty() ? "" : text(repeated);
  }

  private static String text(List<Identity> repeated) {
    StringBuilder text = new StringBuilder(repeated.size() + " duplicate rule(s) found.\n");
    for (Identity rule : repeated) {
      text.append("Metric: ").append(rule.name).append("\nLabel(s):\n");
      rule.labels.forEach(
          (name, value) -> text.append('\t').append(name).append(": ").append(value).append('\n'));
    }
    return text.append("Might cause inconsistency while recording expressions").toString();
  }
}
