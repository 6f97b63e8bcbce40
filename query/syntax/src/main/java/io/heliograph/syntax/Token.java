package io.heliograph.syntax;

/**
 * A word, a literal or a sign of a query.
 *
 * @param text as it was written
 * @param content the text, or what it says without quotes if the language has names in them
 */
public record Token(Kind kind, String text, String content, Place place) {

  /** The kind of a token. No language has all of them. */
  public enum Kind {
    /** A name or a keyword; which of them depends on where it stands. */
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

  /** Whether it is a keyword, which may be in any case. */
  public boolean isWord(String keyword) {
    return kind == Kind.WORD && text.equalsIgnoreCase(keyword);
  }

  /** For messages. */
  public String described() {
    return kind == Kind.END ? "end" : "'" + text + "'";
  }
}
