package io.heliograph.logql.metric;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.logql.pipeline.Execution;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.Answer;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.Query;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.storage.budget.SearchBudget;

/**
 * A query for numbers.
 *
 * @param text of the query, in which positions are
 * @param expression what was read from it
 * @param steps one for an instant query
 * @param seriesMax most series that one range aggregation may have
 */
public record MetricSearch(String text, MetricExpr expression, Steps steps, int seriesMax) {

  /** Series have samples at the steps alone, so that no earlier one may be looked back for. */
  private static final Query.Settings SETTINGS =
      new Query.Settings(1, Query.Settings.DEFAULT.subqueryStepMillis());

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
    Pushdown pushdown = new Pushdown(expression);
    return QueryEvaluation.evaluate(
        new Query(
            text,
            pushdown.of(expression.tree()),
            steps,
            new LogSeries(pushdown.aggregations(), this, source, execution),
            SETTINGS,
            new Budget(execution.budget())));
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
