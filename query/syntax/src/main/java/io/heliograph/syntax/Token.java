package io.heliograph.syntax;

/**
 * A word, literal or symbol in a query.
 *
 * @param text the source text
 * @param content the text, unquoted if the language has quoted names
 */
public record Token(Kind kind, String text, String content, SourceRange location) {

  /** The kind of a token. No language has all of them. */
  public enum Kind {
    /** A name or a keyword, depending on the context. */
    WORD,
    /** An attribute's name with its scope, such as {@code span.http.method}. */
    ATTRIBUTE,
    NUMBER,
    /** A number with a unit of time. */
    DURATION,
    /** A number with a unit of size. */
    BYTES,
    STRING,
    /** An option with its hyphens, such as {@code --strict}. */
    FLAG,
    /** An operator, a bracket, a comma. */
    SIGN,
    END
  }

  public boolean is(String sign) {
    return kind == Kind.SIGN && text.equals(sign);
  }

  /** Whether the token is the given keyword, ignoring case. */
  public boolean isWord(String keyword) {
    return kind == Kind.WORD && text.equalsIgnoreCase(keyword);
  }

  /** Describes the token for error messages. */
  public String described() {
    return kind == Kind.END ? "end" : "'" + text + "'";
  }
}
