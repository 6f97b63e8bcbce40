package io.heliograph.promql.script;

import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.Aggregation;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.Expr.Call;
import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.Parentheses;
import io.heliograph.promql.syntax.Expr.Signed;
import io.heliograph.promql.syntax.Expr.Subquery;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.TimeShift;
import java.util.Optional;

/** Pins an expression to one evaluation time: {@code up} becomes {@code up @ 5}. */
final class FixedTimes {

  private FixedTimes() {}

  /** The expression with a time for every selector and subquery that has none. */
  static Expr at(long unixMillis, Expr expression) {
    return switch (expression) {
      case VectorSelector selector -> at(unixMillis, selector);
      case MatrixSelector(VectorSelector series, var range, var place) ->
          new MatrixSelector(at(unixMillis, series), range, place);
      case Subquery(Expr inner, var range, var step, var shift, var place) ->
          new Subquery(inner, range, step, at(unixMillis, shift), place);
      case Call(var function, var arguments, var place) ->
          new Call(function, arguments.stream().map(part -> at(unixMillis, part)).toList(), place);
      case Aggregation(var aggregator, var parameter, Expr inner, var grouping, var place) ->
          new Aggregation(
              aggregator,
              parameter.map(part -> at(unixMillis, part)),
              at(unixMillis, inner),
              grouping,
              place);
      case Binary(
              Expr left,
              var operator,
              var isBool,
              var matching,
              Expr right,
              var type,
              var place) ->
          new Binary(
              at(unixMillis, left), operator, isBool, matching, at(unixMillis, right), type, place);
      case Signed(var isNegative, Expr inner, var place) ->
          new Signed(isNegative, at(unixMillis, inner), place);
      case Parentheses(Expr inner, var place) -> new Parentheses(at(unixMillis, inner), place);
      default -> expression;
    };
  }

  private static VectorSelector at(long unixMillis, VectorSelector selector) {
    return new VectorSelector(
        selector.name(),
        selector.matchers(),
        at(unixMillis, selector.shift()),
        selector.ends(),
        selector.location());
  }

  private static TimeShift at(long unixMillis, TimeShift shift) {
    return shift.at().isPresent()
        ? shift
        : new TimeShift(Optional.of(new TimeShift.At.Time(unixMillis)), shift.offset());
  }
}
