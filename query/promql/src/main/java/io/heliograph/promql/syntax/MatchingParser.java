package io.heliograph.promql.syntax;

import io.heliograph.promql.syntax.VectorMatching.Cardinality;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Tokens;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Parses a binary operator with its modifiers. Confined to one thread. */
record MatchingParser(Tokens tokens, SelectorParser selectors, Modifiers modifiers) {

  /** Parses the next operator and its right operand, and checks the operand types. */
  Expr binary(Expr left, BinaryOperator operator, Supplier<Expr> rightSide) {
    SourceRange operatorLocation = tokens.operator().location();
    boolean isBool = tokens.takeWord("bool");
    VectorMatching matching = matching();
    Expr right = rightSide.get();
    requireComparable(left, operator, operatorLocation, isBool, right);
    boolean areVectors = left.type() == ExprType.VECTOR && right.type() == ExprType.VECTOR;
    if (!areVectors && (!matching.labels().isEmpty() || matching.isFilled())) {
      throw tokens.error(
          operatorLocation, "vector matching and fill are allowed only between instant vectors");
    }
    boolean isSet = operator.kind() == BinaryOperator.Kind.SET;
    if (isSet && !areVectors) {
      throw tokens.error(
          operatorLocation, operator.text() + " is allowed only between instant vectors");
    }
    if (isSet && (matching.cardinality() != Cardinality.ONE_TO_ONE || matching.isFilled())) {
      throw tokens.error(operatorLocation, operator.text() + " does not allow grouping or fill");
    }
    matching.requireDisjoint(tokens, operatorLocation);
    return Expr.Binary.of(left, operator, isBool, matching, right);
  }

  private VectorMatching matching() {
    VectorMatching matching =
        VectorMatching.read(tokens, selectors::labels, () -> tokens.peek().is("("));
    Optional<Double> both = fill("fill");
    Optional<Double> left = both.or(() -> fill("fill_left"));
    Optional<Double> right = both.or(() -> fill("fill_right"));
    return matching.filled(left.or(() -> fill("fill_left")), right);
  }

  /** Parses a fill value in parentheses. Without them, the keyword is a metric name. */
  private Optional<Double> fill(String keyword) {
    if (!tokens.peek().isWord(keyword) || !tokens.peek(1).is("(")) {
      return Optional.empty();
    }
    tokens.next();
    tokens.next();
    boolean isNegative = tokens.takeMinus();
    double value = modifiers.seconds(tokens.next());
    tokens.expect(")", keyword);
    return Optional.of(isNegative ? -value : value);
  }

  private void requireComparable(
      Expr left,
      BinaryOperator operator,
      SourceRange operatorLocation,
      boolean isBool,
      Expr right) {
    boolean isComparison = operator.kind() == BinaryOperator.Kind.COMPARISON;
    if (isBool && !isComparison) {
      throw tokens.error(
          operatorLocation, "bool modifier can only be used on comparison operators");
    }
    if (isComparison
        && !isBool
        && left.type() == ExprType.SCALAR
        && right.type() == ExprType.SCALAR) {
      throw tokens.error(
          operatorLocation, "comparisons between scalars must use the bool modifier");
    }
    for (Expr side : List.of(left, right)) {
      if (side.type() != ExprType.SCALAR && side.type() != ExprType.VECTOR) {
        throw tokens.error(
            side.location(),
            "invalid operand type: " + side.type() + " (expected: scalar or instant vector)");
      }
    }
  }
}
