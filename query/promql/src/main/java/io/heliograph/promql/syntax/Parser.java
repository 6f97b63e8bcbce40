package io.heliograph.promql.syntax;

import io.heliograph.syntax.RegexBudget;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses PromQL, with the same operator precedence as Prometheus. Confined to one thread. */
public final class Parser {

  /** Keywords that cannot be metric names. */
  private static final Set<String> RESERVED =
      Set.of("bool", "on", "ignoring", "group_left", "group_right");

  private final Tokens tokens;
  private final SelectorParser selectors;
  private final MatchingParser matchings;
  private final Modifiers modifiers;

  private Parser(String query, RegexBudget regexes) {
    this.tokens = Lexer.tokens(query, regexes);
    this.selectors = new SelectorParser(tokens);
    this.modifiers = new Modifiers(tokens);
    this.matchings = new MatchingParser(tokens, selectors, modifiers);
  }

  /**
   * Parses a query.
   *
   * @throws SyntaxException if it is invalid; the message has the line and column
   */
  public static Expr parse(String query) {
    Parser parser = new Parser(query, new RegexBudget());
    if (parser.tokens.peek().kind() == Kind.END) {
      throw parser.tokens.error(SourceRange.NONE, "no expression");
    }
    Expr expression = parser.expression(0);
    parser.requireEnd();
    new TypeCheck(parser.tokens).check(expression);
    return expression;
  }

  /**
   * Parses a selector, such as {@code up{job="api"}}.
   *
   * @throws SyntaxException if the input is not a selector
   */
  public static Expr.VectorSelector parseSelector(String text) {
    return parseSelector(text, new RegexBudget());
  }

  /**
   * Parses one of a request's selectors.
   *
   * @param regexes the budget that all of them share
   */
  public static Expr.VectorSelector parseSelector(String text, RegexBudget regexes) {
    Parser parser = new Parser(text, regexes);
    Expr.VectorSelector selector = parser.selectors.selector();
    parser.requireEnd();
    new TypeCheck(parser.tokens).check(selector);
    return selector;
  }

  private void requireEnd() {
    if (tokens.peek().kind() != Kind.END) {
      throw tokens.unexpected("expression", "an operator or the end");
    }
  }

  /** An expression up to the first operator that binds more weakly than {@code precedence}. */
  private Expr expression(int precedence) {
    tokens.begin();
    Expr left = signed();
    for (Optional<BinaryOperator> next = BinaryOperator.of(tokens.peek(), precedence);
        next.isPresent();
        next = BinaryOperator.of(tokens.peek(), precedence)) {
      BinaryOperator operator = next.get();
      left = matchings.binary(left, operator, () -> expression(operator.rightPrecedence()));
    }
    tokens.end(1);
    return left;
  }

  private Expr signed() {
    Token sign = tokens.peek();
    if (!sign.is("-") && !sign.is("+")) {
      return modifiers.modified(operand());
    }
    tokens.next();
    boolean isNegative = sign.is("-");
    Expr expression = expression(BinaryOperator.SIGN_PRECEDENCE + 1);
    SourceRange location = sign.location().to(expression.location());
    return expression
            instanceof Expr.NumberLiteral(double value, boolean isDuration, SourceRange ignored)
        ? new Expr.NumberLiteral(isNegative ? -value : value, isDuration, location)
        : new Expr.Signed(isNegative, expression, location);
  }

  private Expr operand() {
    Token token = tokens.peek();
    return switch (token.kind()) {
      case NUMBER, DURATION -> {
        tokens.next();
        yield new Expr.NumberLiteral(
            modifiers.seconds(token), token.kind() == Kind.DURATION, token.location());
      }
      case STRING -> new Expr.StringLiteral(tokens.string("expression"), token.location());
      case WORD -> word();
      case SIGN -> token.is("(") ? parentheses() : selectors.selector();
      default -> throw tokens.unexpected("expression", "an operand");
    };
  }

  private Expr parentheses() {
    Token open = tokens.next();
    Expr inner = expression(0);
    tokens.expect(")", "parentheses");
    return new Expr.Parentheses(inner, tokens.since(open.location()));
  }

  private Expr word() {
    Token word = tokens.peek();
    Token following = tokens.peek(1);
    if (word.isWord("inf") || word.isWord("nan")) {
      return new Expr.NumberLiteral(modifiers.seconds(tokens.next()), false, word.location());
    }
    Optional<Aggregator> aggregator = Aggregator.of(word.text());
    boolean isCalled = following.is("(");
    if (aggregator.isPresent()
        && (isCalled || following.isWord("by") || following.isWord("without"))) {
      tokens.next();
      return aggregation(aggregator.get(), word);
    }
    if (isCalled) {
      tokens.next();
      return call(word);
    }
    if (RESERVED.stream().anyMatch(word::isWord)) {
      throw tokens.unexpected("expression", "an operand");
    }
    return selectors.selector();
  }

  private Expr call(Token name) {
    PromqlFunction function =
        PromqlFunction.of(name.text())
            .orElseThrow(
                () -> tokens.error(name.location(), "unknown function '" + name.text() + "'"));
    List<Expr> arguments = arguments("call of " + function.name());
    return new Expr.Call(function, arguments, tokens.since(name.location()));
  }

  private List<Expr> arguments(String where) {
    tokens.expect("(", where);
    List<Expr> arguments = tokens.peek().is(")") ? List.of() : tokens.items(() -> argument(where));
    tokens.expect(")", where);
    return arguments;
  }

  private Expr argument(String where) {
    if (tokens.peek().is(")")) {
      throw tokens.unexpected(where, "an argument after the comma");
    }
    return expression(0);
  }

  private Expr aggregation(Aggregator aggregator, Token name) {
    String where = "aggregation";
    Optional<Grouping> before = Grouping.read(tokens, selectors::labels);
    List<Expr> arguments = arguments(where);
    Optional<Grouping> grouping = before.or(() -> Grouping.read(tokens, selectors::labels));
    SourceRange location = tokens.since(name.location());
    int expected = aggregator.parameter().isPresent() ? 2 : 1;
    if (arguments.size() != expected) {
      String problem =
          "wrong number of arguments for " + aggregator.text() + ": " + arguments.size();
      throw tokens.error(location, problem + " (expected: " + expected + ")");
    }
    return new Expr.Aggregation(
        aggregator,
        expected == 2 ? Optional.of(arguments.getFirst()) : Optional.empty(),
        arguments.getLast(),
        grouping.filter(by -> !by.equals(Grouping.NONE)),
        location);
  }
}
