package io.heliograph.logql.metric;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Range;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.storage.estimate.EstimatedValue;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/**
 * The result of a metric query on a sample, with the bounds of its values. Confined to one thread.
 *
 * <p>Each range aggregation has confidence intervals, but the PromQL engine computes with plain
 * numbers. So the query is evaluated once for each combination of lower and upper bounds, and the
 * extremes are its bounds. With errors of 80 to 120 and a total of 900 to 1,100, their ratio is
 * between 80 / 1,100 and 120 / 900.
 *
 * <p>That is sound only if the result moves in one direction with each aggregation, and does not
 * depend on which series the sample happens to have. {@code count}, {@code avg}, {@code or} and
 * comparisons do depend on that, so such a query is not {@linkplain #isPossible estimated}.
 */
public final class MetricEstimate {

  /** Each one doubles the number of evaluations. */
  private static final int AGGREGATIONS_MAX = 4;

  private final PromqlResult result;
  private final Map<Labels, double[]> lower = new HashMap<>();
  private final Map<Labels, double[]> upper = new HashMap<>();

  /** Evaluates a query that has sample rows, and whose estimate {@link #isPossible}. */
  public MetricEstimate(MetricSearch search, MetricSource source, PipelineExecution execution) {
    Pushdown pushdown = new Pushdown(search.expression());
    Expr tree = pushdown.of(search.expression().tree());
    LogSeries series =
        new LogSeries(pushdown.aggregations(), search.limitedFor(tree), source, execution);
    List<RangeAggregation> aggregations = List.copyOf(pushdown.aggregations().values());
    result =
        search.evaluate(
            tree,
            (matchers, _, _, sink) ->
                series.result(matchers).forEach(EstimatedValue::value, source.sample(), sink),
            execution);
    addBounds(result);
    for (int corner = 0; corner < 1 << aggregations.size(); corner++) {
      BitSet isUpper = BitSet.valueOf(new long[] {corner});
      SeriesSource bounds =
          (matchers, _, _, sink) -> {
            RangeResult range = series.result(matchers);
            range.forEach(
                isUpper.get(aggregations.indexOf(range.aggregation()))
                    ? EstimatedValue::upper
                    : EstimatedValue::lower,
                source.sample(),
                sink);
          };
      long reservedBytes = execution.budget().reservedBytes();
      addBounds(search.evaluate(unranked(tree), bounds, execution));
      execution.budget().releaseAbove(reservedBytes);
    }
  }

  /** The first result decides the series, because a ranking is not applied to bounds. */
  private void addBounds(PromqlResult evaluated) {
    boolean isFirst = lower.isEmpty();
    for (SeriesValues series : ((PromqlResult.Value.Vector) evaluated.value()).series()) {
      double[] values = new double[series.values().steps()];
      Arrays.setAll(values, series.values()::floatAt);
      if (isFirst || lower.containsKey(series.labels())) {
        lower.merge(series.labels(), values, (one, other) -> combine(one, other, Math::min));
        upper.merge(series.labels(), values, (one, other) -> combine(one, other, Math::max));
      }
    }
  }

  private static double[] combine(double[] one, double[] other, DoubleBinaryOperator extreme) {
    return IntStream.range(0, one.length)
        .mapToDouble(step -> extreme.applyAsDouble(one[step], other[step]))
        .toArray();
  }

  /** The estimated series. A step without a line in the sample has no value. */
  public PromqlResult result() {
    return result;
  }

  /**
   * The lower bound of a value of the result. Infinite bounds can combine to NaN, which is none.
   */
  public double lower(Labels series, int step) {
    double bound = requireNonNull(lower.get(series))[step];
    return Double.isNaN(bound) ? Double.NEGATIVE_INFINITY : bound;
  }

  public double upper(Labels series, int step) {
    double bound = requireNonNull(upper.get(series))[step];
    return Double.isNaN(bound) ? Double.POSITIVE_INFINITY : bound;
  }

  /** The tree without the {@code topk} and the sorting at its root. */
  private static Expr unranked(Expr tree) {
    return switch (tree.bare()) {
      case Expr.Aggregation ranking when ranking.aggregator() == Aggregator.TOPK ->
          unranked(ranking.expression());
      case Expr.Call call when call.isOrdered() || call.function().equals(MetricExpr.APPROX_TOPK) ->
          unranked(call.arguments().getLast());
      default -> tree;
    };
  }

  /** Whether a sample gives sound bounds for a query. */
  public static boolean isPossible(MetricExpr query) {
    Pushdown pushdown = new Pushdown(query);
    var _ = pushdown.of(query.tree());
    int count = pushdown.aggregations().size();
    return count > 0 && count <= AGGREGATIONS_MAX && isMonotonic(query, unranked(query.tree()));
  }

  private static boolean isMonotonic(MetricExpr query, Expr part) {
    return switch (part.bare()) {
      case Expr.NumberLiteral _ -> true;
      case Expr.VectorSelector selector -> hasBounds(query.aggregation(selector));
      case Expr.Aggregation outer ->
          isMonotonic(query, outer.expression())
              && combines(query, outer.aggregator(), outer.expression());
      case Expr.Call call ->
          call.function().name().equals("label_replace")
              && isMonotonic(query, call.arguments().getFirst());
      case Expr.Binary binary ->
          binary.parts().stream().allMatch(operand -> isMonotonic(query, operand))
              && switch (binary.operator()) {
                case ADD, SUBTRACT, MULTIPLY -> true;
                case DIVIDE -> isPositive(query, binary.right());
                default -> false;
              };
      default -> false;
    };
  }

  private static boolean hasBounds(RangeAggregation range) {
    return !range.query().hasDistinct()
        && switch (range.operation()) {
          case COUNT_OVER_TIME,
              RATE,
              BYTES_OVER_TIME,
              BYTES_RATE,
              SUM_OVER_TIME,
              AVG_OVER_TIME,
              MIN_OVER_TIME,
              MAX_OVER_TIME ->
              true;
          case QUANTILE_OVER_TIME -> Range.open(0.0, 1.0).contains(range.parameter().orElseThrow());
          default -> false;
        };
  }

  /**
   * Whether an aggregator gives the value of all the lines of its series, as a sum of sums does.
   */
  private static boolean combines(MetricExpr query, Aggregator aggregator, Expr series) {
    return switch (series.bare()) {
      case Expr.VectorSelector selector ->
          Pushdown.canPushDown(aggregator, query.aggregation(selector).operation());
      case Expr.Aggregation inner -> inner.aggregator() == aggregator;
      case Expr.Call call -> combines(query, aggregator, call.arguments().getFirst());
      default -> false;
    };
  }

  /** Whether no bound is negative, so that a divisor's interval does not cross zero. */
  private static boolean isPositive(MetricExpr query, Expr part) {
    return switch (part) {
      case Expr.NumberLiteral number -> number.value() > 0;
      case Expr.VectorSelector selector -> query.aggregation(selector).query().unwrap().isEmpty();
      case Expr.Binary binary when binary.operator() == BinaryOperator.SUBTRACT -> false;
      default -> part.parts().stream().allMatch(inner -> isPositive(query, inner));
    };
  }
}
