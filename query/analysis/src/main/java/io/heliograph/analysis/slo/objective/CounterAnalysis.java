package io.heliograph.analysis.slo.objective;

import static java.util.stream.Collectors.toSet;

import io.heliograph.analysis.slo.objective.CounterSum.Term;
import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.promql.syntax.VectorMatching;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides whether an expression is an exact count, and splits it into the terms of a sum.
 *
 * <p>A budget adds up the counts of short ranges, and a rule counts a long range at once. Both are
 * right only if the expression is linear in its counters. This class accepts the operations that
 * keep it so, and drops the guards against an empty result or a division by zero, which add no
 * events. Any other part stays one term, which is evaluated as written, and the sum is inexact.
 */
final class CounterAnalysis {

  private static final String NO_SUM = "is not a sum of counters";

  /** These change no value. */
  private static final Set<String> RELABELINGS =
      Set.of("label_replace", "label_join", "sort", "sort_desc");

  /**
   * The result for a subexpression.
   *
   * @param kept the matchers on labels that its series still have
   */
  private record Sum(List<Term> terms, Set<LabelMatcher> kept, Optional<String> inexact) {

    static final Sum ZERO = new Sum(List.of(), Set.of(), Optional.empty());

    static Sum inexact(Expr expression, String reason) {
      return new Sum(List.of(new Term(1, expression)), Set.of(), Optional.empty())
          .flagged(expression, reason);
    }

    Sum flagged(Expr expression, String reason) {
      String own = EventExpression.excerpt(expression) + " " + reason;
      return new Sum(terms, kept, Optional.of(inexact.orElse(own)));
    }

    Sum map(UnaryOperator<Term> change) {
      return new Sum(terms.stream().map(change).toList(), kept, inexact);
    }

    Sum times(double factor) {
      return map(term -> new Term(term.factor() * factor, term.source()));
    }

    Sum plus(Sum other) {
      return new Sum(
          Stream.concat(terms.stream(), other.terms.stream()).toList(),
          kept,
          inexact.or(other::inexact));
    }

    Sum withLabels(Predicate<String> isKept) {
      return new Sum(
          terms, kept.stream().filter(one -> isKept.test(one.name())).collect(toSet()), inexact);
    }

    boolean includes(Sum other) {
      return terms.stream()
          .map(Term::key)
          .collect(toSet())
          .containsAll(other.terms.stream().map(Term::key).toList());
    }
  }

  private final boolean hasRanges;

  private CounterAnalysis(boolean hasRanges) {
    this.hasRanges = hasRanges;
  }

  static CounterSum of(Expr tree, RangeRewriter rewriter) {
    Sum sum = new CounterAnalysis(rewriter.hasRanges()).sum(tree);
    return new CounterSum(
        sum.terms,
        (sum.terms.isEmpty() ? Sum.inexact(tree, "counts no counter") : sum).inexact,
        rewriter);
  }

  private Sum sum(Expr expression) {
    return switch (expression) {
      case Expr.Parentheses(var inner, _) -> sum(inner);
      case Expr.Signed(var isNegative, var inner, _) -> sum(inner).times(isNegative ? -1 : 1);
      case Expr.VectorSelector series when !hasRanges -> counter(series, series);
      case Expr.Call call -> call(call);
      case Expr.Aggregation sum when sum.aggregator() == Aggregator.SUM ->
          sum(sum.expression())
              .withLabels(label -> sum.labels().contains(label) != sum.isWithout());
      case Expr.Binary binary -> binary(binary);
      default -> Sum.inexact(expression, NO_SUM);
    };
  }

  private static Sum counter(Expr source, Expr.VectorSelector series) {
    return series.shift().equals(TimeShift.NONE)
        ? new Sum(List.of(new Term(1, source)), Set.copyOf(series.matchers()), Optional.empty())
            .withLabels(label -> !label.equals(LabelMatcher.METRIC_NAME))
        : Sum.inexact(source, "counts the events of another time");
  }

  private Sum call(Expr.Call call) {
    if (!call.arguments(ExprType.MATRIX).isEmpty()) {
      return ranged(call);
    }
    String name = call.function().name();
    if (RELABELINGS.contains(name)) {
      return sum(call.arguments().getFirst());
    }
    return switch (name) {
      case "vector" ->
          constant(call.arguments().getFirst()) == 0 ? Sum.ZERO : Sum.inexact(call, NO_SUM);
      case "clamp_min" ->
          guarded(call, call.arguments().getFirst(), constant(call.arguments().getLast()) >= 0);
      case CounterSum.HISTOGRAM_COUNT ->
          sum(call.arguments().getFirst())
              .map(term ->
                  new Term(
                      term.factor(),
                      new Expr.Call(call.function(), List.of(term.source()), call.location())));
      default -> Sum.inexact(call, NO_SUM);
    };
  }

