package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A group with what its rules remember, evaluated at one time after the other. {@link #status} may
 * be read by all threads; everything else is confined to one thread at a time.
 */
public final class GroupEvaluation {

  /**
   * After a restart alerts are restored behind this many evaluations: before, not everything may
   * have been received and recorded that they depend on.
   */
  private static final int EVALUATIONS_BEFORE_RESTORATION = 2;

  private final RuleGroup group;
  private final RulePorts ports;
  private final List<RunningRule> rules;

  /** Series of rules that are there no more; they end with the next evaluation. */
  private final Set<Labels> orphans = new HashSet<>();

  private int evaluationsToRestoration;
  private volatile GroupStatus status;
  private volatile boolean isStopped;

  /**
   * @param isRestored whether there is nothing to restore: the server has been running
   */
  public GroupEvaluation(
      RuleGroup group, RulePorts ports, RuleSettings settings, boolean isRestored) {
    this.group = group;
    this.ports = ports;
    this.rules =
        group.rules().stream()
            .map(rule -> new RunningRule(group, rule, settings, isRestored))
            .toList();
    this.evaluationsToRestoration = isRestored ? 0 : EVALUATIONS_BEFORE_RESTORATION;
    this.status = GroupStatus.unknown(group);
  }

  public RuleGroup group() {
    return group;
  }

  /** How the group does since its last evaluation. */
  public GroupStatus status() {
    return status;
  }

  /**
   * Takes over from the group that this one replaces: rules of the same name and labels keep their
   * alerts; the other rules' alerts are resolved and their series end.
   */
  public void takeOver(GroupEvaluation earlier) {
    List<RunningRule> left = new ArrayList<>(earlier.rules);
    for (RunningRule rule : rules) {
      Optional<RunningRule> same =
          left.stream().filter(other -> isSame(rule.rule(), other.rule())).findFirst();
      same.ifPresent(rule::takeOver);
      same.ifPresent(left::remove);
    }
    orphans.addAll(earlier.orphans);
    left.forEach(rule -> orphans.addAll(rule.series()));
    long now = ports.clock().millis();
    left.forEach(rule -> rule.end(now, ports.alerts()));
    evaluationsToRestoration = earlier.evaluationsToRestoration;
  }

  private static boolean isSame(Rule rule, Rule other) {
    return rule.getClass() == other.getClass()
        && rule.name().equals(other.name())
        && rule.writtenLabels().equals(other.writtenLabels());
  }

  /** Tells that all alerts are resolved: the group is there no more. */
  public void endAlerts() {
    long now = ports.clock().millis();
    rules.forEach(rule -> rule.end(now, ports.alerts()));
  }

  /** The series that the group's rules have given and not ended. */
  public Set<Labels> series() {
    Set<Labels> series = new HashSet<>(orphans);
    rules.forEach(rule -> series.addAll(rule.series()));
    return series;
  }

  /** Ends an evaluation after the rule that it is at. May be called by any thread. */
  public void stop() {
    isStopped = true;
  }

  /**
   * Evaluates all rules, one after the other.
   *
   * @param unixMillis later than the previous evaluation
   */
  public void evaluate(long unixMillis) {
    Instant start = ports.clock().instant();
    EvaluationTime time = EvaluationTime.of(unixMillis, group.queryOffset());
    GroupOutput output = new GroupOutput(ports);
    for (RunningRule rule : rules) {
      if (!isStopped) {
        rule.evaluate(time, output, ports);
      }
    }
    output.end(orphans, time);
    output.flush();
    orphans.clear();
    if (!isStopped) {
      rules.forEach(RunningRule::logChange);
    }
    if (evaluationsToRestoration > 0 && --evaluationsToRestoration == 0) {
      rules.forEach(rule -> rule.restore(unixMillis, ports));
    }
    Duration duration = Duration.between(start, ports.clock().instant());
    status =
        new GroupStatus(
            group,
            new RuleStatus.Run(start.toEpochMilli(), duration.toNanos() / 1e9),
            rules.stream().map(RunningRule::status).toList());
  }
}
