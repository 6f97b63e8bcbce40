package io.heliograph.traceql.syntax;

import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.NumericStrings;
import io.heliograph.storage.filter.Value;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import io.heliograph.traceql.syntax.FieldOperator.Sort;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Parses field expressions, which apply to a single span. Confined to one thread. */
final class FieldParser {

  private static final String WHERE = "field expression";
  private static final String PARENT = "parent.";

  /** The digits of the minimum long, which overflow without the sign. */
  private static final String MIN_DIGITS = "9223372036854775808";

  /** The keywords that denote constants. */
  private static final Map<String, FieldValue> CONSTANTS = constants();

  private final Tokens tokens;
  private final FieldTypes types;
  private boolean isAfterInterval;

  FieldParser(Tokens tokens) {
    this.tokens = tokens;
    this.types = new FieldTypes(tokens);
  }

  /** Whether the spans carry intervals, so that the fields of intervals exist. */
  boolean isAfterInterval() {
    return isAfterInterval;
  }

  void setAfterInterval(boolean isAfterInterval) {
    this.isAfterInterval = isAfterInterval;
  }

  /** Parses a condition in braces. Empty braces match every span. */
  SpansetExpr.Filter filter() {
    Token open = tokens.peek();
    if (!tokens.take("{")) {
      throw tokens.unexpected("query", "{ or a function");
    }
    FieldExpr condition =
        tokens.peek().is("}")
            ? new FieldExpr.Literal(new FieldValue.Bool(true), open.location())
            : condition();
    tokens.expect("}", "condition");
    return new SpansetExpr.Filter(condition, tokens.since(open.location()));
  }

  /** Parses a boolean expression. */
  FieldExpr condition() {
    FieldExpr condition = expression(0);
    types.requireBoolean(condition, "condition");
    return condition;
  }

  /** Parses a constant number or duration with an optional minus sign. */
  FieldValue signedNumber() {
    boolean isNegative = tokens.take("-");
    Token token = tokens.peek();
    if (token.kind() != Kind.NUMBER && token.kind() != Kind.DURATION) {
      throw tokens.unexpected("query", "a number");
    }
    FieldValue value = constant(tokens.next());
    return isNegative ? Arithmetic.negate(value) : value;
  }

  /** Parses an expression that may be numeric. */
  FieldExpr number() {
    FieldExpr number = expression(0);
    types.requireNumber(number, "argument");
    return number;
  }

  /** Parses an expression of any type. */
  FieldExpr expression() {
    return expression(0);
  }

  /** Parses a constant. */
  FieldExpr.Literal literal() {
    FieldExpr literal = expression(FieldOperator.SIGNED_PRECEDENCE);
    if (literal instanceof FieldExpr.Literal constant) {
      return constant;
    }
    throw tokens.error(literal.location(), "expected a constant");
  }

  /**
   * Parses up to the first operator that binds less tightly than {@code precedence}. In a chain,
   * only a change of operator counts as a nesting level.
   */
  private FieldExpr expression(int precedence) {
    tokens.begin();
    int levels = 1;
    FieldExpr left = signed();
    for (Optional<FieldOperator> next = operator(precedence);
        next.isPresent();
        next = operator(precedence)) {
      FieldOperator operator = next.get();
      if (left instanceof FieldExpr.Binary binary && binary.operator() != operator) {
        tokens.begin();
        levels++;
      }
      Token operatorToken = tokens.operator();
      int binding = operator.precedence();
      FieldExpr right = expression(operator.isRightAssociative() ? binding : binding + 1);
      types.check(operator, operatorToken, left, right);
      left = binary(operator, left, right);
    }
    tokens.end(levels);
    return left;
  }

  private Optional<FieldOperator> operator(int precedence) {
    return tokens.peek().kind() == Kind.SIGN
        ? FieldOperator.of(tokens.peek().text())
            .filter(operator -> operator.precedence() >= precedence)
        : Optional.empty();
  }

  /** Builds a binary expression, folding constant arithmetic. */
  private static FieldExpr binary(FieldOperator operator, FieldExpr left, FieldExpr right) {
    SourceRange location = left.location().to(right.location());
    if (operator.sort() == Sort.ARITHMETIC
        && left instanceof FieldExpr.Literal first
        && right instanceof FieldExpr.Literal second) {
      FieldValue result = Arithmetic.calculate(operator, first.value(), second.value());
      if (Double.isFinite(result.toDouble())) {
        return new FieldExpr.Literal(result, location);
      }
    }
    return new FieldExpr.Binary(operator, left, right, location);
  }

  private FieldExpr signed() {
    Token sign = tokens.peek();
    if (!sign.is("-") && !sign.is("!")) {
      return operand();
    }
    tokens.next();
    if (sign.is("-") && tokens.peek().text().equals(MIN_DIGITS)) {
      tokens.next();
      return new FieldExpr.Literal(
          new FieldValue.Int(Long.MIN_VALUE), tokens.since(sign.location()));
    }
    FieldExpr operand = expression(FieldOperator.SIGNED_PRECEDENCE);
    SourceRange location = tokens.since(sign.location());
    if (sign.is("!")) {
      types.requireBoolean(operand, "operand of !");
      return new FieldExpr.Not(operand, location);
    }
    types.requireNumber(operand, "operand of -");
    return operand instanceof FieldExpr.Literal literal
        ? new FieldExpr.Literal(Arithmetic.negate(literal.value()), location)
        : new FieldExpr.Negative(operand, location);
  }

  private FieldExpr operand() {
    Token token = tokens.peek();
    return switch (token.kind()) {
      case ATTRIBUTE -> attribute(tokens.next());
      case WORD -> word(token);
      case STRING -> literal(tokens.next(), new FieldValue.Text(token.content()));
      case NUMBER, DURATION -> literal(tokens.next(), constant(token));
      default -> parentheses();
    };
  }

