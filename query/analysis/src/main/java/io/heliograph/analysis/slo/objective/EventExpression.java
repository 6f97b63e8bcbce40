package io.heliograph.analysis.slo.objective;

import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.DurationExpr;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.promql.syntax.Printer;
import io.heliograph.promql.syntax.PromqlFunction;
import io.heliograph.syntax.SyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A user's PromQL expression for a number of events, rewritten to count them in any range.
 * Immutable.
 *
 * <p>Each counter becomes an anchored {@code increase}, which handles resets series by series and
 * does not extrapolate. In an expression with range functions, those are the counters, and plain
 * selectors are filters or weights that stay as they are. In any other expression, the selectors
 * are the counters.
 */
public final class EventExpression {

  /** The range variables of Sloth and Grafana. */
  private static final Pattern RANGE_VARIABLE =
      Pattern.compile(
          "\\{\\{\\s*\\.window\\s*}}|\\$\\{?(?:__rate_interval|__interval|__range|window)\\b}?");

  private static final int LENGTH_MAX = 10_000;
  private static final Set<String> RATES = Set.of("rate", "irate", "increase");
  private static final Set<String> TOTALS =
      Set.of("sum_over_time", "count_over_time", "changes", "resets");

  /** The last three occur where replicas report the same counter. */
  private static final Set<Aggregator> AGGREGATORS =
      Set.of(Aggregator.SUM, Aggregator.AVG, Aggregator.MIN, Aggregator.MAX);

  private final String field;
  private final Expr tree;
  private final boolean hasRanges;

  private EventExpression(String field, Expr tree) {
    this.field = field;
    this.tree = tree;
    this.hasRanges = contains(tree, expression -> expression.type() == ExprType.MATRIX);
  }

  /**
   * Parses an expression.
   *
   * @param field the field name, for error messages
   * @throws IllegalArgumentException if it is not a valid instant vector
   */
  public static EventExpression parse(String field, String text) {
    if (text.isBlank() || text.length() > LENGTH_MAX) {
      throw new IllegalArgumentException(
          "%s: %d characters (expected: PromQL of at most %d)"
              .formatted(field, text.strip().length(), LENGTH_MAX));
    }
    try {
      Expr tree = Parser.parse(RANGE_VARIABLE.matcher(text).replaceAll("5m"));
      if (tree.type() != ExprType.VECTOR) {
        throw new IllegalArgumentException(
            field + ": a " + tree.type() + " (expected: an instant vector)");
      }
      return new EventExpression(field, tree);
    } catch (SyntaxException e) {
      throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
    }
  }

  /** The expression on one line, without comments and range variables. */
  public String text() {
    return Printer.print(tree);
  }

  /** Whether the expression takes the rate or increase of a counter. */
  public boolean hasRate() {
    return contains(
        tree, part -> part instanceof Expr.Call call && RATES.contains(call.function().name()));
  }

  /** Adds up the expression's values, read once per minute. The comparison drops NaN. */
  Indicator.Count sampled() {
    return range ->
        "sum(sum_over_time(((%s) >= -Inf)[%s:1m]))".formatted(text(), DurationFields.text(range));
  }

  /**
   * Counts the increase of the expression's counters.
   *
   * @throws IllegalArgumentException if the expression is not a count
   */
  Indicator.Count counted() {
    var _ = rewritten(tree, DurationFields.RESOLUTION);
    return range -> "sum(" + Printer.print(rewritten(tree, range)) + ")";
  }

  /** Whether {@link #counted} has no instant selectors. */
  boolean readsOnlyCounters() {
    return !hasInstantSelector(rewritten(tree, DurationFields.RESOLUTION));
  }

