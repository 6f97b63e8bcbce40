package io.heliograph.logql.metric;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.IntMath;
import io.heliograph.logql.pipeline.Execution;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.Answer;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.Query;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.storage.budget.SearchBudget;
import java.util.function.Consumer;

/**
 * A query for numbers.
 *
 * @param text of the query, in which positions are
 * @param expression what was read from it
 * @param steps one for an instant query
 * @param seriesMax most series that one range aggregation may have, unless the query reduces them
 */
public record MetricSearch(String text, MetricExpr expression, Steps steps, int seriesMax) {

  /** Series have samples at the steps alone, so that no earlier one may be looked back for. */
  private static final Query.Settings SETTINGS =
      new Query.Settings(1, Query.Settings.DEFAULT.subqueryStepMillis());

  /** The limit is so many times higher for series that the query reduces to a few. */
  private static final int REDUCED_SERIES_FACTOR = 100;

  public MetricSearch {
    checkArgument(seriesMax > 0, "limit of series: %s (expected: > 0)", seriesMax);
  }

  /**
   * Evaluates the query. A line whose value can't be read counts 0, in a series that has a label
   * {@code __error__}.
   *
   * @throws io.heliograph.promql.evaluation.EvaluationException if it has no answer
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   * @throws io.heliograph.storage.file.CapacityExceededException if there are too many series, or
   *     not enough memory
   */
  public Answer run(LogSource source, Execution execution) {
    return run(source, execution, warning -> {});
  }

  /**
   * The same.
   *
   * @param warnings gets a warning for each unwrapped label with values that are not numbers, also
   *     if an aggregation removes {@code __error__} from the result
   */
  public Answer run(LogSource source, Execution execution, Consumer<String> warnings) {
    Pushdown pushdown = new Pushdown(expression);
    var tree = pushdown.of(expression.tree());
    MetricSearch limited =
        Pushdown.returnsEachSeries(tree)
            ? this
            : new MetricSearch(
                text,
                expression,
                steps,
                IntMath.saturatedMultiply(seriesMax, REDUCED_SERIES_FACTOR));
    LogSeries series = new LogSeries(pushdown.aggregations(), limited, source, execution);
    Answer answer =
        QueryEvaluation.evaluate(
            new Query(text, tree, steps, series, SETTINGS, new Budget(execution.budget())));
    series.warnings().forEach(warnings);
    return answer;
  }

  /** The engine has the budget of the whole search. */
  private record Budget(SearchBudget budget) implements EvaluationBudget {

    @Override
    public void reserve(long bytes) {
      budget.reserve(bytes);
    }

    @Override
    public void checkTime() {
      budget.checkTime();
    }
  }
}
