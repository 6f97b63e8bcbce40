package io.heliograph.alerting.evaluation;

/** The port that alerts leave through. Thread-safe. */
@FunctionalInterface
public interface AlertListener {

  /** Called after each successful evaluation of an alerting rule; must return quickly. */
  void onAlerts(RuleAlerts alerts);

  /** Called in its place when no alert of the rule fires or was resolved lately. */
  default void onQuiet(RuleAlerts none) {}
}
