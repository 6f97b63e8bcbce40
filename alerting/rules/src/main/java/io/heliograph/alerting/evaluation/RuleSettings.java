package io.heliograph.alerting.evaluation;

import io.heliograph.promql.evaluation.PromqlQuery;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that all rules share.
 *
 * @param externalLabels labels that distinguish this server's alerts from those of other servers
 * @param externalUrl the URL at which users reach this server
 * @param outageTolerance the longest downtime after which alert state is still restored
 * @param gracePeriod the minimum time that a restored pending alert stays pending; pending alerts
 *     with a shorter hold duration are not restored
 * @param isShared whether other servers evaluate the same rules, so that a rule starts with their
 *     alerts
 * @param upgradedAt when an earlier release last ran on this data, in Unix milliseconds; 0 if never
 */
public record RuleSettings(
    PromqlQuery.Settings queries,
    SortedMap<String, String> externalLabels,
    URI externalUrl,
    Duration outageTolerance,
    Duration gracePeriod,
    boolean isShared,
    long upgradedAt) {

  public RuleSettings {
    externalLabels = new TreeMap<>(externalLabels);
  }

  /** Creates settings with Prometheus's defaults. */
  public static RuleSettings of(Map<String, String> externalLabels, URI externalUrl) {
    return new RuleSettings(
        PromqlQuery.Settings.DEFAULT,
        new TreeMap<>(externalLabels),
        externalUrl,
        Duration.ofHours(1),
        Duration.ofMinutes(10),
        false,
        0);
  }

  /** Returns a copy for a server in a cluster. */
  public RuleSettings shared() {
    return new RuleSettings(
        queries, externalLabels, externalUrl, outageTolerance, gracePeriod, true, upgradedAt);
  }

  /** Returns a copy with another {@link #upgradedAt}. */
  public RuleSettings upgraded(long unixMillis) {
    return new RuleSettings(
        queries, externalLabels, externalUrl, outageTolerance, gracePeriod, isShared, unixMillis);
  }

  /** Returns a copy with another default step for subqueries. */
  public RuleSettings withSubqueryStep(Duration step) {
    return new RuleSettings(
        new PromqlQuery.Settings(queries.lookbackMillis(), step.toMillis(), false),
        externalLabels,
        externalUrl,
        outageTolerance,
        gracePeriod,
        isShared,
        upgradedAt);
  }
}
