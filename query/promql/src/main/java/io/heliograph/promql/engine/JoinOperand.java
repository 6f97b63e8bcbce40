package io.heliograph.promql.engine;

import io.heliograph.promql.range.RangeEvaluation;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.Aggregation;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.Expr.Call;
import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.NumberLiteral;
import io.heliograph.promql.syntax.Expr.Signed;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.ExprType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * An operand of a join that is computed from one selector, so that series which cannot match need
 * not be read. In {@code sum by (pod) (rate(x_total[5m]))}, the result for one pod depends only on
 * that pod's series, and the other pods' floats cause no error or annotation. Immutable.
 *
 * @param path the expressions from the operand down to its selector
 */
record JoinOperand(List<Expr> path) {

  /** These report an invalid parameter only if they have a series. */
  private static final Set<String> CHECKING_FUNCTIONS =
      Set.of("double_exponential_smoothing", "quantile_over_time");

  /**
   * Empty if the operand needs all its series.
   *
   * @param isShared whether another part of the query reuses an expression's result
   */
  static Optional<JoinOperand> of(Expr operand, Predicate<Expr> isShared) {
    List<Expr> path = new ArrayList<>();
    Optional<Expr> next = Optional.of(operand.bare());
    while (next.isPresent() && !isShared.test(next.get())) {
      path.add(next.get());
      if (next.get() instanceof VectorSelector) {
        return Optional.of(new JoinOperand(List.copyOf(path)));
      }
      next = input(next.get()).map(Expr::bare);
    }
    return Optional.empty();
  }

  private static Optional<Expr> input(Expr expression) {
    boolean canOmitSeries =
        switch (expression) {
          case MatrixSelector _, Signed _ -> true;
          case Binary binary -> binary.matching().isEmpty();
          case Aggregation aggregation -> canOmitGroups(aggregation);
          case Call call -> canOmitSeries(call);
          default -> false;
        };
    return expression.parts().stream()
        .filter(part -> canOmitSeries && part.type() != ExprType.SCALAR)
        .findFirst();
  }

  private static boolean canOmitGroups(Aggregation aggregation) {
    return switch (aggregation.aggregator()) {
      case SUM, AVG, COUNT, MIN, MAX, GROUP, STDDEV, STDVAR -> true;
      case TOPK, BOTTOMK -> isParameterOne(aggregation);
      case COUNT_VALUES, QUANTILE, LIMITK, LIMIT_RATIO -> false;
    };
  }

  private static boolean isParameterOne(Aggregation aggregation) {
    return aggregation.parameter().orElseThrow().bare() instanceof NumberLiteral number
        && number.value() == 1;
  }

  private static boolean canOmitSeries(Call call) {
    String name = call.function().name();
    if (RangeEvaluation.isCounterFunction(name)) {
      // Any series of a metric with another name adds the info "metric might not be a counter".
      return call.arguments().getFirst().bare() instanceof MatrixSelector matrix
          && matrix.series().matchers().stream()
              .filter(matcher -> matcher.name().equals(Labels.METRIC_NAME))
              .flatMap(matcher -> matcher.texts().stream())
              .anyMatch(names -> names.stream().allMatch(RangeEvaluation::isCounterName));
    }
    return !FragmentRules.CROSS_SERIES_FUNCTIONS.contains(name)
        && !CHECKING_FUNCTIONS.contains(name);
  }

  VectorSelector selector() {
    return (VectorSelector) path.getLast();
  }

  /** The selector with its range, if it has one. */
  Optional<MatrixSelector> matrix() {
    return all(MatrixSelector.class).stream().findFirst();
  }

  /** Whether every aggregation groups by a label, which thus reaches the result unchanged. */
  boolean groupsBy(String label) {
    return all(Aggregation.class).stream()
        .allMatch(aggregation -> aggregation.labels().contains(label) != aggregation.isWithout());
  }

  /** Whether no two series of the result can agree in the matched labels at one step. */
  boolean isUnique(Predicate<String> isMatched) {
    return all(Aggregation.class).stream()
        .limit(1)
        .anyMatch(outer -> !outer.isWithout() && outer.labels().stream().allMatch(isMatched));
  }

  private <T> List<T> all(Class<T> type) {
    return path.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
