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

  /** The label as the rule has it: a team, a template, or empty. */
  public static String of(Rule rule) {
    return rule.writtenLabels().getOrDefault(NAME, "");
  }

  /** Whether a label gives all results of its rule to one team. */
  public static boolean isFixed(String label) {
    return !label.isEmpty() && !isTemplate(label);
  }

  /** Whether a label chooses a team for each result. */
  public static boolean isTemplate(String label) {
    return label.contains("{{");
  }

  /**
   * The labels that a result takes from a series. Only the rule chooses the team, so another team
   * is renamed, as Prometheus renames conflicting labels.
   *
   * @param chosen the team that the rule gives this result to
   */
  public static Map<String, String> inherited(Labels series, String chosen) {
    Map<String, String> labels = series.toMap();
    String team = labels.remove(NAME);
    if (team != null && !team.equals(chosen)) {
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
