package io.heliograph.traceql.syntax;

import io.heliograph.syntax.RegexBudget;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Splits the condition of a possibly truncated query at {@code &&} and {@code ||}. A part is parsed
 * only if further input cannot change it.
 */
public final class ConditionParts {

  /**
   * A part of a condition.
   *
   * @param operator the operator that joins it to the preceding parts
   * @param condition empty if the part is incomplete or invalid
   */
  public record Part(FieldOperator operator, Optional<FieldExpr> condition) {}

  private final RegexBudget regexes = new RegexBudget();
  private final String query;
  private final List<Token> tokens;
  private final List<Part> parts = new ArrayList<>();

  private ConditionParts(String query) {
    this.query = query;
    this.tokens = Lexer.tokensOfPrefix(query);
  }

  /**
   * Returns the parts of a query's condition. The list is empty if the query does not start with a
   * condition, or combines it with other spansets.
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
    return tokens.getFirst().is("{") && isLastCondition(end + 1);
  }

  /** Whether only pipeline stages follow the condition. */
  private boolean isLastCondition(int afterCondition) {
    return afterCondition >= tokens.size() - 1 || tokens.get(afterCondition).is("|");
  }

  private void add(FieldOperator operator, int start, int end) {
    parts.add(new Part(operator, condition(start, end)));
  }

  /** Parses tokens as a condition. Empty if they are invalid or further input could change them. */
  private Optional<FieldExpr> condition(int start, int end) {
    Token next = tokens.get(end);
    boolean mayContinue =
        next.kind() == Token.Kind.END
            && start < end
            && tokens.get(end - 1).kind() != Token.Kind.STRING
            && tokens.get(end - 1).location().end() == query.length();
    if (start == end || mayContinue) {
      return Optional.empty();
    }
    List<Token> own = new ArrayList<>(tokens.subList(start, end));
    own.add(new Token(Token.Kind.END, "", "", next.location()));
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
