package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;

/**
 * A query to evaluate.
 *
 * @param steps a single step for an instant query
 * @param settings the engine's settings
 * @param budget the limits of this evaluation
 */
public record PromqlQuery(
    ParsedQuery parsed,
    EvaluationSteps steps,
    SeriesSource source,
    Settings settings,
    EvaluationBudget budget) {

  /**
   * @param text the query string, to which the positions in the expression refer
   */
  public PromqlQuery(
      String text,
      Expr expression,
      EvaluationSteps steps,
      SeriesSource source,
      Settings settings,
      EvaluationBudget budget) {
    this(new ParsedQuery(text, expression), steps, source, settings, budget);
  }

  public String text() {
    return parsed.text();
  }

  public Expr expression() {
    return parsed.expression();
  }

  /**
   * The server's settings for evaluation.
   *
   * @param lookbackMillis the lookback delta: the maximum age of a sample for an instant vector
   *     selector
   * @param subqueryStepMillis the default subquery resolution
   * @param isZeroDivisorNan whether a division by zero gives NaN, as in LogQL, and not infinity
   */
  public record Settings(long lookbackMillis, long subqueryStepMillis, boolean isZeroDivisorNan) {
    public static final Settings DEFAULT = new Settings(300_000, 60_000, false);

    /** Applies an operator to two floats. */
    public double calculate(BinaryOperator operator, double left, double right) {
      boolean isNan = isZeroDivisorNan && operator == BinaryOperator.DIVIDE && right == 0;
      return isNan ? Double.NaN : operator.calculate(left, right);
    }
  }
}
