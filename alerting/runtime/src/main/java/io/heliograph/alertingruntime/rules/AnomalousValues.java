package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.query.AnomalyCondition;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.baseline.BaselineRange;
import io.heliograph.query.baseline.BaselineTraining;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the values of a rule's expression that are outside their series' baseline range. */
final class AnomalousValues {

  /** The memory of one series' model. */
  static final int MODEL_BYTES = 20_000;

  private static final int SERIES_MAX = seriesMax(ProcessBudget.OF_THIS_PROCESS);

  private AnomalousValues() {}

  /** The limit on the series of all rules. */
  static long totalSeriesMax(ProcessBudget budget) {
    return budget.ruleBaselineBytes() / MODEL_BYTES;
  }

  /**
   * The limit of one rule. For example, a heap of 990 MiB allows 811 series, and one of 2.4 GiB
   * allows 2,000.
   */
  static int seriesMax(ProcessBudget budget) {
    return Math.clamp(totalSeriesMax(budget) / 8, 100, 2_000);
  }

  /** Finds the anomalous values at many steps, using baselines trained for this call only. */
  static List<ValueSeries> find(
      AlertQueries queries,
      Call call,
      String text,
      AnomalyCondition condition,
      EvaluationSteps steps,
      Collection<Warning> warnings) {
    List<ValueSeries> seen = checked(queries.promql(call, text, steps, warnings));
    if (seen.isEmpty()) {
      return seen;
    }
    long end = steps.start() + (steps.count() - 1) * steps.interval();
    Map<Labels, ValueSeries> histories =
        queries.promql(call, text, BaselineTraining.history(steps.start(), end), warnings).stream()
            .collect(Collectors.toMap(ValueSeries::labels, Function.identity()));
    return seen.stream()
        .map(series -> {
          ValueSeries none = new ValueSeries(series.labels(), new long[0], new double[0]);
          List<Optional<BaselineRange>> baselines =
              BaselineTraining.of(
                  histories.getOrDefault(series.labels(), none), series.unixMillis());
          return series.where(i -> isAlert(condition, baselines.get(i), series.values()[i]));
        })
        .filter(series -> series.values().length > 0)
        .toList();
  }

  /** Returns the series, or throws if there are too many. */
  static List<ValueSeries> checked(List<ValueSeries> series) {
    if (series.size() > SERIES_MAX) {
      throw ApiErrors.invalid(
          "expression",
          "returns too many series for baselines: %d (expected: at most %d on this server's heap); aggregate by fewer labels, as in sum by (service) (...), select fewer series, or use a threshold"
              .formatted(series.size(), SERIES_MAX));
    }
    return series;
  }

  /** A value without a baseline is never anomalous. */
  static boolean isAlert(
      AnomalyCondition condition, Optional<BaselineRange> baselines, double value) {
    return baselines
        .map(range ->
            switch (condition.side()) {
              case ABOVE -> value > range.high();
              case BELOW -> value < range.low();
              case OUTSIDE -> value > range.high() || value < range.low();
            })
        .orElse(false);
  }
}