  private FieldExpr parentheses() {
    if (!tokens.take("(")) {
      throw tokens.unexpected(WHERE, "a field or a value");
    }
    FieldExpr inner = expression(0);
    tokens.expect(")", WHERE);
    return inner;
  }

  private static FieldExpr.Literal literal(Token token, FieldValue value) {
    return new FieldExpr.Literal(value, token.location());
  }

  private FieldValue constant(Token token) {
    String text = token.text();
    if (token.kind() == Kind.DURATION) {
      return new FieldValue.Duration(GoDuration.nanos(text).orElseThrow());
    }
    try {
      return text.chars().allMatch(character -> character >= '0' && character <= '9')
          ? new FieldValue.Int(Long.parseLong(text))
          : real(token, Double.parseDouble(text));
    } catch (NumberFormatException e) {
      throw tokens.error(
          token.location(), "number too large (expected: <= " + Long.MAX_VALUE + ")");
    }
  }

  private FieldValue real(Token token, double number) {
    if (Double.isInfinite(number)) {
      throw tokens.error(
          token.location(), "number too large (expected: <= " + Double.MAX_VALUE + ")");
    }
    return new FieldValue.Real(number);
  }

  private static FieldExpr attribute(Token token) {
    String text = token.text();
    boolean ofParent = text.startsWith(PARENT);
    Scope scope = Scope.of(text, ofParent ? PARENT.length() : 0);
    return new FieldExpr.Attribute(scope, token.content(), ofParent, token.location());
  }

  private FieldExpr word(Token token) {
    FieldValue constant = CONSTANTS.get(token.text());
    if (constant != null) {
      return literal(tokens.next(), constant);
    }
    if ((token.isWord("from") || token.isWord("to")) && tokens.peek(1).is("(")) {
      return ofPoint(tokens.next());
    }
    if (token.isWord("bucket") && tokens.peek(1).is("(")) {
      FieldExpr number = tokens.inParentheses(tokens.next().text(), this::number);
      return new FieldExpr.Bucket(number, tokens.since(token.location()));
    }
    if (token.isWord("number") && tokens.peek(1).is("(")) {
      return numberComparison(tokens.next());
    }
    IntrinsicField field =
        IntrinsicField.of(token.text())
            .orElseThrow(() -> tokens.unexpected(WHERE, "a field such as span:name, or a value"));
    if (field == IntrinsicField.INTERVAL) {
      requireInterval(token, "'interval'", ", or span.interval for an attribute");
    }
    boolean isScoped = token.text().equals(field.text(true));
    return new FieldExpr.Intrinsic(field, isScoped, tokens.next().location());
  }

  /** Expands {@code number(.a) > 5} to {@code .a > 5 || .a =~ "..."}, which every shard knows. */
  private FieldExpr numberComparison(Token name) {
    FieldExpr field = tokens.inParentheses(name.text(), () -> tokens.nested(this::operand));
    if (!(field instanceof FieldExpr.Attribute) || !tokens.peek().text().matches("[<>]=?")) {
      throw tokens.error(name.location(), "expected a comparison such as number(span.code) >= 500");
    }
    FieldOperator order = FieldOperator.of(tokens.operator().text()).orElseThrow();
    FieldValue limit = signedNumber();
    Value value =
        limit instanceof FieldValue.Int(long n) ? Value.of(n) : Value.of(limit.toDouble());
    String pattern = NumericStrings.pattern(Comparison.valueOf(order.name()), value);
    SourceRange at = tokens.since(name.location());
    tokens.countRegex(pattern, at);
    FieldExpr regex = new FieldExpr.Literal(new FieldValue.Text(pattern), at);
    FieldExpr typed = binary(order, field, new FieldExpr.Literal(limit, at));
    return binary(FieldOperator.OR, typed, binary(FieldOperator.MATCHES, field, regex));
  }

  private FieldExpr ofPoint(Token name) {
    requireInterval(name, name.text() + "()", "");
    FieldExpr inner = tokens.inParentheses(name.text(), () -> tokens.nested(this::operand));
    if (inner instanceof FieldExpr.Attribute
        || (inner instanceof FieldExpr.Intrinsic intrinsic
            && intrinsic.field() != IntrinsicField.INTERVAL)) {
      return new FieldExpr.OfPoint(
          name.isWord("from"), (FieldExpr.Field) inner, tokens.since(name.location()));
    }
    throw tokens.error(
        inner.location(),
        "invalid argument of " + name.text() + " (expected: a field, such as span.venue)");
  }

  private void requireInterval(Token token, String subject, String alternative) {
    if (!isAfterInterval) {
      throw tokens.error(
          token.location(),
          subject
              + " has no value here (expected: an earlier stage such as"
              + " | interval(end({ ... }), start({ ... }))"
              + alternative
              + ")");
    }
  }

  private static Map<String, FieldValue> constants() {
    Map<String, FieldValue> constants = new HashMap<>();
    constants.put("nil", FieldValue.nil());
    constants.put("true", new FieldValue.Bool(true));
    constants.put("false", new FieldValue.Bool(false));
    constants.put("minInt", new FieldValue.Int(Long.MIN_VALUE));
    constants.put("maxInt", new FieldValue.Int(Long.MAX_VALUE));
    for (SpanStatus status : SpanStatus.values()) {
      constants.put(status.word(), new FieldValue.Status(status));
    }
    for (SpanKind kind : SpanKind.values()) {
      constants.put(kind.word(), new FieldValue.Kind(kind));
    }
    return constants;
  }
}
