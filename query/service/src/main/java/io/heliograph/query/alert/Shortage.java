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

/**
 * Recognizes the expressions of rules that fire on a shortage of data, such as {@code rate(x[1m]) <
 * 10}. While a backlog arrives, the windows that it has not reached yet would meet their condition.
 * A gauge or a ratio does not depend on the amount of data, so {@code up == 0} and {@code
 * rate(ok[1m]) / rate(all[1m]) < 0.99} are no such expressions.
 */
public final class Shortage {
  private static final Set<String> OF_ABSENCE = Set.of("absent", "absent_over_time", "time");

  private Shortage() {}

  public static boolean inPromql(Expr expression) {
    return in(expression, false);
  }

  /** Whether missing data can lower the value of a PromQL expression. */
  public static boolean lowers(Expr expression) {
    return isCount(expression, false);
  }

  public static boolean inLogql(String text) {
    return QueryShape.ofLogql(text).kind() == QueryShape.Kind.ABSENCE
        || in(LogqlQueries.metric(text).tree(), true);
  }

  public static boolean inTraceql(String text) {
    return Queries.metrics(text).expression() instanceof MetricExpr.Threshold threshold
        && threshold.comparison() != FieldOperator.GREATER
        && threshold.comparison() != FieldOperator.GREATER_OR_EQUAL
        && QueryShape.kind(threshold.series()).isCount();
  }

  /**
   * @param hasCounts whether a selector stands for a range aggregation, as in the tree of LogQL
   */
  private static boolean in(Expr expression, boolean hasCounts) {
    boolean isShortage =
        switch (expression) {
          case Expr.Call call -> OF_ABSENCE.contains(call.function().name());
          case Expr.Binary binary -> compares(binary, hasCounts);
          default -> false;
        };
    return isShortage || expression.parts().stream().anyMatch(part -> in(part, hasCounts));
  }

  private static boolean compares(Expr.Binary binary, boolean hasCounts) {
    return switch (binary.operator()) {
      // "errors > 0.1 * requests" is a ratio.
      case GREATER, GREATER_OR_EQUAL ->
          isCount(binary.right(), hasCounts) && !isCount(binary.left(), hasCounts);
      case LESS, LESS_OR_EQUAL -> isCount(binary.left(), hasCounts);
      case EQUAL, NOT_EQUAL ->
          isCount(binary.left(), hasCounts) || isCount(binary.right(), hasCounts);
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
  private static boolean isCount(Expr expression, boolean hasCounts) {
    return switch (expression) {
      // Only recording rules have colons in their names, and they may record a count.
      case Expr.VectorSelector selector -> hasCounts || selector.name().contains(":");
      case Expr.MatrixSelector _, Expr.Subquery _ -> true;
      case Expr.Aggregation all
          when all.aggregator() == Aggregator.SUM || all.aggregator() == Aggregator.COUNT ->
          true;
      case Expr.Binary ratio
          when ratio.operator() == BinaryOperator.DIVIDE
              && ratio.right().type() == ExprType.VECTOR
              && isCount(ratio.right(), hasCounts) ->
          false;
      default -> expression.parts().stream().anyMatch(part -> isCount(part, hasCounts));
    };
  }
}
