package io.heliograph.syntax;

import io.heliograph.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A query's tokens and the place that its parser has come to. Confined to one thread. */
public final class Tokens {

  /** Expressions within each other beyond which a query is refused. */
  private static final int DEPTH_MAX = 100;

  private final String query;
  private final List<Token> tokens;
  private final int operatorsMax;
  private final RegexBudget regexes;
  private int next;
  private int depth;
  private int operators;

  /**
   * @param tokens the last of which is the end
   * @param operatorsMax beyond which the query is refused: in a chain of them each is a level of
   *     the tree, and a walk of the tree needs that much stack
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

  /** The next token, which stays. */
  public Token peek() {
    return peek(0);
  }

  /** The one that is so many behind that. */
  public Token peek(int ahead) {
    return tokens.get(Math.min(next + ahead, tokens.size() - 1));
  }

  /** Takes the next token. */
  public Token next() {
    Token token = peek();
    next = Math.min(next + 1, tokens.size() - 1);
    return token;
  }

  /** From a place to the token that was taken last. */
  public Place since(Place first) {
    return first.to(tokens.get(Math.max(0, next - 1)).place());
  }

  /** Takes the next token if it is this sign. */
  public boolean take(String sign) {
    return takeIf(peek().is(sign));
  }

  /** Takes the next token if it is this keyword. */
  public boolean takeWord(String keyword) {
    return takeIf(peek().isWord(keyword));
  }

  private boolean takeIf(boolean isWanted) {
    if (isWanted) {
      next();
    }
    return isWanted;
  }

  /** Takes the plus or minus that a number may have; whether it is a minus. */
  public boolean takeMinus() {
    boolean isMinus = take("-");
    if (!isMinus) {
      take("+");
    }
    return isMinus;
  }

  /** Takes this sign. */
  public void expect(String sign, String where) {
    if (!take(sign)) {
      throw unexpected(where, "'" + sign + "'");
    }
  }

  /** Takes the parentheses of a call without arguments. */
  public void expectNoArguments(String where) {
    expect("(", where);
    expect(")", where);
  }

  /** Takes a part in parentheses. */
  public <T> T inParentheses(String where, Supplier<T> part) {
    expect("(", where);
    T taken = part.get();
    expect(")", where);
    return taken;
  }

  /** Takes a token of this kind. */
  public Token expect(Kind kind, String where, String expected) {
    if (peek().kind() != kind) {
      throw unexpected(where, expected);
    }
    return next();
  }

  /** Takes a string and gives its content. */
  public String string(String where) {
    Token token = expect(Kind.STRING, where, "a string");
    return Literals.unquoted(token.text())
        .orElseThrow(() -> error(token.place(), "string with an unknown escape"));
  }

  /**
   * Takes a string.
   *
   * @param check reads what the string says, and throws {@link IllegalArgumentException} if that is
   *     wrong
   */
  public String string(String where, Consumer<String> check) {
    Token token = peek();
    String content = string(where);
    try {
      check.accept(content);
    } catch (IllegalArgumentException e) {
      throw error(token.place(), String.valueOf(e.getMessage()));
    }
    return content;
  }

  /** Takes a string that is a regular expression, checks it and counts it. */
  public String regex(String where, Consumer<String> check) {
    return string(where, check.andThen(regexes::add));
  }

  /** Counts a regular expression against the limit for the whole query. */
  public void countRegex(String expression, Place place) {
    try {
      regexes.add(expression);
    } catch (IllegalArgumentException e) {
      throw error(place, String.valueOf(e.getMessage()));
    }
  }

  /** Takes one or more items with commas between. */
  public <T> List<T> items(Supplier<T> item) {
    List<T> items = new ArrayList<>();
    do {
      items.add(item.get());
    } while (take(","));
    return items;
  }

  /** Takes one or more items with commas between, and the parentheses around them. */
  public <T> List<T> list(String where, Supplier<T> item) {
    return inParentheses(where, () -> items(item));
  }

  /** Takes items up to a sign, and that. There may be none, and a comma behind the last one. */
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

  /** An expression within the last one begins. */
  public void begin() {
    if (++depth > DEPTH_MAX) {
      throw error(peek().place(), "more than " + DEPTH_MAX + " expressions in another");
    }
  }

  /** As many expressions end as began last. */
  public void end(int expressions) {
    depth -= expressions;
  }

  /** Takes a part that may have others like it within. */
  public <T> T nested(Supplier<T> part) {
    begin();
    T taken = part.get();
    end(1);
    return taken;
  }

  /** Takes an operator. */
  public Token operator() {
    if (++operators > operatorsMax) {
      throw error(peek().place(), "more than " + operatorsMax + " operators");
    }
    return next();
  }

  /** The next token makes no sense. */
  public SyntaxException unexpected(String where, String expected) {
    Token token = peek();
    String problem = "unexpected " + token.described() + " in " + where;
    return error(token.place(), problem + " (expected: " + expected + ")");
  }

  public SyntaxException error(Place place, String problem) {
    return new SyntaxException(query, place, problem);
  }
}
