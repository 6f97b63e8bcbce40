package io.heliograph.logql.syntax;

import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.function.Function;

/** Parses LogQL. Confined to one thread. */
public final class Parser {

  private final Tokens tokens;
  private final LogQueryParser queries;

  private Parser(String text) {
    this.tokens = Lexer.tokens(text);
    this.queries = new LogQueryParser(tokens);
  }

  /**
   * Parses a log query or a metric query.
   *
   * @throws SyntaxException if the query is invalid
   */
  public static Expr parse(String text) {
    return read(text, Parser::query);
  }

  /**
   * Parses a log query.
   *
   * @throws SyntaxException if the string is not a valid log query
   */
  public static LogQuery parseLogQuery(String text) {
    if (parse(text) instanceof LogQuery query) {
      return query;
    }
    String problem = "unexpected metric query (expected: a log query)";
    throw withMessage(new SyntaxException(text, SourceRange.NONE, problem));
  }

  private Expr query() {
    return queries.isNext() ? queries.lines() : new MetricParser(tokens, queries).query();
  }

  private static <T> T read(String text, Function<Parser, T> part) {
    try {
      Parser parser = new Parser(text);
      if (parser.tokens.peek().kind() == Kind.END) {
        throw parser.tokens.unexpected("query", "a selector in braces or an expression");
      }
      T read = part.apply(parser);
      if (parser.tokens.peek().kind() != Kind.END) {
        throw parser.tokens.unexpected("query", "end of input");
      }
      return read;
    } catch (SyntaxException e) {
      throw withMessage(e);
    }
  }

  /** Formats the error message like Loki's. */
  private static SyntaxException withMessage(SyntaxException e) {
    return e.withMessage(
        "parse error at line " + e.line() + ", col " + e.column() + ": " + e.problem());
  }
}
