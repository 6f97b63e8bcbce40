package io.heliograph.promql.syntax;

import io.heliograph.syntax.GoNumbers;
import io.heliograph.syntax.Literals;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats expressions in canonical form. */
public final class Printer {

  private Printer() {}

  /** Formats an expression. The result parses to an equal expression. */
  public static String print(Expr expression) {
    return write(expression, new StringBuilder()).toString();
  }

  private static StringBuilder write(Expr expression, StringBuilder out) {
    return switch (expression) {
      case Expr.NumberLiteral number -> out.append(number(number.value(), number.isDuration()));
      case Expr.StringLiteral string -> out.append(Literals.quoted(string.value()));
      case Expr.Parentheses parentheses -> arguments(parentheses.parts(), out);
      case Expr.Signed signed ->
          write(signed.expression(), out.append(signed.isNegative() ? '-' : '+'));
      case Expr.VectorSelector series ->
          out.append(selector(series) + at(series.shift()) + ends(series) + offset(series.shift()));
      case Expr.MatrixSelector(var series, var range, _) ->
          out.append(selector(series) + "[" + duration(range) + "]")
              .append(ends(series) + at(series.shift()) + offset(series.shift()));
      case Expr.Subquery subquery -> write(subquery.expression(), out).append(timesOf(subquery));
      case Expr.Call call -> arguments(call.arguments(), out.append(call.function().name()));
      case Expr.Aggregation aggregation ->
          arguments(aggregation.parts(), out.append(aggregatorOf(aggregation)));
      case Expr.Binary binary ->
          write(binary.right(), write(binary.left(), out).append(" " + operatorOf(binary) + " "));
    };
  }

  private static String number(double value, boolean isDuration) {
    return isDuration ? Durations.text(Math.round(value * 1e3)) : GoNumbers.plain(value);
  }

  private static StringBuilder arguments(List<Expr> arguments, StringBuilder out) {
    out.append('(');
    for (int position = 0; position < arguments.size(); position++) {
      write(arguments.get(position), out.append(position == 0 ? "" : ", "));
    }
    return out.append(')');
  }

  /** Formats an aggregation without its arguments. */
  public static String aggregatorOf(Expr.Aggregation aggregation) {
    return aggregation.aggregator().text()
        + aggregation.grouping().map(grouping -> " " + grouping.text() + " ").orElse("");
  }

  /** Formats an operator with its modifiers. */
  public static String operatorOf(Expr.Binary binary) {
    return binary.operator().text()
        + (binary.isBool() ? " bool" : "")
        + binary.matching().map(matching -> matching(matching) + fills(matching)).orElse("");
  }

  private static String matching(VectorMatching matching) {
    String group =
        switch (matching.cardinality()) {
          case MANY_TO_ONE -> " group_left " + LabelMatcher.list(matching.include());
          case ONE_TO_MANY -> " group_right " + LabelMatcher.list(matching.include());
          case ONE_TO_ONE, MANY_TO_MANY -> "";
        };
    return matching.isOn() || !group.isEmpty() || !matching.labels().isEmpty()
        ? (matching.isOn() ? " on " : " ignoring ") + LabelMatcher.list(matching.labels()) + group
        : "";
  }

  private static String fills(VectorMatching matching) {
    return matching.fillLeft().equals(matching.fillRight())
        ? fill("fill", matching.fillLeft())
        : fill("fill_left", matching.fillLeft()) + fill("fill_right", matching.fillRight());
  }

  private static String fill(String keyword, Optional<Double> value) {
    return value.map(number -> " " + keyword + " (" + GoNumbers.plain(number) + ")").orElse("");
  }

  private static String selector(Expr.VectorSelector series) {
    String name = series.name();
    LabelMatcher nameMatcher =
        new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, name);
    String matchers =
        series.matchers().stream()
            .filter(matcher -> name.isEmpty() || !matcher.equals(nameMatcher))
            .map(LabelMatcher::text)
            .sorted()
            .collect(Collectors.joining(","));
    return matchers.isEmpty() && !name.isEmpty() ? name : name + "{" + matchers + "}";
  }

  /** Formats a subquery without its inner expression. */
  static String timesOf(Expr.Subquery subquery) {
    String step = subquery.step().map(Printer::duration).orElse("");
    TimeShift shift = subquery.shift();
    return "[" + duration(subquery.range()) + ":" + step + "]" + at(shift) + offset(shift);
  }

  private static String at(TimeShift shift) {
    return switch (shift.at().orElse(null)) {
      case null -> "";
      case TimeShift.At.Time(long millis) -> String.format(Locale.ROOT, " @ %.3f", millis / 1e3);
      case TimeShift.At.Start start -> " @ start()";
      case TimeShift.At.End end -> " @ end()";
    };
  }

  private static String ends(Expr.VectorSelector series) {
    return switch (series.ends()) {
      case PLAIN -> "";
      case ANCHORED -> " anchored";
      case SMOOTHED -> " smoothed";
    };
  }

  private static String offset(TimeShift shift) {
    return shift.offset().map(offset -> " offset " + duration(offset)).orElse("");
  }

  private static String duration(DurationExpr duration) {
    return switch (duration) {
      case DurationExpr.Literal(double seconds, boolean ignored) -> number(seconds, true);
      case DurationExpr.Step step -> "step()";
      case DurationExpr.Range range -> "range()";
      case DurationExpr.Parentheses(DurationExpr inner) -> "(" + operand(inner) + ")";
      case DurationExpr.Negative(DurationExpr inner) -> "-" + operand(inner);
      case DurationExpr.Binary(DurationExpr left, BinaryOperator operator, DurationExpr right) ->
          operand(left) + " " + operator.text() + " " + operand(right);
      case DurationExpr.Extreme(boolean isMax, DurationExpr left, DurationExpr right) ->
          (isMax ? "max_of(" : "min_of(") + operand(left) + ", " + operand(right) + ")";
    };
  }

  /** Formats an operand of a duration expression, where a number without a unit may be a factor. */
  private static String operand(DurationExpr duration) {
    return duration instanceof DurationExpr.Literal(double seconds, boolean isDuration)
        ? number(seconds, isDuration)
        : duration(duration);
  }
}
