package io.heliograph.alerting.rulefile;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimap;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.RuleExpression;
import java.time.Duration;
import java.util.List;

/**
 * Rules that are evaluated in order, all with the same evaluation time.
 *
 * @param file the file that contains the group
 * @param name the group name, unique in the file
 * @param interval the time between evaluations; must be positive
 * @param queryOffset the duration that is subtracted from the evaluation time to get the query time
 * @param limit the maximum number of series or alerts per rule; 0 for no limit
 * @param team the team whose services the rules read; empty for all services
 */
public record RuleGroup(
    String file,
    String name,
    Duration interval,
    Duration queryOffset,
    int limit,
    List<Rule> rules,
    String team) {

  public RuleGroup {
    rules = List.copyOf(rules);
  }

  /** A group of no team. */
  public RuleGroup(
      String file,
      String name,
      Duration interval,
      Duration queryOffset,
      int limit,
      List<Rule> rules) {
    this(file, name, interval, queryOffset, limit, rules, "");
  }

  /** This group as a team's, whose results all have its {@link TeamLabel}. */
  public RuleGroup ownedBy(String owner) {
    return new RuleGroup(
        file,
        name,
        interval,
        queryOffset,
        limit,
        rules.stream().map(rule -> TeamLabel.set(rule, owner)).toList(),
        owner);
  }

  /** The distinct languages of the rules. */
  public List<Language> languages() {
    return rules.stream().map(rule -> rule.expression().language()).distinct().toList();
  }

  /** The group's unique key. */
  public String key() {
    return file + ";" + name;
  }

  /** Identifies a rule within its tenant. Several of a group may have the same name and labels. */
  public String keyOf(Rule rule) {
    long duplicatesBefore =
        rules.stream()
            .filter(other -> other.name().equals(rule.name()))
            .takeWhile(other -> !other.equals(rule))
            .filter(other -> other.writtenLabels().equals(rule.writtenLabels()))
            .count();
    return key() + ";" + rule.name() + ";" + rule.writtenLabels() + ";" + duplicatesBefore;
  }

  /** The expressions of the recording rules of some groups, by metric. */
  public static Multimap<String, RuleExpression> recordings(List<RuleGroup> groups) {
    return groups.stream()
        .flatMap(group -> group.rules.stream())
        .filter(Rule.Recording.class::isInstance)
        .collect(ImmutableListMultimap.toImmutableListMultimap(Rule::name, Rule::expression));
  }
}
