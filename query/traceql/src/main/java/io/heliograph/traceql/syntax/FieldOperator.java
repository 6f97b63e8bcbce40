package io.heliograph.traceql.syntax;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operator between two values. */
public enum FieldOperator {
  OR("||", 1, Sort.LOGIC),
  AND("&&", 1, Sort.LOGIC),
  EQUAL("=", 2, Sort.COMPARISON),
  NOT_EQUAL("!=", 2, Sort.COMPARISON),
  LESS("<", 2, Sort.COMPARISON),
  LESS_OR_EQUAL("<=", 2, Sort.COMPARISON),
  GREATER(">", 2, Sort.COMPARISON),
  GREATER_OR_EQUAL(">=", 2, Sort.COMPARISON),
  MATCHES("=~", 2, Sort.REGEX),
  NOT_MATCHES("!~", 2, Sort.REGEX),
  ADD("+", 3, Sort.ARITHMETIC),
  SUBTRACT("-", 3, Sort.ARITHMETIC),
  MULTIPLY("*", 5, Sort.ARITHMETIC),
  DIVIDE("/", 5, Sort.ARITHMETIC),
  REMAINDER("%", 5, Sort.ARITHMETIC),
  POWER("^", 6, Sort.ARITHMETIC);

  /** The category of an operator. */
  public enum Sort {
    LOGIC,
    COMPARISON,
    REGEX,
    ARITHMETIC
  }

  /**
   * Operators of at least this precedence bind before a sign: {@code -a * b} is {@code -(a * b)}.
   */
  static final int SIGNED_PRECEDENCE = 5;

  private static final Map<String, FieldOperator> BY_TEXT =
      Stream.of(values()).collect(Collectors.toMap(FieldOperator::text, Function.identity()));

  private final String text;
  private final int precedence;
  private final Sort sort;

  FieldOperator(String text, int precedence, Sort sort) {
    this.text = text;
    this.precedence = precedence;
    this.sort = sort;
  }

  /** Looks up an operator by its symbol. */
  static Optional<FieldOperator> of(String text) {
    return Optional.ofNullable(BY_TEXT.get(text));
  }

  /** The operator's symbol. */
  public String text() {
    return text;
  }

  public Sort sort() {
    return sort;
  }

  /** Higher values bind more tightly. */
  int precedence() {
    return precedence;
  }

  /** Whether {@code a ^ b ^ c} is {@code a ^ (b ^ c)}. */
  boolean isRightAssociative() {
    return this == POWER;
  }

  /** Whether the operator is a negated equality or match. */
  public boolean isNegative() {
    return this == NOT_EQUAL || this == NOT_MATCHES;
  }

  /** The equivalent operator for swapped operands. */
  public FieldOperator mirrored() {
    return switch (this) {
      case LESS -> GREATER;
      case LESS_OR_EQUAL -> GREATER_OR_EQUAL;
      case GREATER -> LESS;
      case GREATER_OR_EQUAL -> LESS_OR_EQUAL;
      case OR,
          AND,
          EQUAL,
          NOT_EQUAL,
          MATCHES,
          NOT_MATCHES,
          ADD,
          SUBTRACT,
          MULTIPLY,
          DIVIDE,
          REMAINDER,
          POWER ->
          this;
    };
  }
}