  private Expr rewritten(Expr expression, Duration range) {
    if (hasRanges && !contains(expression, part -> part.type() == ExprType.MATRIX)) {
      return expression;
    }
    return switch (expression) {
      case Expr.VectorSelector counter -> anchored("increase", counter, range);
      case Expr.Call call when !call.arguments(ExprType.MATRIX).isEmpty() -> ranged(call, range);
      case Expr.Call call when call.function().name().equals("histogram_quantile") ->
          throw notCount("histogram_quantile");
      case Expr.Call call ->
          new Expr.Call(
              call.function(),
              call.arguments().stream().map(argument -> rewritten(argument, range)).toList(),
              call.location());
      case Expr.Aggregation(
              var aggregator,
              var parameter,
              var inner,
              var grouping,
              var sourceLocation) -> {
        if (!AGGREGATORS.contains(aggregator)) {
          throw notCount(aggregator.text());
        }
        yield new Expr.Aggregation(
            aggregator, parameter, rewritten(inner, range), grouping, sourceLocation);
      }
      case Expr.Binary binary -> binary(binary, range);
      case Expr.Signed(var isNegative, var inner, var sourceLocation) ->
          new Expr.Signed(isNegative, rewritten(inner, range), sourceLocation);
      case Expr.Parentheses(var inner, var sourceLocation) ->
          new Expr.Parentheses(rewritten(inner, range), sourceLocation);
      case Expr.NumberLiteral _, Expr.StringLiteral _, Expr.MatrixSelector _, Expr.Subquery _ ->
          expression;
    };
  }

  private Expr binary(Expr.Binary binary, Duration range) {
    BinaryOperator operator = binary.operator();
    if (operator == BinaryOperator.DIVIDE && binary.right().type() == ExprType.VECTOR) {
      throw notCount("a ratio");
    }
    if (operator.kind() == BinaryOperator.Kind.COMPARISON && (binary.isBool() || !hasRanges)) {
      throw notCount("a comparison");
    }
    boolean isFilter = operator == BinaryOperator.AND || operator == BinaryOperator.UNLESS;
    return new Expr.Binary(
        rewritten(binary.left(), range),
        operator,
        binary.isBool(),
        binary.matching(),
        isFilter ? binary.right() : rewritten(binary.right(), range),
        binary.type(),
        binary.location());
  }

  private Expr ranged(Expr.Call call, Duration range) {
    String name = call.function().name();
    if (!RATES.contains(name) && !TOTALS.contains(name)) {
      throw notCount(name);
    }
    String counting = RATES.contains(name) ? "increase" : name;
    return switch (call.arguments().getFirst().bare()) {
      case Expr.MatrixSelector(var series, _, var sourceLocation)
          when name.endsWith("_over_time") ->
          call(counting, new Expr.MatrixSelector(series, literal(range), sourceLocation));
      case Expr.MatrixSelector matrix -> anchored(counting, matrix.series(), range);
      case Expr.Subquery(var inner, _, var step, var shift, var sourceLocation)
          when name.endsWith("_over_time") ->
          call(counting, new Expr.Subquery(inner, literal(range), step, shift, sourceLocation));
      default -> throw notCount(name + " of a subquery");
    };
  }

  private static Expr anchored(String function, Expr.VectorSelector series, Duration range) {
    Expr.VectorSelector anchored =
        new Expr.VectorSelector(
            series.name(),
            series.matchers(),
            series.shift(),
            Expr.RangeEnds.ANCHORED,
            series.location());
    return call(function, new Expr.MatrixSelector(anchored, literal(range), series.location()));
  }

  private static Expr call(String function, Expr argument) {
    return new Expr.Call(
        PromqlFunction.of(function).orElseThrow(), List.of(argument), argument.location());
  }

  private static DurationExpr literal(Duration range) {
    return new DurationExpr.Literal(range.toMillis() / 1e3, true);
  }

  private IllegalArgumentException notCount(String part) {
    return new IllegalArgumentException(
        "%s: %s does not count events (expected: a counter or its rate; for gauges, set sampled)"
            .formatted(field, part));
  }

  private static boolean hasInstantSelector(Expr expression) {
    return switch (expression) {
      case Expr.VectorSelector _ -> true;
      case Expr.MatrixSelector _ -> false;
      default -> expression.parts().stream().anyMatch(EventExpression::hasInstantSelector);
    };
  }

  private static boolean contains(Expr expression, Predicate<Expr> test) {
    return test.test(expression)
        || expression.parts().stream().anyMatch(part -> contains(part, test));
  }
}
