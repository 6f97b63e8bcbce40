package io.heliograph.alerting.rulefile;

import io.heliograph.alerting.template.AlertTemplate;
import io.heliograph.promql.series.Labels;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The label that gives the alerts and recorded series of a rule to a team. */
public final class TeamLabel {
  public static final String NAME = "heliograph_team";

  private TeamLabel() {}

  /** The team that gets a rule's results; empty for none. */
  public static String of(Rule rule) {
    return rule.writtenLabels().getOrDefault(NAME, "");
  }

  /**
   * The labels that a result takes from a series. Only the rule chooses the team, so another team
   * is renamed, as Prometheus renames conflicting labels.
   */
  public static Map<String, String> inherited(Labels series, Rule rule) {
    Map<String, String> labels = series.toMap();
    String team = labels.remove(NAME);
    if (team != null && !team.equals(of(rule))) {
      labels.put("exported_" + NAME, team);
    }
    return labels;
  }

  static Rule set(Rule rule, String team) {
    return switch (rule) {
      case Rule.Recording recording ->
          new Rule.Recording(rule.name(), rule.expression(), with(recording.writtenLabels(), team));
      case Rule.Alerting alerting ->
          new Rule.Alerting(
              rule.name(),
              rule.expression(),
              alerting.holdDuration(),
              alerting.keepFiringFor(),
              with(alerting.labels(), AlertTemplate.parse(team)),
              alerting.annotations());
    };
  }

  private static <T> SortedMap<String, T> with(SortedMap<String, T> labels, T team) {
    SortedMap<String, T> all = new TreeMap<>(labels);
    all.put(NAME, team);
    return all;
  }
}
