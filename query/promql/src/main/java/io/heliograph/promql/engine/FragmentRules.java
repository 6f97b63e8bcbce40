package io.heliograph.promql.engine;

import io.heliograph.promql.aggregation.Aggregations;
import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.Aggregation;
import io.heliograph.promql.syntax.Expr.Call;
import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.ExprType;
import java.util.List;
import java.util.Set;

/** Decides which expressions a shard can evaluate without the series of other shards. */
final class FragmentRules {

  /** Functions that need several series at once, or that can make labels collide. */
  static final Set<String> CROSS_SERIES_FUNCTIONS =
      Set.of(
          "absent",
          "absent_over_time",
          "histogram_fraction",
          "histogram_quantile",
          "histogram_quantiles",
          "info",
          "label_join",
          "label_replace",
          "sort",
          "sort_by_label",
          "sort_by_label_desc",
          "sort_desc");

  /** Functions that are linear in delta samples. */
  private static final Set<String> LINEAR = Set.of("increase", "rate", "sum_over_time");

  private FragmentRules() {}

  /** Whether the results of all shards can be merged into the result of a bare expression. */
  static boolean isPossible(Expr expression) {
    return switch (expression) {
      case Aggregation aggregation ->
          Aggregations.isMergeable(aggregation.aggregator()) && hasOneInput(aggregation);
      case Call call when isAbsence(call) -> hasOneInput(call);
      default -> isPerSeries(expression);
    };
  }

  static boolean isAbsence(Call call) {
    return call.function().name().startsWith("absent");
  }

  /** Whether each series of the result comes from one stored series. */
  private static boolean isPerSeries(Expr expression) {
    return switch (expression) {
      case VectorSelector _ -> true;
      case Aggregation _ -> false;
      case Call call when CROSS_SERIES_FUNCTIONS.contains(call.function().name()) -> false;
      default -> hasOneInput(expression);
    };
  }

  /** Whether one operand has series and is evaluated per series, and the others read none. */
  private static boolean hasOneInput(Expr expression) {
    List<Expr> inputs = expression.parts().stream().filter(FragmentRules::hasSeries).toList();
    return expression.type() != ExprType.SCALAR
        && inputs.size() == 1
        && isPerSeries(inputs.getFirst());
  }

  private static boolean hasSeries(Expr expression) {
    return expression.type() == ExprType.VECTOR
        || expression.parts().stream().anyMatch(FragmentRules::hasSeries);
  }

  /** See {@link QueryFragment#isAdditive}. */
  static boolean isAdditive(Expr expression) {
    return expression instanceof Aggregation sum
        && sum.aggregator() == Aggregator.SUM
        && sum.expression().bare() instanceof Call call
        && LINEAR.contains(call.function().name())
        && call.arguments().getFirst().bare() instanceof MatrixSelector;
  }
}
