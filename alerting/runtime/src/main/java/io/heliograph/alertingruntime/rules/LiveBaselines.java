package io.heliograph.alertingruntime.rules;

import com.google.common.collect.Sets;
import io.heliograph.alerting.query.AnomalyCondition;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.Shortage;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.baseline.BaselineRange;
import io.heliograph.query.baseline.BaselineTraining;
import io.heliograph.query.baseline.GaugeModel;
import io.heliograph.query.call.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/**
 * The baselines of the series of a rule's expression. They are trained on stored data at the first
 * evaluation, and updated incrementally afterwards. Confined to one thread at a time.
 *
 * <p>Two weeks of 600 services can exceed the limits of one evaluation, so training reads a day at
 * a time. If an evaluation reaches a limit on the fifth day, it fails, and the next one continues
 * with that day.
 */
final class LiveBaselines implements RuleSeries.AlertSearch {

  /** A series is dropped after this long without a value. */
  private static final long IDLE_MILLIS_MAX = Duration.ofDays(1).toMillis();

  private static final long TRAINING_QUERY_MILLIS = Duration.ofDays(1).toMillis();

  private final AlertQueries queries;
  private final String text;
  private final AnomalyCondition condition;
  private final IntUnaryOperator reservation;

  /** Oldest first. */
  private final Map<Labels, TrackedSeries> series = new LinkedHashMap<>();

  /** The number of series that the last evaluation had room for. */
  private int reserved;

  /** Whether a current series has lacked room since the training began. */
  private boolean hasSkippedSeries;

  /** The end of the trained data; 0 before the first evaluation. */
  private long learnedUnixMillis;

  private static final class TrackedSeries {
    final GaugeModel model = new GaugeModel(BaselineTraining.STEP_SECONDS);
    long lastUnixMillis;
  }

  /**
   * @param reservation see {@link BaselineQuota#forRule}
   */
  LiveBaselines(
      AlertQueries queries, String text, AnomalyCondition condition, IntUnaryOperator reservation) {
    this.reservation = reservation;
    this.queries = queries;
    this.text = text;
    this.condition = condition;
  }

  /**
   * Returns the anomalous values at a time, which must not precede that of the previous call.
   *
   * @param warnings gets the reasons why the current values may be incomplete
   */
  @Override
  public List<ValueSeries> alerts(Call call, long unixMillis, Collection<Warning> warnings) {
    List<ValueSeries> seen =
        AnomalousValues.checked(
            queries.promql(call, text, EvaluationSteps.at(unixMillis), warnings));
    Set<Labels> current = seen.stream().map(ValueSeries::labels).collect(Collectors.toSet());
    boolean isFull = !reserve(current);
    train(call, unixMillis, current, isFull ? reserved : Integer.MAX_VALUE);
    long skipped = current.stream().filter(labels -> !series.containsKey(labels)).count();
    if (isFull && skipped > 0) {
      hasSkippedSeries = true;
      warnings.add(
          WarningKind.INGEST_LIMIT.warning(
              "%d of %d series are not monitored, because the server has no room for their baselines; aggregate by fewer labels, delete an anomaly rule, or raise the heap"
                  .formatted(skipped, current.size())));
    }
    return seen.stream()
        .filter(one ->
            AnomalousValues.isAlert(condition, baseline(one.labels(), unixMillis), one.values()[0]))
        .toList();
  }

  /** The anomalous values at recent steps. It trains nothing, so each value is learned once. */
  @Override
  public List<ValueSeries> pastAlerts(
      Call call, EvaluationSteps steps, Collection<Warning> warnings) {
    return queries.promql(call, text, steps, warnings).stream()
        .map(one ->
            one.where(i ->
                AnomalousValues.isAlert(
                    condition, baseline(one.labels(), one.unixMillis()[i]), one.values()[i])))
        .filter(one -> one.values().length > 0)
        .toList();
  }

  /** Whether missing data can look like an anomaly. */
  boolean needsAllData(Shortage shortage) {
    Expr tree = Parser.parse(text);
    return shortage.in(tree)
        || (condition.side() != AnomalyCondition.Side.ABOVE && shortage.isCount(tree));
  }

  /**
   * Returns whether all series fit. Otherwise it drops the baselines that exceed the reservation:
   * first those of absent series, then the newest. When there is room again, all are retrained.
   */
  private boolean reserve(Set<Labels> current) {
    int wanted = Math.max(current.size(), series.size());
    int previous = reserved;
    int weight = weight(current);
    try {
      reserved = reservation.applyAsInt(wanted * weight) / weight;
    } catch (IllegalStateException noRoom) {
      forgetAll();
      throw noRoom;
    }
    if (reserved < wanted) {
      series.keySet().stream()
          .sorted(Comparator.comparing(labels -> !current.contains(labels)))
          .skip(reserved)
          .toList()
          .forEach(series::remove);
    } else if (hasSkippedSeries && reserved > previous) {
      forgetAll();
    }
    return reserved == wanted;
  }

  /**
   * The places in the quota that a series takes. A place has 20 kB, so with labels of 1 MB on
   * average, each series takes 51.
   */
  private int weight(Set<Labels> current) {
    double labelBytes =
        Sets.union(current, series.keySet()).stream()
            .mapToLong(Labels::textLength)
            .average()
            .orElse(0);
    return 1 + (int) (labelBytes / AnomalousValues.MODEL_BYTES);
  }

  private void forgetAll() {
    series.clear();
    learnedUnixMillis = 0;
    hasSkippedSeries = false;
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

  /** Whether the labels are those of the part, and at least one more. */
  private static boolean contains(Labels labels, Labels part) {
    return labels.size() > part.size() && labels.only(part.toMap().keySet()).equals(part);
  }

  private void train(Call call, long unixMillis, Set<Labels> current, int seriesMax) {
    if (learnedUnixMillis == 0) {
      learnedUnixMillis = BaselineTraining.history(unixMillis, unixMillis).start() - 1;
    }
    while (BaselineTraining.next(learnedUnixMillis, unixMillis).isPresent()) {
      long end = Math.min(unixMillis, learnedUnixMillis + TRAINING_QUERY_MILLIS);
      EvaluationSteps steps = BaselineTraining.next(learnedUnixMillis, end).orElseThrow();
      // A gap in two weeks of history must not disable the rule; the baseline uses quantiles.
      List<Warning> gaps = new ArrayList<>();
      List<ValueSeries> history = queries.promql(call, text, steps, gaps);
      QueryLimits.check(call, gaps);
      for (ValueSeries values : history) {
        if (series.size() < seriesMax || series.containsKey(values.labels())) {
          learn(values);
        }
      }
      series
          .entrySet()
          .removeIf(one ->
              one.getValue().lastUnixMillis <= end - IDLE_MILLIS_MAX
                  && !current.contains(one.getKey()));
      learnedUnixMillis = end - 1;
    }
  }

  private void learn(ValueSeries values) {
    TrackedSeries tracked = series.computeIfAbsent(values.labels(), _ -> new TrackedSeries());
    for (int i = 0; i < values.values().length; i++) {
      tracked.model.learn(values.unixMillis()[i] / 1_000, values.values()[i]);
      tracked.lastUnixMillis = values.unixMillis()[i];
    }
  }
}
