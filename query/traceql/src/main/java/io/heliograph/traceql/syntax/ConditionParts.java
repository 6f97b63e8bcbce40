package io.heliograph.traceql.syntax;

import io.heliograph.syntax.RegexBudget;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The condition of a query that may be cut off anywhere, in the parts that {@code &&} and {@code
 * ||} join. A part is only known if it can't go on.
 */
public final class ConditionParts {

  /**
   * A part of a condition.
   *
   * @param operator what joins it to all the parts before it
   * @param condition empty if it isn't known
   */
  public record Part(FieldOperator operator, Optional<FieldExpr> condition) {}

  private final RegexBudget regexes = new RegexBudget();
  private final String query;
  private final List<Token> tokens;
  private final List<Part> parts = new ArrayList<>();

  private ConditionParts(String query) {
    this.query = query;
    this.tokens = Lexer.tokensOfBegin(query);
  }

  /**
   * The parts of a query's condition; none if the query doesn't begin with one, or joins it with
   * others.
   */
  public static List<Part> of(String query) {
    if (query.length() > Parser.LENGTH_MAX) {
      return List.of();
    }
    ConditionParts condition = new ConditionParts(query);
    return condition.read() ? condition.parts : List.of();
  }

  private boolean read() {
    int end = 1;
    int start = 1;
    int depth = 0;
    FieldOperator operator = FieldOperator.AND;
    for (; end < tokens.size() - 1 && !tokens.get(end).is("}"); end++) {
      Token token = tokens.get(end);
      depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
      if (depth == 0 && (token.is("&&") || token.is("||"))) {
        add(operator, start, end);
        operator = token.is("&&") ? FieldOperator.AND : FieldOperator.OR;
        start = end + 1;
      }
    }
    if (end < tokens.size()) {
      add(operator, start, end);
    }
    return tokens.getFirst().is("{") && isAlone(end + 1);
  }

  /** Whether nothing but stages follow the condition. */
  private boolean isAlone(int behind) {
    return behind >= tokens.size() - 1 || tokens.get(behind).is("|");
  }

  private void add(FieldOperator operator, int start, int end) {
    parts.add(new Part(operator, condition(start, end)));
  }

  /** The condition that some tokens are; empty if they are none, or might become another one. */
  private Optional<FieldExpr> condition(int start, int end) {
    Token next = tokens.get(end);
    boolean mayGoOn =
        next.kind() == Token.Kind.END
            && start < end
            && tokens.get(end - 1).kind() != Token.Kind.STRING
            && tokens.get(end - 1).place().end() == query.length();
    if (start == end || mayGoOn) {
      return Optional.empty();
    }
    List<Token> own = new ArrayList<>(tokens.subList(start, end));
    own.add(new Token(Token.Kind.END, "", "", next.place()));
    try {
      Tokens reader = new Tokens(query, own, Parser.OPERATORS_MAX, regexes);
      FieldExpr condition = new FieldParser(reader).condition();
      return reader.peek().kind() == Token.Kind.END && condition instanceof FieldExpr.Binary
          ? Optional.of(condition)
          : Optional.empty();
    } catch (SyntaxException e) {
      return Optional.empty();
    }
  }
}
