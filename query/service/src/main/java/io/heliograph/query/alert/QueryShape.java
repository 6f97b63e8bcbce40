package io.heliograph.query.alert;

import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.RangeOperation;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.traceql.Queries;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.MetricExpr.Calculation;
import io.heliograph.traceql.syntax.MetricExpr.Constant;
import io.heliograph.traceql.syntax.MetricExpr.OverTime;
import io.heliograph.traceql.syntax.Query;
import java.time.Duration;

/**
 * The properties of a LogQL or TraceQL query that decide how a rule evaluates it.
 *
 * @param windowMillis the time that one value covers; the shortest, if there are several ranges
 */
public record QueryShape(long windowMillis, Kind kind) {

  /** TraceQL has no syntax for a range. */
  private static final Duration SPAN_WINDOW_MIN = Duration.ofMinutes(1);

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The meaning of a missing value. */
  public enum Kind {
    /** A count or rate, in total or per stream: a missing value is zero. */
    COUNT,
    /** Like a count, but per group of a {@code by} clause. */
    GROUPED_COUNT,
    /** {@code absent_over_time}: there is a value because lines are missing. */
    ABSENCE,
    /** A missing value is unknown, as with an average or a ratio. */
    OTHER;

    public boolean isCount() {
      return this == COUNT || this == GROUPED_COUNT;
    }
  }

  /**
   * The shape of a LogQL metric query.
   *
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it is not one
   */
  public static QueryShape ofLogql(String text) {
    MetricExpr query = LogqlQueries.metric(text);
    long windowNanos =
        query.aggregations().values().stream()
            .mapToLong(RangeAggregation::rangeNanos)
            .min()
            .orElse(Long.MAX_VALUE);
    return new QueryShape(Math.max(1, windowNanos / NANOS_PER_MILLI), kind(query.tree(), query));
  }

  private static Kind kind(Expr expression, MetricExpr query) {
    return switch (expression.bare()) {
      case Expr.VectorSelector selector -> kind(query.aggregation(selector));
      case Expr.Aggregation aggregation -> kind(aggregation, kind(aggregation.expression(), query));
      case Expr.Binary binary ->
          kind(binary, kind(binary.left(), query), kind(binary.right(), query));
      default -> Kind.OTHER;
    };
  }

  private static Kind kind(RangeAggregation range) {
    if (range.operation() == RangeOperation.ABSENT_OVER_TIME) {
      return Kind.ABSENCE;
    }
    return switch (range.operation()) {
      case COUNT_OVER_TIME, RATE, BYTES_OVER_TIME, BYTES_RATE, SUM_OVER_TIME -> Kind.COUNT;
      default -> Kind.OTHER;
    };
  }

  private static Kind kind(Expr.Aggregation aggregation, Kind inner) {
    if (!inner.isCount()) {
      return inner;
    }
    boolean isGrouped = !aggregation.labels().isEmpty() && !aggregation.isWithout();
    return switch (aggregation.aggregator()) {
      case SUM, COUNT, AVG, MIN, MAX -> isGrouped ? Kind.GROUPED_COUNT : Kind.COUNT;
      default -> Kind.OTHER;
    };
  }

  private static Kind kind(Expr.Binary binary, Kind left, Kind right) {
    boolean isByNumber = binary.right().bare() instanceof Expr.NumberLiteral;
    return switch (binary.operator()) {
      case OR -> left;
      case MULTIPLY ->
          isByNumber
              ? left
              : binary.left().bare() instanceof Expr.NumberLiteral ? right : Kind.OTHER;
      case DIVIDE -> isByNumber ? left : Kind.OTHER;
      default -> left == Kind.ABSENCE && isByNumber ? left : Kind.OTHER;
    };
  }

  /**
   * The shape of a TraceQL metrics query.
   *
   * @param interval the evaluation interval of the rule; the window is at least as long, so that it
   *     misses no span
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it has a syntax error
   */
  public static QueryShape ofTraceql(String text, Duration interval) {
    return new QueryShape(
        Math.max(SPAN_WINDOW_MIN.toMillis(), interval.toMillis()),
        Queries.parse(text, "query") instanceof Query.Metrics metrics
            ? kind(metrics.expression())
            : Kind.OTHER);
  }

  static Kind kind(io.heliograph.traceql.syntax.MetricExpr expression) {
    return switch (expression) {
      case OverTime function when function.function().countsSpans() ->
          function.by().isEmpty() ? Kind.COUNT : Kind.GROUPED_COUNT;
      case Calculation(FieldOperator operator, var left, Constant _, var _)
          when operator == FieldOperator.MULTIPLY || operator == FieldOperator.DIVIDE ->
          kind(left);
      case Calculation(FieldOperator operator, Constant _, var right, var _)
          when operator == FieldOperator.MULTIPLY ->
          kind(right);
      default -> Kind.OTHER;
    };
  }
}
