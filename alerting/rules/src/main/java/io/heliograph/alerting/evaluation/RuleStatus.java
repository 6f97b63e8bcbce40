package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.rulefile.Rule;
import java.util.Comparator;
import java.util.List;

/**
 * How a rule does. Immutable.
 *
 * @param error of the last evaluation; empty if there was none
 * @param alerts all that are known, resolved ones too; none of a recording rule
 */
public record RuleStatus(Rule rule, Run lastRun, String error, List<Alert> alerts) {

  public RuleStatus {
    alerts = List.copyOf(alerts);
  }

  /**
   * When something ran, and for how long.
   *
   * @param startUnixMillis -1 if it never did
   */
  public record Run(long startUnixMillis, double seconds) {

    public static final Run NEVER = new Run(-1, 0);

    public boolean isNever() {
      return startUnixMillis < 0;
    }
  }

  static RuleStatus unknown(Rule rule) {
    return new RuleStatus(rule, Run.NEVER, "", List.of());
  }

  /** Prometheus's word: {@code ok}, {@code err} or {@code unknown}. */
  public String health() {
    return error.isEmpty() ? (lastRun.isNever() ? "unknown" : "ok") : "err";
  }

  /** Alerts that are pending or firing. */
  public List<Alert> activeAlerts() {
    return alerts.stream().filter(alert -> !alert.isResolved()).toList();
  }

  /** Of the alert that is farthest: {@code firing}, {@code pending}, or none. */
  public String state() {
    if (lastRun.isNever()) {
      return "unknown";
    }
    return activeAlerts().stream()
        .max(Comparator.comparing(Alert::isFiring))
        .map(alert -> alert.phase().text())
        .orElse("inactive");
  }
}
