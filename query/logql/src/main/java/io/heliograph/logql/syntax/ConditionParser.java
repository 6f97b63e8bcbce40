package io.heliograph.logql.syntax;

import io.heliograph.logql.literal.IpRange;
import io.heliograph.logql.syntax.LabelCondition.Unit;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses label conditions. Confined to one thread. */
record ConditionParser(Tokens tokens) {

  private static final String WHERE = "label filter";

  /** Parses a label name. */
  String label(String where) {
    return tokens.expect(Kind.WORD, where, "a label name").text();
  }

  /** Parses conditions joined by "and" and "or". As in Loki's grammar, "and" binds tighter. */
  LabelCondition condition() {
    List<LabelCondition> parts = new ArrayList<>(List.of(conjunction()));
    while (tokens.takeWord("or")) {
      parts.add(conjunction());
    }
    return parts.size() == 1 ? parts.getFirst() : new LabelCondition.Any(parts);
  }

  private LabelCondition conjunction() {
    List<LabelCondition> parts = new ArrayList<>(List.of(operand()));
    while (tokens.takeWord("and") || tokens.take(",") || startsOperand()) {
      parts.add(operand());
    }
    return parts.size() == 1 ? parts.getFirst() : new LabelCondition.All(parts);
  }

  /** A space between two conditions is an "and". */
  private boolean startsOperand() {
    return (tokens.peek().kind() == Kind.WORD && !tokens.peek().isWord("or"))
        || tokens.peek().is("(");
  }

  private LabelCondition operand() {
    if (!tokens.take("(")) {
      return comparison();
    }
    LabelCondition inner = tokens.nested(this::condition);
    tokens.expect(")", WHERE);
    return inner;
  }

  private LabelCondition comparison() {
    String label = label(WHERE);
    Token comparison = tokens.peek();
    if (LabelMatcher.Kind.of(comparison).isEmpty() && numericOperator(comparison).isEmpty()) {
      throw tokens.unexpected(WHERE, "a comparison such as =, =~ or >");
    }
    tokens.next();
    if (tokens.peek().kind() == Kind.STRING) {
      return new LabelCondition.Text(matcher(label, comparison, WHERE));
    }
    if (Stage.isErrorLabel(label)) {
      throw tokens.unexpected(WHERE, "a string, because " + label + " is text");
    }
    if (tokens.peek().isWord("ip")) {
      return address(label, comparison);
    }
    return quantity(label, comparison);
  }

  /**
   * Parses a label name with an optional string matcher. Any other comparison is left unparsed,
   * because it starts a line filter.
   */
  Stage.Choice choice(String where) {
    boolean isCompared =
        LabelMatcher.Kind.of(tokens.peek(1)).isPresent() && tokens.peek(2).kind() == Kind.STRING;
    if (!isCompared) {
      return new Stage.Choice(label(where), Optional.empty());
    }
    LabelMatcher condition = matcher(where);
    return new Stage.Choice(condition.name(), Optional.of(condition));
  }

  /** Parses a label matcher. */
  LabelMatcher matcher(String where) {
    String label = label(where);
    Token comparison = tokens.peek();
    if (LabelMatcher.Kind.of(comparison).isEmpty()) {
      throw tokens.unexpected(where, "=, !=, =~ or !~");
    }
    tokens.next();
    return matcher(label, comparison, where);
  }

  /** Parses the string operand of a label matcher. */
  private LabelMatcher matcher(String label, Token comparison, String where) {
    String problem =
        "comparison " + comparison.text() + " with a string (expected: =, !=, =~ or !~)";
    LabelMatcher.Kind kind =
        LabelMatcher.Kind.of(comparison)
            .orElseThrow(() -> tokens.error(comparison.location(), problem));
    String value =
        switch (kind) {
          case EQUAL, NOT_EQUAL -> tokens.string(where);
          case REGEX, NOT_REGEX ->
              tokens.regex(where, text -> new LabelMatcher(label, kind, text).condition());
        };
    return new LabelMatcher(label, kind, value);
  }

  private LabelCondition address(String label, Token comparison) {
    if (!comparison.is("=") && !comparison.is("!=")) {
      throw tokens.error(
          comparison.location(),
          "comparison " + comparison.text() + " with an address (expected: = or !=)");
    }
    return new LabelCondition.Address(label, comparison.is("!="), address(WHERE));
  }

  /** Reads {@code ip("...")}. */
  String address(String where) {
    tokens.next();
    return tokens.inParentheses(where, () -> tokens.string(where, IpRange::parse));
  }

  private LabelCondition quantity(String label, Token comparison) {
    BinaryOperator operator =
        numericOperator(comparison).orElseThrow(() -> tokens.unexpected(WHERE, "a string"));
    boolean isNegative = tokens.take("-");
    Token number = tokens.peek();
    Unit unit =
        switch (number.kind()) {
          case NUMBER -> Unit.ONE;
          case DURATION -> Unit.NANOSECOND;
          case BYTES -> Unit.BYTE;
          default -> throw tokens.unexpected(WHERE, "a string, number, duration, size or ip()");
        };
    double value = unit.parse(tokens.next().text()).orElseThrow();
    return new LabelCondition.Quantity(
        label,
        operator,
        isNegative ? -value : value,
        unit,
        (isNegative ? "-" : "") + number.text());
  }

  /** PromQL's comparisons, and a single equals sign. */
  private static Optional<BinaryOperator> numericOperator(Token token) {
    return token.is("=")
        ? Optional.of(BinaryOperator.EQUAL)
        : BinaryOperator.of(token, 0)
            .filter(operator -> operator.kind() == BinaryOperator.Kind.COMPARISON);
  }
}
