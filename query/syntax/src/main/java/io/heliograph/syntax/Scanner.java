package io.heliograph.syntax;

import io.heliograph.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scans a query for a lexer and collects the tokens. Confined to one thread. */
public final class Scanner {

  /**
   * A number with an optional unit, such as {@code 1e-3} or {@code 1h30m}. The two escapes are the
   * Unicode mu characters.
   */
  private static final Pattern QUANTITY =
      Pattern.compile("(?:[0-9.]+[eE][+-](?=[0-9]))?[0-9a-zA-Z_.\u00b5\u03bc]+");

  private final String query;
  private final Matcher matcher;
  private final List<Token> tokens = new ArrayList<>();
  private int at;

  /**
   * @param lengthMax the maximum query length, in UTF-16 code units
   * @throws SyntaxException if the query is longer
   */
  public Scanner(String query, int lengthMax) {
    this.query = query;
    this.matcher = QUANTITY.matcher(query);
    if (query.length() > lengthMax) {
      String problem = "length of the query: " + query.length();
      throw error(problem + " (expected: <= " + lengthMax + ")");
    }
  }

  /** Skips any of the separators. Returns false at the end of the query. */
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

  /** The end of the pattern's match at the current position; that position if there is no match. */
  private int end(Pattern pattern) {
    matcher.usePattern(pattern).region(at, query.length()).useTransparentBounds(true);
    return matcher.lookingAt() ? matcher.end() : at;
  }

  /** The zero-based index of the next character. */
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

  /** Consumes a token that matches the pattern. Returns false if there is no match. */
  public boolean take(Kind kind, Pattern pattern) {
    int end = end(pattern);
    if (end == at) {
      return false;
    }
    String text = query.substring(at, end);
    take(kind, text, text);
    return true;
  }

  /** Consumes {@code text}, which must come next, as a token. */
  public void take(Kind kind, String text, String content) {
    tokens.add(new Token(kind, text, content, new SourceRange(at, at + text.length())));
    at += text.length();
  }

  /**
   * Returns the string literal that comes next, with its quotes.
   *
   * @param allowsLineBreaks whether it may contain line breaks even if it is not in backquotes
   */
  public String string(boolean allowsLineBreaks) {
    char quote = letter();
    int end = at + 1;
    while (end < query.length() && query.charAt(end) != quote) {
      end += quote != '`' && query.charAt(end) == '\\' ? 2 : 1;
    }
    boolean areLineBreaksValid =
        allowsLineBreaks
            || quote == '`'
            || query.indexOf('\n', at, Math.min(end, query.length())) < 0;
    if (end >= query.length() || !areLineBreaksValid) {
      throw error("unterminated string (expected: " + quote + ")");
    }
    return query.substring(at, end + 1);
  }

  /**
   * The error for input that is not a valid token.
   *
   * @param hint describes valid input; may be empty
   */
  public SyntaxException unexpected(String hint) {
    return error("unexpected '" + Character.toString(query.codePointAt(at)) + "'" + hint);
  }

  /** Creates an error at the current position. */
  public SyntaxException error(String problem) {
    return new SyntaxException(query, new SourceRange(at, query.length()), problem);
  }

  /** Appends the end token and returns all tokens. */
  public List<Token> tokens() {
    tokens.add(new Token(Kind.END, "", "", new SourceRange(query.length(), query.length())));
    return tokens;
  }
}
