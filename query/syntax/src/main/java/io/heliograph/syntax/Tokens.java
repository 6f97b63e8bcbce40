package io.heliograph.syntax;

import io.heliograph.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A query's tokens and the parser's current position. Confined to one thread. */
public final class Tokens {

  /** The maximum nesting depth of expressions. */
  private static final int DEPTH_MAX = 100;

  private final String query;
  private final List<Token> tokens;
  private final int operatorsMax;
  private final RegexBudget regexes;
  private int next;
  private int depth;
  private int operators;

  /**
   * @param tokens must end with the end token
   * @param operatorsMax the maximum number of operators; each one in a chain adds a level to the
   *     tree, and traversing the tree needs stack for each level
   */
  public Tokens(String query, List<Token> tokens, int operatorsMax) {
    this(query, tokens, operatorsMax, new RegexBudget());
  }

  /**
   * @param regexes shared with the other parts of a request
   */
  public Tokens(String query, List<Token> tokens, int operatorsMax, RegexBudget regexes) {
    this.regexes = regexes;
    this.query = query;
    this.tokens = tokens;
    this.operatorsMax = operatorsMax;
  }

  /** Returns the next token without consuming it. */
  public Token peek() {
    return peek(0);
  }

  /** Returns the token {@code ahead} positions after the next one, without consuming it. */
  public Token peek(int ahead) {
    return tokens.get(Math.min(next + ahead, tokens.size() - 1));
  }

  /** Consumes the next token. */
  public Token next() {
    Token token = peek();
    next = Math.min(next + 1, tokens.size() - 1);
    return token;
  }

  /** The range from {@code first} to the last consumed token. */
  public SourceRange since(SourceRange first) {
    return first.to(tokens.get(Math.max(0, next - 1)).location());
  }

  /** Consumes the next token if it is this symbol. */
  public boolean take(String sign) {
    return takeIf(peek().is(sign));
  }

  /** Consumes the next token if it is this keyword. */
  public boolean takeWord(String keyword) {
    return takeIf(peek().isWord(keyword));
  }

  private boolean takeIf(boolean isWanted) {
    if (isWanted) {
      next();
    }
    return isWanted;
  }

  /** Consumes an optional plus or minus, and returns whether it was a minus. */
  public boolean takeMinus() {
    boolean isMinus = take("-");
    if (!isMinus) {
      take("+");
    }
    return isMinus;
  }

  /** Consumes this symbol, or throws. */
  public void expect(String sign, String where) {
    if (!take(sign)) {
      throw unexpected(where, "'" + sign + "'");
    }
  }

  /** Consumes the parentheses of a call without arguments. */
  public void expectNoArguments(String where) {
    expect("(", where);
    expect(")", where);
  }

  /** Parses a part in parentheses. */
  public <T> T inParentheses(String where, Supplier<T> part) {
    expect("(", where);
    T result = part.get();
    expect(")", where);
    return result;
  }

  /** Consumes a token of this kind, or throws. */
  public Token expect(Kind kind, String where, String expected) {
    if (peek().kind() != kind) {
      throw unexpected(where, expected);
    }
    return next();
  }

  /** Consumes a string literal and returns its content. */
  public String string(String where) {
    Token token = expect(Kind.STRING, where, "a string");
    return Literals.unquoted(token.text())
        .orElseThrow(() -> error(token.location(), "string with an unknown escape"));
  }

  /**
   * Consumes and validates a string literal.
   *
   * @param check throws {@link IllegalArgumentException} if the content is invalid
   */
  public String string(String where, Consumer<String> check) {
    Token token = peek();
    String content = string(where);
    try {
      check.accept(content);
    } catch (IllegalArgumentException e) {
      throw error(token.location(), String.valueOf(e.getMessage()));
    }
    return content;
  }

  /** Consumes a regular expression, validates it and counts it against the query's limit. */
  public String regex(String where, Consumer<String> check) {
    return string(where, check.andThen(regexes::add));
  }

  /** Counts a regular expression against the limit for the whole query. */
  public void countRegex(String expression, SourceRange location) {
    try {
      regexes.add(expression);
    } catch (IllegalArgumentException e) {
      throw error(location, String.valueOf(e.getMessage()));
    }
  }

  /** Parses one or more comma-separated items. */
  public <T> List<T> items(Supplier<T> item) {
    List<T> items = new ArrayList<>();
    do {
      items.add(item.get());
    } while (take(","));
    return items;
  }

  /** Parses one or more comma-separated items in parentheses. */
  public <T> List<T> list(String where, Supplier<T> item) {
    return inParentheses(where, () -> items(item));
  }

  /** Parses zero or more comma-separated items and a closing symbol. Allows a trailing comma. */
  public <T> List<T> itemsUntil(String end, String where, Supplier<T> item) {
    List<T> items = new ArrayList<>();
    while (!peek().is(end)) {
      items.add(item.get());
      if (!take(",")) {
        break;
      }
    }
    expect(end, where);
    return items;
  }

  /** Enters a nested expression, and checks the depth limit. */
  public void begin() {
    if (++depth > DEPTH_MAX) {
      throw error(
          peek().location(), "expression is nested more than " + DEPTH_MAX + " levels deep");
    }
  }

  /** Leaves the given number of nested expressions. */
  public void end(int expressions) {
    depth -= expressions;
  }

  /** Parses a part one nesting level deeper. */
  public <T> T nested(Supplier<T> part) {
    begin();
    T result = part.get();
    end(1);
    return result;
  }

  /** Consumes an operator and counts it against the limit. */
  public Token operator() {
    if (++operators > operatorsMax) {
      throw error(peek().location(), "more than " + operatorsMax + " operators");
    }
    return next();
  }

  /** Creates the error for an unexpected next token. */
  public SyntaxException unexpected(String where, String expected) {
    Token token = peek();
    String problem = "unexpected " + token.described() + " in " + where;
    return error(token.location(), problem + " (expected: " + expected + ")");
  }

  public SyntaxException error(SourceRange location, String problem) {
    return new SyntaxException(query, location, problem);
  }
}
