package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.query.AnomalyCondition;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.baseline.BaselineRange;
import io.heliograph.query.baseline.BaselineTraining;
import io.heliograph.query.baseline.GaugeModel;
import io.heliograph.query.call.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The baselines of the series of a rule's expression. They are trained on stored data at the first
 * evaluation, and updated incrementally afterwards. Confined to one thread at a time.
 */
final class LiveBaselines {

  /** A series is dropped after this long without a value. */
  private static final long IDLE_MILLIS_MAX = Duration.ofDays(1).toMillis();

  private final AlertQueries queries;
  private final String text;
  private final AnomalyCondition condition;
  private final Map<Labels, TrackedSeries> series = new HashMap<>();

  /** The end of the trained data; 0 before the first evaluation. */
  private long learnedUnixMillis;

  private static final class TrackedSeries {
    final GaugeModel model = new GaugeModel(BaselineTraining.STEP_SECONDS);
    long lastUnixMillis;
  }

  LiveBaselines(AlertQueries queries, String text, AnomalyCondition condition) {
    this.queries = queries;
    this.text = text;
    this.condition = condition;
  }

  /**
   * Returns the anomalous values at a time, which must not precede that of the previous call.
   *
   * @param warnings gets the reasons why the current values may be incomplete
   */
  List<ValueSeries> alerts(Call call, long unixMillis, Collection<Warning> warnings) {
    List<ValueSeries> seen =
        AnomalousValues.checked(
            queries.promql(call, text, EvaluationSteps.at(unixMillis), warnings));
    Optional<EvaluationSteps> due =
        learnedUnixMillis == 0
            ? Optional.of(BaselineTraining.history(unixMillis, unixMillis))
            : BaselineTraining.next(learnedUnixMillis, unixMillis);
    if (due.isPresent()) {
      // A gap in two weeks of history must not disable the rule; the baseline uses quantiles.
      List<Warning> gaps = new ArrayList<>();
      List<ValueSeries> history = queries.promql(call, text, due.get(), gaps);
      QueryLimits.check(call, gaps);
      learn(history, unixMillis);
    }
    return seen.stream()
        .filter(one ->
            AnomalousValues.isAlert(condition, baseline(one.labels(), unixMillis), one.values()[0]))
        .toList();
  }

  /**
   * The baseline of a series. Its labels change when a second replica starts or stops; until it has
   * a model under the new labels, that of the old ones applies.
   */
  private Optional<BaselineRange> baseline(Labels labels, long unixMillis) {
    return Optional.ofNullable(series.get(labels))
        .flatMap(exactMatch -> exactMatch.model.baseline(unixMillis / 1_000))
        .or(() ->
            series.entrySet().stream()
                .filter(
                    other -> contains(labels, other.getKey()) || contains(other.getKey(), labels))
                .sorted(
                    Comparator.comparingLong((Map.Entry<Labels, TrackedSeries> other) ->
                            -other.getValue().lastUnixMillis)
                        .thenComparing(Map.Entry::getKey))
                .flatMap(other -> other.getValue().model.baseline(unixMillis / 1_000).stream())
                .findFirst());
  }

  private static boolean contains(Labels labels, Labels part) {
    return labels.only(part.toMap().keySet()).equals(part);
  }

  private void learn(List<ValueSeries> values, long unixMillis) {
    for (ValueSeries one : values) {
      long last = one.unixMillis()[one.unixMillis().length - 1];
      if (last > unixMillis - IDLE_MILLIS_MAX) {
        TrackedSeries tracked = series.computeIfAbsent(one.labels(), labels -> new TrackedSeries());
        for (int i = 0; i < one.values().length; i++) {
          tracked.model.learn(one.unixMillis()[i] / 1_000, one.values()[i]);
        }
        tracked.lastUnixMillis = last;
      }
    }
    series.values().removeIf(one -> one.lastUnixMillis <= unixMillis - IDLE_MILLIS_MAX);
    learnedUnixMillis = unixMillis - 1;
  }
}
