package io.heliograph.syntax;

import io.heliograph.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Goes over a query and notes the tokens that a lexer finds there. Confined to one thread. */
public final class Scanner {

  /** A number with or without a unit, as in {@code 1e-3} or {@code 1h30m}. Two letters are a mu. */
  private static final Pattern QUANTITY =
      Pattern.compile("(?:[0-9.]+[eE][+-](?=[0-9]))?[0-9a-zA-Z_.\u00b5\u03bc]+");

  private final String query;
  private final Matcher matcher;
  private final List<Token> tokens = new ArrayList<>();
  private int at;

  /**
   * @param lengthMax of the query, in UTF-16 code units
   * @throws SyntaxException if it is longer
   */
  public Scanner(String query, int lengthMax) {
    this.query = query;
    this.matcher = QUANTITY.matcher(query);
    if (query.length() > lengthMax) {
      String problem = "length of the query: " + query.length();
      throw error(problem + " (expected: <= " + lengthMax + ")");
    }
  }

  /** Goes over all that is one of these; false at the end. */
  public boolean skip(Pattern... separators) {
    int before;
    do {
      before = at;
      for (Pattern separator : separators) {
        at = end(separator);
      }
    } while (at > before);
    return at < query.length();
  }

  /** Where it ends what matches here; here if that is something else. */
  private int end(Pattern pattern) {
    matcher.usePattern(pattern).region(at, query.length()).useTransparentBounds(true);
    return matcher.lookingAt() ? matcher.end() : at;
  }

  /** Place of the next character, from 0. */
  public int at() {
    return at;
  }

  /** The next character. */
  public char letter() {
    return query.charAt(at);
  }

  public boolean startsWith(String text) {
    return query.startsWith(text, at);
  }

  /** Whether a digit comes next, or a point and a digit. */
  public boolean startsNumber() {
    int digit = letter() == '.' ? at + 1 : at;
    return digit < query.length() && query.charAt(digit) >= '0' && query.charAt(digit) <= '9';
  }

  /** The text of the number that comes next, with its unit if it has one. */
  public String quantity() {
    return query.substring(at, end(QUANTITY));
  }

  /** Takes what matches; false if something else comes next. */
  public boolean take(Kind kind, Pattern pattern) {
    int end = end(pattern);
    if (end == at) {
      return false;
    }
    String text = query.substring(at, end);
    take(kind, text, text);
    return true;
  }

  /** Takes the text that comes next. */
  public void take(Kind kind, String text, String content) {
    tokens.add(new Token(kind, text, content, new Place(at, at + text.length())));
    at += text.length();
  }

  /**
   * The text of the string that comes next, with its quotes.
   *
   * @param mayHaveLines whether a line may end between other quotes than backquotes
   */
  public String string(boolean mayHaveLines) {
    char quote = letter();
    int end = at + 1;
    while (end < query.length() && query.charAt(end) != quote) {
      end += quote != '`' && query.charAt(end) == '\\' ? 2 : 1;
    }
    boolean isLine =
        mayHaveLines || quote == '`' || query.indexOf('\n', at, Math.min(end, query.length())) < 0;
    if (end >= query.length() || !isLine) {
      throw error("string without an end (expected: " + quote + ")");
    }
    return query.substring(at, end + 1);
  }

  /**
   * The error for input that is no token.
   *
   * @param hint about valid input; may be empty
   */
  public SyntaxException unexpected(String hint) {
    return error("unexpected '" + Character.toString(query.codePointAt(at)) + "'" + hint);
  }

  /** A mistake that begins here. */
  public SyntaxException error(String problem) {
    return new SyntaxException(query, new Place(at, query.length()), problem);
  }

  /** The tokens so far, and behind them the end of the query. */
  public List<Token> tokens() {
    tokens.add(new Token(Kind.END, "", "", new Place(query.length(), query.length())));
    return tokens;
  }
}
