package io.heliograph.alerting.evaluation;

/** Receives the alerts of rules. Thread-safe. */
@FunctionalInterface
public interface AlertListener {

  /** Called after each successful evaluation of an alerting rule; must return quickly. */
  void onAlerts(RuleAlerts alerts);

  /** Called instead when the rule has no firing or recently resolved alerts. */
  default void onQuiet(RuleAlerts none) {}
}
