package io.heliograph.promql.syntax;

import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Tokens;
import java.util.List;

/**
 * Rejects expressions that are syntactically valid but have type or other semantic errors. Confined
 * to one thread.
 */
record TypeCheck(Tokens tokens) {

  private static final String INFO = "info";

  void check(Expr expression) {
    switch (expression) {
      case Expr.NumberLiteral number -> {}
      case Expr.StringLiteral string -> {}
      case Expr.Parentheses parentheses -> check(parentheses.expression());
      case Expr.VectorSelector series -> series(series, false);
      case Expr.MatrixSelector matrix -> series(matrix.series(), false);
      case Expr.Binary binary -> {
        check(binary.left());
        check(binary.right());
      }
      case Expr.Signed signed -> {
        check(signed.expression());
        if (signed.type() != ExprType.SCALAR && signed.type() != ExprType.VECTOR) {
          throw typeError(signed, "sign of a", ExprType.VECTOR);
        }
      }
      case Expr.Subquery subquery -> {
        check(subquery.expression());
        require(subquery.expression(), ExprType.VECTOR, "subquery");
      }
      case Expr.Aggregation aggregation -> aggregation(aggregation);
      case Expr.Call call -> call(call);
    }
  }

  private void aggregation(Expr.Aggregation aggregation) {
    check(aggregation.expression());
    require(aggregation.expression(), ExprType.VECTOR, "aggregation");
    aggregation
        .parameter()
        .ifPresent(parameter -> {
          check(parameter);
          ExprType expected = aggregation.aggregator().parameter().orElseThrow();
          require(parameter, expected, "parameter of " + aggregation.aggregator().text());
        });
  }

  private void call(Expr.Call call) {
    PromqlFunction function = call.function();
    int count = call.arguments().size();
    if (count < function.argumentsMin() || count > function.argumentsMax()) {
      String problem = "wrong number of arguments for " + function.name() + ": " + count;
      throw tokens.error(call.location(), problem + " (expected: " + expected(function) + ")");
    }
    for (int position = 0; position < count; position++) {
      Expr argument = call.arguments().get(position);
      if (position == 1 && function.name().equals(INFO)) {
        labels(argument);
      } else {
        check(argument);
      }
      require(argument, function.parameter(position), "argument of " + function.name());
    }
    if (function.name().equals("label_replace")) {
      countRegex(call.arguments().getLast());
    }
  }

  private void countRegex(Expr string) {
    if (string instanceof Expr.StringLiteral(String regex, SourceRange location)) {
      tokens.countRegex(regex, location);
    } else if (string instanceof Expr.Parentheses parentheses) {
      countRegex(parentheses.expression());
    }
  }

  private static String expected(PromqlFunction function) {
    int min = function.argumentsMin();
    int max = function.argumentsMax();
    if (min == max) {
      return "" + min;
    }
    return max == PromqlFunction.ANY_NUMBER ? ">= " + min : min + " to " + max;
  }

  /** The second argument of info(), which chooses labels of info metrics. */
  private void labels(Expr argument) {
    if (!(argument instanceof Expr.VectorSelector series) || !series.name().isEmpty()) {
      throw tokens.error(
          argument.location(), "invalid second argument of info (expected: labels in braces)");
    }
    series(series, true);
  }

  private void require(Expr expression, ExprType type, String where) {
    if (expression.type() != type) {
      throw typeError(expression, where + ":", type);
    }
  }

  private SyntaxException typeError(Expr expression, String detail, ExprType expected) {
    return tokens.error(
        expression.location(), detail + " " + expression.type() + " (expected: " + expected + ")");
  }

  /**
   * @param mayMatchAll whether all of its matchers may match the empty string
   */
  private void series(Expr.VectorSelector series, boolean mayMatchAll) {
    List<LabelMatcher> matchers = series.matchers();
    boolean isSelective = mayMatchAll;
    for (LabelMatcher matcher : matchers) {
      isSelective |= !matchesMissing(matcher, series.location());
      if (matcher.kind() == LabelMatcher.Kind.REGEX
          || matcher.kind() == LabelMatcher.Kind.NOT_REGEX) {
        tokens.countRegex(matcher.value(), series.location());
      }
    }
    long names =
        matchers.stream()
            .filter(matcher -> matcher.name().equals(LabelMatcher.METRIC_NAME))
            .count();
    if (!series.name().isEmpty() && names > 1) {
      throw tokens.error(series.location(), "metric name must not be set twice");
    }
    if (!isSelective) {
      throw tokens.error(
          series.location(), "vector selector must contain at least one non-empty matcher");
    }
  }

  private boolean matchesMissing(LabelMatcher matcher, SourceRange location) {
    try {
      return matcher.condition().test("");
    } catch (IllegalArgumentException e) {
      throw tokens.error(location, String.valueOf(e.getMessage()));
    }
  }
}
