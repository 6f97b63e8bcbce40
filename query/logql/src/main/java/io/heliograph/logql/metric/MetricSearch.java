package io.heliograph.logql.metric;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.IntMath;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.storage.budget.SearchBudget;

/**
 * A LogQL metric query.
 *
 * @param text the query string, to which error positions refer
 * @param expression the parsed query
 * @param steps the evaluation steps; a single step for an instant query
 * @param seriesMax maximum number of series per range aggregation, unless the query reduces them
 * @param sampleRows the size of the sample to read in each store, for a {@link MetricEstimate};
 *     else 0
 */
public record MetricSearch(
    String text, MetricExpr expression, EvaluationSteps steps, int seriesMax, long sampleRows) {

  /** Disables lookback, because the series have samples exactly at the steps. */
  private static final PromqlQuery.Settings SETTINGS =
      new PromqlQuery.Settings(1, PromqlQuery.Settings.DEFAULT.subqueryStepMillis(), true);

  /** Multiplies the series limit if the query reduces the series to a few. */
  private static final int REDUCED_SERIES_FACTOR = 100;

  public MetricSearch {
    checkArgument(seriesMax > 0, "invalid series limit: %s (expected: > 0)", seriesMax);
  }

  public MetricSearch(String text, MetricExpr expression, EvaluationSteps steps, int seriesMax) {
    this(text, expression, steps, seriesMax, 0);
  }

  /**
   * Evaluates the query.
   *
   * @throws io.heliograph.promql.evaluation.EvaluationException if evaluation fails, or a line has
   *     a pipeline error
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time limit is
   *     exceeded
   * @throws io.heliograph.base.file.CapacityExceededException if there are too many series, or not
   *     enough memory
   */
  public PromqlResult run(LogSource source, PipelineExecution execution) {
    return run(MetricSource.of(source, execution), execution);
  }

  /** Evaluates the query on one or more stores. */
  public PromqlResult run(MetricSource source, PipelineExecution execution) {
    Pushdown pushdown = new Pushdown(expression);
    var tree = pushdown.of(expression.tree());
    LogSeries series = new LogSeries(pushdown.aggregations(), limitedFor(tree), source, execution);
    return evaluate(tree, series, execution);
  }

  /** This search with the series limit for its prepared tree. */
  MetricSearch limitedFor(Expr tree) {
    return Pushdown.returnsEachSeries(tree)
        ? this
        : new MetricSearch(
            text,
            expression,
            steps,
            IntMath.saturatedMultiply(seriesMax, REDUCED_SERIES_FACTOR),
            sampleRows);
  }

  PromqlResult evaluate(Expr tree, SeriesSource series, PipelineExecution execution) {
    return QueryEvaluation.evaluate(
        new PromqlQuery(text, tree, steps, series, SETTINGS, new Budget(execution.budget())));
  }

  /** Charges the PromQL engine's work to the search's budget. */
  private record Budget(SearchBudget budget) implements EvaluationBudget {

    @Override
    public void reserve(long bytes) {
      budget.reserve(bytes);
    }

    @Override
    public void checkTime() {
      budget.checkTimeToFinish();
    }
  }
}
