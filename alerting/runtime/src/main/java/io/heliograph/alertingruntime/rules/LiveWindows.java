package io.heliograph.alertingruntime.rules;

import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Call;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Evaluates a live rule on log records or spans over the time since its last successful evaluation.
 * Confined to one thread at a time.
 */
final class LiveWindows implements RuleSeries.AlertSearch {

  /** How far back an evaluation catches up on missed or failed ones. */
  private static final Duration CATCH_UP_MAX = Duration.ofHours(1);

  /** How long lost or corrupt data keeps a "fewer than" rule from raising alerts. */
  private static final Duration GAP_GRACE = Duration.ofMinutes(10);

  private final WindowedQuery query;
  private final long intervalMillis;

  /** 0 before the first evaluation, and if the next one does not catch up. */
  private long evaluatedAt;

  /** The last evaluation with complete data, or else the first. */
  private long completeAt;

  LiveWindows(WindowedQuery query, Duration interval) {
    this.query = query;
    this.intervalMillis = interval.toMillis();
  }

  /**
   * The values that are alerts.
   *
   * @param warnings an empty collection that receives the reasons why data may be missing
   */
  @Override
  public List<ValueSeries> alerts(Call call, long unixMillis, Collection<Warning> warnings) {
    long elapsed = evaluatedAt == 0 ? 0 : unixMillis - evaluatedAt;
    long covered = Math.clamp(elapsed, intervalMillis, intervalMillis + CATCH_UP_MAX.toMillis());
    List<ValueSeries> alerts;
    try {
      alerts = query.alerts(call, new EvaluationSteps(unixMillis, covered, 1), warnings);
    } catch (RuntimeException e) {
      if (QueryLimits.isLimit(e) && covered > intervalMillis) {
        // Each further attempt to catch up would read more, so the rule would never recover.
        evaluatedAt = 0;
      }
      throw e;
    }
    if (warnings.isEmpty() || completeAt == 0) {
      completeAt = unixMillis;
    }
    evaluatedAt = unixMillis;
    boolean isNewGap = !warnings.isEmpty() && unixMillis - completeAt < GAP_GRACE.toMillis();
    return isNewGap && query.alertsOnAbsence() ? List.of() : alerts;
  }

  @Override
  public List<ValueSeries> pastAlerts(
      Call call, EvaluationSteps steps, Collection<Warning> warnings) {
    return query.pastAlerts(call, steps, warnings);
  }

  WindowedQuery query() {
    return query;
  }

  @Override
  public void resume(Map<Labels, Long> activeAt) {
    query.resume(activeAt);
  }

  @Override
  public Set<String> notices() {
    return query.notices();
  }
}
