package io.heliograph.promql.syntax;

import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.Subquery;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Parses the modifiers after an operand, such as ranges, {@code @} and {@code offset}. Confined to
 * one thread.
 */
final class Modifiers {

  /** The longest duration, in seconds, whose nanoseconds fit into a long. */
  private static final double SECONDS_MAX = Long.MAX_VALUE / 1e9;

  private final Tokens tokens;
  private final DurationParser durations;

  Modifiers(Tokens tokens) {
    this.tokens = tokens;
    this.durations = new DurationParser(tokens, this::seconds);
  }

  /** Applies all following modifiers to the operand. */
  Expr modified(Expr operand) {
    Expr expression = operand;
    while (true) {
      if (tokens.take("[")) {
        expression = range(expression);
      } else if (tokens.take("@")) {
        expression = at(expression);
      } else if (tokens.takeWord("offset")) {
        expression = offset(expression);
      } else if (tokens.takeWord("anchored")) {
        expression = ends(expression, RangeEnds.ANCHORED);
      } else if (tokens.takeWord("smoothed")) {
        expression = ends(expression, RangeEnds.SMOOTHED);
      } else {
        return expression;
      }
    }
  }

  private Expr range(Expr expression) {
    DurationExpr range = durations.positive();
    if (tokens.take(":")) {
      Optional<DurationExpr> step =
          tokens.peek().is("]") ? Optional.empty() : Optional.of(durations.positive());
      tokens.expect("]", "subquery");
      return new Subquery(expression, range, step, TimeShift.NONE, locationOf(expression));
    }
    tokens.expect("]", "range");
    if (!(expression instanceof VectorSelector series)) {
      throw tokens.error(locationOf(expression), "ranges are allowed only for vector selectors");
    }
    if (!series.shift().equals(TimeShift.NONE)) {
      throw tokens.error(locationOf(expression), "the range must come before @ or offset");
    }
    return new MatrixSelector(series, range, locationOf(expression));
  }

  private SourceRange locationOf(Expr expression) {
    return tokens.since(expression.location());
  }

  private Expr at(Expr expression) {
    TimeShift.At time = time();
    return shifted(
        expression,
        shift -> {
          if (shift.at().isPresent()) {
            throw tokens.error(locationOf(expression), "@ may not be set multiple times");
          }
          return shift.at(time);
        });
  }

  private TimeShift.At time() {
    for (String name : new String[] {"start", "end"}) {
      if (tokens.takeWord(name)) {
        tokens.expectNoArguments("@");
        return name.equals("start") ? new TimeShift.At.Start() : new TimeShift.At.End();
      }
    }
    boolean isNegative = tokens.takeMinus();
    Token number = tokens.next();
    double seconds = seconds(number);
    if (Double.isNaN(seconds) || Math.abs(seconds) >= Long.MAX_VALUE) {
      throw tokens.error(
          number.location(), "invalid @ timestamp: " + seconds + " (expected: unix seconds)");
    }
    return new TimeShift.At.Time(Math.round((isNegative ? -seconds : seconds) * 1e3));
  }

  private Expr offset(Expr expression) {
    DurationExpr offset = durations.ofOffset();
    return shifted(
        expression,
        shift -> {
          if (shift.offset().isPresent()) {
            throw tokens.error(locationOf(expression), "offset may not be set multiple times");
          }
          return shift.by(offset);
        });
  }

  private Expr shifted(Expr expression, UnaryOperator<TimeShift> change) {
    SourceRange location = locationOf(expression);
    return switch (expression) {
      case VectorSelector series -> shifted(series, change, location);
      case MatrixSelector matrix ->
          new MatrixSelector(
              shifted(matrix.series(), change, matrix.series().location()),
              matrix.range(),
              location);
      case Subquery subquery ->
          new Subquery(
              subquery.expression(),
              subquery.range(),
              subquery.step(),
              change.apply(subquery.shift()),
              location);
      default -> throw tokens.error(location, "@ and offset must follow a selector or subquery");
    };
  }

  private static VectorSelector shifted(
      VectorSelector series, UnaryOperator<TimeShift> change, SourceRange location) {
    return new VectorSelector(
        series.name(), series.matchers(), change.apply(series.shift()), series.ends(), location);
  }

  private Expr ends(Expr expression, RangeEnds ends) {
    SourceRange location = locationOf(expression);
    return switch (expression) {
      case VectorSelector series -> ends(series, ends, location);
      case MatrixSelector matrix ->
          new MatrixSelector(
              ends(matrix.series(), ends, matrix.series().location()), matrix.range(), location);
      default -> throw tokens.error(location, "anchored and smoothed must follow a selector");
    };
  }

  private VectorSelector ends(VectorSelector series, RangeEnds ends, SourceRange location) {
    if (series.ends() != RangeEnds.PLAIN) {
      throw tokens.error(location, "anchored and smoothed cannot be used together");
    }
    return new VectorSelector(series.name(), series.matchers(), series.shift(), ends, location);
  }

  /** The value of a number, or of a duration in seconds. */
  double seconds(Token token) {
    if (token.kind() == Kind.DURATION) {
      return Durations.millis(token.text())
              .orElseThrow(() ->
                  tokens.error(
                      token.location(),
                      "invalid duration '" + token.text() + "' (for example 1h30m)"))
          / 1e3;
    }
    if (token.isWord("inf") || token.isWord("nan")) {
      return token.isWord("inf") ? Double.POSITIVE_INFINITY : Double.NaN;
    }
    return Optional.of(token)
        .filter(number -> number.kind() == Kind.NUMBER)
        .flatMap(number -> Literals.number(number.text()))
        .orElseThrow(() ->
            tokens.error(
                token.location(), "unexpected " + token.described() + " (expected: a number)"));
  }

  /** Whether a duration's nanoseconds fit into a long. */
  static boolean isInRange(double seconds) {
    return Math.abs(seconds) <= SECONDS_MAX;
  }
}
