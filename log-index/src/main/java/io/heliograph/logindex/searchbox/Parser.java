package io.heliograph.logindex.searchbox;

import io.heliograph.logindex.searchbox.SearchToken.Kind;
import io.heliograph.storage.filter.Filter.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Builds the expression of a query by recursive descent. Confined to one thread. */
final class Parser {

  /** Maximum nesting depth, which prevents stack overflow. */
  private static final int DEPTH_MAX = 100;

  private static final String A_TERM = "a word, \"a phrase\", field:value or (";
  private static final String A_VALUE = "a value directly after it";

  private final Lexer lexer;
  private final Predicate<String> isKey;
  private SearchToken next;
  private int depth;

  private Parser(Lexer lexer, Predicate<String> isKey, SearchToken first) {
    this.lexer = lexer;
    this.isKey = isKey;
    this.next = first;
  }

  /**
   * @param isKey whether a name is an attribute key; other unknown names before a colon are treated
   *     as text
   */
  static Expression parse(String text, Predicate<String> isKey) throws SearchBoxException {
    Lexer lexer = new Lexer(text);
    Parser parser = new Parser(lexer, isKey, lexer.term());
    if (parser.next.kind() == Kind.END) {
      return new Expression.Everything(new TextRange(0, text.length()));
    }
    Expression query = parser.anyOf();
    if (parser.next.kind() != Kind.END) {
      throw parser.unexpected("a term or the end");
    }
    return query;
  }

  private Expression anyOf() throws SearchBoxException {
    List<Expression> parts = new ArrayList<>();
    parts.add(allOf());
    while (next.kind() == Kind.OR) {
      advance();
      parts.add(allOf());
    }
    return parts.size() == 1 ? parts.getFirst() : new Expression.AnyOf(parts, spanOf(parts));
  }

  private Expression allOf() throws SearchBoxException {
    List<Expression> parts = new ArrayList<>();
    parts.add(term());
    while (next.kind() != Kind.OR && next.kind() != Kind.CLOSE && next.kind() != Kind.END) {
      if (next.kind() == Kind.AND) {
        advance();
      }
      parts.add(term());
    }
    return parts.size() == 1 ? parts.getFirst() : new Expression.AllOf(parts, spanOf(parts));
  }

  private Expression term() throws SearchBoxException {
    if (++depth > DEPTH_MAX) {
      throw new SearchBoxException(next.span(), "too much nesting", DEPTH_MAX + " levels at most");
    }
    SearchToken token = next;
    Expression term =
        switch (token.kind()) {
          case MINUS, NOT -> negation();
          case OPEN -> group();
          case WORD, STRING, REGEX -> text();
          case NAME, QUOTED_NAME -> condition();
          case END, CLOSE, AND, OR, COMPARISON -> throw unexpected(A_TERM);
        };
    depth--;
    return term;
  }

  private Expression negation() throws SearchBoxException {
    TextRange start = next.span();
    advance();
    Expression part = term();
    return new Expression.Negation(part, start.to(part.span()));
  }

  private Expression group() throws SearchBoxException {
    advance();
    Expression inner = anyOf();
    if (next.kind() != Kind.CLOSE) {
      throw unexpected(")");
    }
    advance();
    return inner;
  }

  private Expression text() throws SearchBoxException {
    Criterion criterion = operand(next);
    advance();
    return new Expression.Text(criterion, criterion.span());
  }

  private Expression condition() throws SearchBoxException {
    SearchToken token = next;
    Expression.Name name =
        new Expression.Name(token.text(), token.kind() == Kind.QUOTED_NAME, token.span());
    if (!name.isQuoted() && !FieldNames.isOwn(name.text()) && !isKey.test(name.text())) {
      Optional<SearchToken> text = lexer.textFrom(token);
      if (text.isPresent()) {
        Criterion criterion = operand(text.get());
        advance();
        return new Expression.TextWithColon(name, criterion, criterion.span());
      }
    }
    Criterion criterion = test(lexer.test());
    advance();
    return new Expression.Condition(name, criterion, token.span().to(criterion.span()));
  }

  private Criterion test(SearchToken token) throws SearchBoxException {
    return switch (token.kind()) {
      case WORD, STRING, REGEX -> operand(token);
      case COMPARISON -> comparison(token);
      case OPEN -> oneOf(token);
      default -> throw unexpected(token, A_VALUE);
    };
  }

  private Criterion comparison(SearchToken operator) throws SearchBoxException {
    SearchToken token = lexer.test();
    Criterion operand =
        switch (token.kind()) {
          case WORD -> new Criterion.Word(token.text(), token.span());
          case STRING -> new Criterion.Quoted(token.text(), token.span());
          default -> throw unexpected(token, A_VALUE);
        };
    return new Criterion.Compare(comparisonOf(operator), operand, operator.span().to(token.span()));
  }

  private static Comparison comparisonOf(SearchToken operator) {
    return switch (operator.text()) {
      case "=" -> Comparison.EQUAL;
      case "!=" -> Comparison.NOT_EQUAL;
      case "<" -> Comparison.LESS;
      case "<=" -> Comparison.LESS_OR_EQUAL;
      case ">" -> Comparison.GREATER;
      case ">=" -> Comparison.GREATER_OR_EQUAL;
      default -> throw new IllegalStateException("unknown comparison operator: " + operator.text());
    };
  }

  private Criterion oneOf(SearchToken open) throws SearchBoxException {
    List<Criterion> criteria = new ArrayList<>();
    SearchToken token;
    do {
      token = lexer.alternative();
      if (token.kind() == Kind.OPEN) {
        throw unexpected(token, "a value");
      }
      criteria.add(test(token));
      token = lexer.alternative();
    } while (token.kind() == Kind.OR);
    if (token.kind() != Kind.CLOSE) {
      throw unexpected(token, "OR or )");
    }
    return new Criterion.OneOf(criteria, open.span().to(token.span()));
  }

  private static Criterion operand(SearchToken token) {
    return switch (token.kind()) {
      case STRING -> new Criterion.Quoted(token.text(), token.span());
      case REGEX -> new Criterion.Regex(token.text(), token.span());
      case WORD -> wordOrGlob(token);
      default -> throw new IllegalStateException("unexpected operand token: " + token);
    };
  }

  private static Criterion wordOrGlob(SearchToken token) {
    if (token.text().equals("*")) {
      return new Criterion.Present(token.span());
    }
    return token.text().indexOf('*') >= 0
        ? new Criterion.Glob(token.text(), token.span())
        : new Criterion.Word(token.text(), token.span());
  }

  private void advance() throws SearchBoxException {
    next = lexer.term();
  }

  private SearchBoxException unexpected(String expected) {
    return unexpected(next, expected);
  }

  private static SearchBoxException unexpected(SearchToken token, String expected) {
    String found = token.kind() == Kind.END ? "nothing" : token.text();
    return new SearchBoxException(token.span(), found, expected);
  }

  private static TextRange spanOf(List<Expression> parts) {
    return parts.getFirst().span().to(parts.getLast().span());
  }
}
