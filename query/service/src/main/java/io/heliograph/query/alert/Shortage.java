package io.heliograph.query.alert;

import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.traceql.Queries;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.MetricExpr;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Recognizes the expressions of rules that fire on a shortage of data, such as {@code rate(x[1m]) <
 * 10}. While a backlog arrives, the windows that it has not reached yet would meet their condition.
 * A gauge or a ratio does not depend on the amount of data, so {@code up == 0} and {@code
 * rate(ok[1m]) / rate(all[1m]) < 0.99} are no such expressions.
 *
 * @param counts tests whether the name of a metric stands for a count
 */
public record Shortage(Predicate<String> counts) {
  private static final Set<String> OF_ABSENCE = Set.of("absent", "absent_over_time", "time");

  public static boolean inLogql(String text) {
    // In the tree of LogQL, each selector stands for a range aggregation.
    return QueryShape.ofLogql(text).kind() == QueryShape.Kind.ABSENCE
        || new Shortage(_ -> true).in(LogqlQueries.metric(text).tree());
  }

  public static boolean inTraceql(String text) {
    return Queries.metrics(text).expression() instanceof MetricExpr.Threshold threshold
        && threshold.comparison() != FieldOperator.GREATER
        && threshold.comparison() != FieldOperator.GREATER_OR_EQUAL
        && QueryShape.kind(threshold.series()).isCount();
  }

  /** Whether missing data can give a PromQL expression a result. */
  public boolean in(Expr expression) {
    boolean isShortage =
        switch (expression) {
          case Expr.Call call -> OF_ABSENCE.contains(call.function().name());
          case Expr.Binary binary -> compares(binary);
          default -> false;
        };
    return isShortage || expression.parts().stream().anyMatch(this::in);
  }

  private boolean compares(Expr.Binary binary) {
    return switch (binary.operator()) {
      // "errors > 0.1 * requests" is a ratio.
      case GREATER, GREATER_OR_EQUAL -> isCount(binary.right()) && !isCount(binary.left());
      case LESS, LESS_OR_EQUAL -> isCount(binary.left());
      case EQUAL, NOT_EQUAL -> isCount(binary.left()) || isCount(binary.right());
      // "expected unless reported" has no other condition.
      case UNLESS -> !hasComparison(binary.left());
      default -> false;
    };
  }

  private static boolean hasComparison(Expr expression) {
    return (expression instanceof Expr.Binary binary
            && binary.operator().kind() == BinaryOperator.Kind.COMPARISON)
        || expression.parts().stream().anyMatch(Shortage::hasComparison);
  }

  /** Whether the value may depend on the number of samples or series. */
  public boolean isCount(Expr expression) {
    return switch (expression) {
      case Expr.VectorSelector selector -> counts.test(selector.name());
      case Expr.MatrixSelector _, Expr.Subquery _ -> true;
      case Expr.Aggregation all
          when all.aggregator() == Aggregator.SUM || all.aggregator() == Aggregator.COUNT ->
          true;
      case Expr.Binary ratio
          when ratio.operator() == BinaryOperator.DIVIDE
              && ratio.right().type() == ExprType.VECTOR
              && isCount(ratio.right()) ->
          false;
      default -> expression.parts().stream().anyMatch(this::isCount);
    };
  }
}