  /** The rewriter has rejected the range functions whose results do not add up. */
  private static Sum ranged(Expr.Call call) {
    Expr range = call.arguments(ExprType.MATRIX).getFirst().bare();
    if (range instanceof Expr.MatrixSelector matrix) {
      return counter(call, matrix.series());
    }
    // A subquery counts samples if it tests those of one selector.
    Expr.Subquery subquery = (Expr.Subquery) range;
    List<Expr> selectors =
        EventExpression.nodes(subquery).filter(Expr.VectorSelector.class::isInstance).toList();
    boolean countsSamples =
        selectors.size() == 1
            && subquery.shift().equals(TimeShift.NONE)
            && !RangeRewriter.hasRanges(subquery.expression())
            && EventExpression.nodes(subquery).noneMatch(CounterAnalysis::isConstantVector);
    return countsSamples
        ? counter(call, (Expr.VectorSelector) selectors.getFirst())
        : Sum.inexact(call, NO_SUM);
  }

  private Sum binary(Expr.Binary binary) {
    double left = constant(binary.left());
    double right = constant(binary.right());
    Expr vector = binary.left().type() == ExprType.VECTOR ? binary.left() : binary.right();
    double number = Double.isNaN(left) ? right : left;
    return switch (binary.operator()) {
      case OR -> fallback(binary);
      case ADD, SUBTRACT -> {
        if (binary.matching().isPresent()) {
          yield matched(binary, binary.matching().get());
        }
        boolean isGuard = binary.operator() == BinaryOperator.ADD && number >= 0;
        yield isGuard ? sum(vector) : Sum.inexact(binary, NO_SUM);
      }
      case MULTIPLY -> scaled(binary, vector, number);
      case DIVIDE -> scaled(binary, vector, 1 / right);
      case GREATER, GREATER_OR_EQUAL, NOT_EQUAL ->
          guarded(binary, vector, right == 0 && !binary.isBool());
      default -> Sum.inexact(binary, NO_SUM);
    };
  }

  /** A fallback adds no events if it is a constant, or repeats terms of the left side. */
  private Sum fallback(Expr.Binary binary) {
    Sum left = sum(binary.left());
    return isConstantVector(binary.right().bare()) || left.includes(sum(binary.right()))
        ? left
        : Sum.inexact(binary, "counts its right side only where the left side has no series");
  }

  /**
   * Vector matching drops the series without a partner. That is a filter if the other side selects
   * by a matched label. Otherwise the partner is only absent, and counts as 0.
   */
  private Sum matched(Expr.Binary binary, VectorMatching matching) {
    Predicate<String> isMatched = label -> matching.labels().contains(label) == matching.isOn();
    Sum left = sum(binary.left()).withLabels(isMatched);
    Sum right = sum(binary.right()).withLabels(isMatched);
    boolean isSum = binary.operator() == BinaryOperator.ADD;
    boolean isPlain =
        matching.cardinality() == VectorMatching.Cardinality.ONE_TO_ONE
            && matching.fillLeft().orElse(0.0) == 0
            && matching.fillRight().orElse(0.0) == 0
            && (isSum ? right.kept.equals(left.kept) : right.kept.containsAll(left.kept));
    return isPlain
        ? left.plus(right.times(isSum ? 1 : -1))
        : Sum.inexact(binary, "depends on which series match; put sum() around each side");
  }

  /** A factor may be a weight or convert a unit, which counting a rate has already done. */
  private Sum scaled(Expr.Binary binary, Expr vector, double factor) {
    if (!Double.isFinite(factor)) {
      return Sum.inexact(binary, NO_SUM);
    }
    Sum scaled = factor == 0 ? Sum.ZERO : sum(vector).times(factor);
    return factor == 0 || Math.abs(factor) == 1
        ? scaled
        : scaled.flagged(binary, "multiplies the number of events");
  }

  /** A lower limit would hide the ranges in which a difference is negative. */
  private Sum guarded(Expr whole, Expr inner, boolean isGuard) {
    Sum sum = sum(inner);
    return isGuard && sum.terms.stream().allMatch(term -> term.factor() > 0)
        ? sum
        : Sum.inexact(whole, NO_SUM);
  }

  private static boolean isConstantVector(Expr expression) {
    return !Double.isNaN(vectorValue(expression));
  }

  /** The value of an expression such as {@code vector(1)}; NaN for any other. */
  static double vectorValue(Expr expression) {
    return expression instanceof Expr.Call call && call.function().name().equals("vector")
        ? constant(call.arguments().getFirst())
        : Double.NaN;
  }

  /** The value of a constant scalar; NaN for any other expression. */
  private static double constant(Expr expression) {
    return switch (expression.bare()) {
      case Expr.NumberLiteral number -> number.value();
      case Expr.Signed(var isNegative, var inner, _) -> (isNegative ? -1 : 1) * constant(inner);
      case Expr.Binary binary
          when binary.type() == ExprType.SCALAR
              && binary.operator().kind() == BinaryOperator.Kind.ARITHMETIC
              && binary.operator() != BinaryOperator.POWER ->
          binary.operator().calculate(constant(binary.left()), constant(binary.right()));
      default -> Double.NaN;
    };
  }
}
