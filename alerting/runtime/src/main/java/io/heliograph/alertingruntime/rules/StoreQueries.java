package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.query.Expression;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.Threshold;
import io.heliograph.alerting.query.Unusual;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Call;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.IntPredicate;

/** Has the expressions of rules evaluated by the engine of their language. */
final class StoreQueries {

  private StoreQueries() {}

  /**
   * The values that are alerts.
   *
   * @param warnings gets what the answer lacks, a sentence each
   */
  static List<ValueSeries> evaluate(
      AlertQueries queries,
      Call call,
      Expression expression,
      Steps steps,
      Collection<String> warnings) {
    return switch (expression) {
      case PromqlExpression promql -> queries.promql(call, promql.text(), steps, warnings);
      case StoreExpression other -> {
        List<ValueSeries> alerts =
            switch (other.condition().orElse(null)) {
              case null -> all(queries, call, other, steps, warnings);
              case Threshold threshold ->
                  all(queries, call, other, steps, warnings).stream()
                      .map(series -> chosen(series, i -> threshold.isPassed(series.values()[i])))
                      .toList();
              case Unusual unusual ->
                  UnusualValues.find(queries, call, other.text(), unusual, steps, warnings);
            };
        yield alerts.stream().filter(series -> series.values().length > 0).toList();
      }
    };
  }

  private static List<ValueSeries> all(
      AlertQueries queries,
      Call call,
      StoreExpression expression,
      Steps steps,
      Collection<String> warnings) {
    return switch (expression.language()) {
      case PROMQL -> queries.promql(call, expression.text(), steps, warnings);
      case LOGQL -> queries.logql(call, expression.text(), steps, warnings);
      case TRACEQL -> queries.traceql(call, expression.text(), steps, warnings);
    };
  }

  /** The values at some of a series' places. */
  static ValueSeries chosen(ValueSeries series, IntPredicate isChosen) {
    long[] times = new long[series.values().length];
    double[] values = new double[series.values().length];
    int count = 0;
    for (int i = 0; i < series.values().length; i++) {
      if (isChosen.test(i)) {
        times[count] = series.unixMillis()[i];
        values[count++] = series.values()[i];
      }
    }
    return new ValueSeries(
        series.labels(), Arrays.copyOf(times, count), Arrays.copyOf(values, count));
  }
}
