package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.Expr;

/**
 * A query to evaluate.
 *
 * @param text of the expression, in which positions are
 * @param steps one for an instant query
 * @param settings of the engine
 * @param budget of this evaluation
 */
public record Query(
    String text,
    Expr expression,
    Steps steps,
    SeriesSource source,
    Settings settings,
    EvaluationBudget budget) {

  /**
   * The server's settings for evaluation.
   *
   * @param lookbackMillis how old a sample may be to be a series' present value
   * @param subqueryStepMillis of subqueries that name none
   */
  public record Settings(long lookbackMillis, long subqueryStepMillis) {
    public static final Settings DEFAULT = new Settings(300_000, 60_000);
  }
}
