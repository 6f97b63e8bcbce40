package io.heliograph.alerting.evaluation;

import io.heliograph.promql.evaluation.Query;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that all rules share.
 *
 * @param externalLabels what tells this server's alerts from others'
 * @param externalUrl where people reach this server
 * @param outageTolerance after how long without an evaluation alerts begin anew
 * @param gracePeriod how long an alert that was pending before a restart is at least pending after
 *     it; rules that hold alerts for less begin anew
 * @param isShared whether other servers evaluate the same rules, whose alerts a rule begins with
 */
public record RuleSettings(
    Query.Settings queries,
    SortedMap<String, String> externalLabels,
    URI externalUrl,
    Duration outageTolerance,
    Duration gracePeriod,
    boolean isShared) {

  public RuleSettings {
    externalLabels = new TreeMap<>(externalLabels);
  }

  /** With Prometheus's defaults. */
  public static RuleSettings of(Map<String, String> externalLabels, URI externalUrl) {
    return new RuleSettings(
        Query.Settings.DEFAULT,
        new TreeMap<>(externalLabels),
        externalUrl,
        Duration.ofHours(1),
        Duration.ofMinutes(10),
        false);
  }

  /** The same for one of several servers. */
  public RuleSettings shared() {
    return new RuleSettings(
        queries, externalLabels, externalUrl, outageTolerance, gracePeriod, true);
  }

  /** The same with another step for subqueries that name none. */
  public RuleSettings withSubqueryStep(Duration step) {
    return new RuleSettings(
        new Query.Settings(queries.lookbackMillis(), step.toMillis()),
        externalLabels,
        externalUrl,
        outageTolerance,
        gracePeriod,
        isShared);
  }
}
