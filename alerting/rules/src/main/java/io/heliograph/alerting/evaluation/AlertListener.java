package io.heliograph.alerting.evaluation;

import io.heliograph.promql.series.Labels;

/** Receives the alerts of rules. Thread-safe. */
@FunctionalInterface
public interface AlertListener {

  /** Called after each successful evaluation of an alerting rule; must return quickly. */
  void onAlerts(RuleAlerts alerts);

  /** The number of receivers of an alert. Each keeps a copy of its last notification. */
  default int receiverCount(Labels alert) {
    return 0;
  }
}
