package io.heliograph.logql.syntax;

import static java.util.Objects.requireNonNull;

import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.Function;
import io.heliograph.promql.syntax.ValueType;
import java.util.List;
import java.util.Map;

/**
 * A query for numbers. Immutable.
 *
 * @param tree in PromQL's terms: each range aggregation is a selector whose name is its text
 * @param aggregations by those names
 */
public record MetricExpr(
    io.heliograph.promql.syntax.Expr tree, Map<String, RangeAggregation> aggregations)
    implements Expr {

  /** The one function that PromQL's engine lacks. It is answered exactly, as {@code topk}. */
  public static final Function APPROX_TOPK =
      new Function(
          "approx_topk", List.of(ValueType.SCALAR, ValueType.VECTOR), 0, 0, ValueType.VECTOR);

  public MetricExpr {
    aggregations = Map.copyOf(aggregations);
  }

  /** The range aggregation that a selector of the tree stands for. */
  public RangeAggregation aggregation(VectorSelector selector) {
    return requireNonNull(aggregations.get(selector.name()));
  }
}
