package io.heliograph.promql.evaluation;

import io.heliograph.promql.series.KeptLabels;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.promql.syntax.VectorMatching;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the {@link KeptLabels} of each selector. In {@code sum by (pod) (rate(x[5m]) * 8)}, nothing
 * between the selector and the sum compares series, so only {@code pod} is needed. An operation
 * that reports duplicate series, such as a join or {@code label_replace}, needs all labels.
 * Immutable.
 */
final class LabelProjection {

  /** The functions of instant vectors that read labels, or whose result depends on the order. */
  private static final List<String> LABEL_FUNCTION_PREFIXES =
      List.of("label_", "sort", "info", "histogram_quantile", "histogram_fraction");

  private static final KeptLabels PRESENCE = new KeptLabels(Set.of(), false, true);

  private final Function<Expr, String> keys;

  /** Equal subexpressions are evaluated once, so equal selectors must keep the same labels. */
  private final Map<String, KeptLabels> byKey = new HashMap<>();

  /** The selectors of the query. Others, which {@code info} creates, keep all labels. */
  private final IdentityHashMap<Expr, String> keyOfSelector = new IdentityHashMap<>();

  /**
   * @param keys returns a key that is equal for selectors that return the same series
   */
  LabelProjection(Expr root, Function<Expr, String> keys) {
    this.keys = keys;
    collect(root, KeptLabels.ALL);
  }

  KeptLabels of(Expr.VectorSelector selector) {
    return byKey.getOrDefault(keyOfSelector.get(selector), KeptLabels.ALL);
  }

  private void collect(Expr expression, KeptLabels needed) {
    if (expression instanceof Expr.VectorSelector) {
      byKey.merge(keyOfSelector.computeIfAbsent(expression, keys), needed, KeptLabels::union);
    }
    KeptLabels ofParts =
        switch (expression) {
          case Expr.Aggregation aggregation -> ofInput(aggregation);
          case Expr.Binary binary when areVectors(binary) -> ofOperands(binary, needed);
          case Expr.Call call -> ofArguments(call.function().name(), needed);
          default -> needed;
        };
    expression.parts().forEach(part -> collect(part, ofParts));
  }

  private static KeptLabels ofInput(Expr.Aggregation aggregation) {
    Set<String> names = Set.copyOf(aggregation.labels());
    return switch (aggregation.aggregator()) {
      case TOPK, BOTTOMK, LIMITK, LIMIT_RATIO -> KeptLabels.ALL;
      case COUNT, GROUP -> new KeptLabels(names, aggregation.isWithout(), true);
      case SUM, AVG, MIN, MAX, STDVAR, STDDEV, QUANTILE, COUNT_VALUES ->
          new KeptLabels(names, aggregation.isWithout(), false);
    };
  }

  private static boolean areVectors(Expr.Binary binary) {
    return binary.left().type() == ExprType.VECTOR && binary.right().type() == ExprType.VECTOR;
  }

  /** {@code and} and {@code unless} only filter series by the labels that they match on. */
  private static KeptLabels ofOperands(Expr.Binary binary, KeptLabels needed) {
    VectorMatching matching = binary.matching().orElseThrow();
    return binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.UNLESS
        ? needed.union(new KeptLabels(Set.copyOf(matching.labels()), !matching.isOn(), true))
        : KeptLabels.ALL;
  }

  private static KeptLabels ofArguments(String function, KeptLabels needed) {
    if (function.startsWith("absent")) {
      return PRESENCE;
    }
    return LABEL_FUNCTION_PREFIXES.stream().anyMatch(function::startsWith)
        ? KeptLabels.ALL
        : needed;
  }
}
