package io.heliograph.logindex.searchbox;

import io.heliograph.logindex.searchbox.SearchToken.Kind;
import java.util.Optional;

/**
 * Splits the query into tokens. A character's meaning depends on whether a term or a field's test
 * comes next, so the parser calls a different method for each. Confined to one thread.
 */
final class Lexer {

  private final String text;
  private int at;

  Lexer(String text) {
    this.text = text;
  }

  /** Reads the next token where a term, a keyword or a parenthesis is expected. */
  SearchToken term() throws SearchBoxException {
    skipSpace();
    if (at == text.length()) {
      return token(Kind.END, "", at);
    }
    return switch (text.charAt(at)) {
      case '(' -> single(Kind.OPEN);
      case ')' -> single(Kind.CLOSE);
      case '-' -> minus();
      case '"' -> stringOrName();
      case '/' -> regex();
      case '{', '[' -> isJsonAhead() ? json() : word();
      default -> wordOrName();
    };
  }

  /** Reads the token directly after a colon or a comparison operator. */
  SearchToken test() throws SearchBoxException {
    if (at == text.length() || isSpace(text.charAt(at))) {
      return token(Kind.END, "", at);
    }
    return switch (text.charAt(at)) {
      case '(' -> single(Kind.OPEN);
      case ')' -> single(Kind.CLOSE);
      case '"' -> string();
      case '/' -> regex();
      case '<', '>', '=', '!' -> comparisonOrWord();
      default -> word();
    };
  }

  /** Reads a token among alternatives: like a test, but skips leading space and recognizes OR. */
  SearchToken alternative() throws SearchBoxException {
    skipSpace();
    SearchToken token = test();
    return token.kind() == Kind.WORD && token.text().equals("OR")
        ? new SearchToken(Kind.OR, token.text(), token.span())
        : token;
  }

  private SearchToken minus() throws SearchBoxException {
    int next = at + 1;
    if (next == text.length() || isSpace(text.charAt(next)) || text.charAt(next) == ')') {
      throw new SearchBoxException(new TextRange(at, next), "-", "a term directly after it");
    }
    return single(Kind.MINUS);
  }

  /**
   * Rereads a name and its colon as the start of plain text, as in {@code localhost:8080}. Returns
   * empty before a comparison, regex, alternatives or wildcard, which require a field.
   */
  Optional<SearchToken> textFrom(SearchToken name) throws SearchBoxException {
    if (at < text.length() && text.charAt(at) == '"') {
      SearchToken string = string();
      return Optional.of(
          token(Kind.STRING, name.text() + ":" + string.text(), name.span().start()));
    }
    if (isTestAhead()) {
      return Optional.empty();
    }
    int afterColon = at;
    at = name.span().start();
    SearchToken word = word();
    if (word.text().indexOf('*') >= 0) {
      at = afterColon;
      return Optional.empty();
    }
    return Optional.of(word);
  }

  private boolean isTestAhead() {
    if (at == text.length()) {
      return false;
    }
    return switch (text.charAt(at)) {
      case '(', '<', '>', '=' -> true;
      case '!' -> text.startsWith("!=", at);
      case '/' -> isRegexAhead();
      default -> false;
    };
  }

  /** Whether the token ends at the closing slash, which distinguishes a regex from a path. */
  private boolean isRegexAhead() {
    int close = at + 1;
    while (close < text.length() && text.charAt(close) != '/') {
      close += text.charAt(close) == '\\' ? 2 : 1;
    }
    boolean isEmpty = close == at + 1;
    return !isEmpty
        && close < text.length()
        && (close + 1 == text.length() || endsWord(text.charAt(close + 1)));
  }

  /** Whether a JSON object or an array of objects starts here. */
  private boolean isJsonAhead() {
    int next = at;
    while (next < text.length() && (text.charAt(next) == '[' || isSpace(text.charAt(next)))) {
      next++;
    }
    if (next == text.length() || text.charAt(next) != '{') {
      return false;
    }
    do {
      next++;
    } while (next < text.length() && isSpace(text.charAt(next)));
    return next < text.length() && text.charAt(next) == '"';
  }

  /**
   * Reads a JSON object or array as one string token, up to the end of the query if it is
   * truncated.
   */
  private SearchToken json() {
    int start = at;
    int nesting = 0;
    boolean isInString = false;
    do {
      char c = text.charAt(at++);
      if (c == '\\' && isInString) {
        at = Math.min(at + 1, text.length());
      } else if (c == '"') {
        isInString = !isInString;
      } else if (!isInString) {
        nesting += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
      }
    } while (at < text.length() && nesting > 0);
    return token(Kind.STRING, text.substring(start, at), start);
  }

  private SearchToken stringOrName() throws SearchBoxException {
    SearchToken string = string();
    if (at < text.length() && text.charAt(at) == ':') {
      at++;
      return token(Kind.QUOTED_NAME, string.text(), string.span().start());
    }
    return string;
  }

  private SearchToken string() throws SearchBoxException {
    int start = at++;
    StringBuilder content = new StringBuilder();
    while (at < text.length()) {
      char c = text.charAt(at++);
      switch (c) {
        case '"' -> {
          return token(Kind.STRING, content.toString(), start);
        }
        case '\\' -> content.append(escaped());
        default -> content.append(c);
      }
    }
    throw new SearchBoxException(new TextRange(start, at), "unterminated string", "\"");
  }

  private char escaped() throws SearchBoxException {
    char c = at < text.length() ? text.charAt(at++) : ' ';
    return switch (c) {
      case '"', '\\' -> c;
      case 'n' -> '\n';
      case 't' -> '\t';
      default ->
          throw new SearchBoxException(
              new TextRange(at - 2, at), "unknown escape", "\\\" or \\\\ or \\n or \\t");
    };
  }

  private SearchToken regex() throws SearchBoxException {
    int start = at++;
    StringBuilder pattern = new StringBuilder();
    while (at < text.length() && text.charAt(at) != '/') {
      char c = text.charAt(at++);
      if (c == '\\' && at < text.length()) {
        char next = text.charAt(at++);
        if (next != '/') {
          pattern.append(c);
        }
        c = next;
      }
      pattern.append(c);
    }
    if (at == text.length()) {
      throw new SearchBoxException(
          new TextRange(start, at),
          "unterminated regular expression",
          "/ (a path needs quotation marks)");
    }
    at++;
    return endRegex(start, pattern.toString());
  }

  private SearchToken endRegex(int start, String pattern) throws SearchBoxException {
    if (pattern.isEmpty()) {
      throw new SearchBoxException(
          new TextRange(start, at),
          "empty regular expression",
          "an expression (a path needs quotation marks)");
    }
    if (at < text.length() && !isSpace(text.charAt(at)) && text.charAt(at) != ')') {
      throw new SearchBoxException(
          new TextRange(at, at + 1),
          "text after a regular expression",
          "a space (a path needs quotation marks)");
    }
    return token(Kind.REGEX, pattern, start);
  }

  private SearchToken comparisonOrWord() {
    int start = at;
    boolean withEqual = start + 1 < text.length() && text.charAt(start + 1) == '=';
    if (text.charAt(start) == '!' && !withEqual) {
      return word();
    }
    at += withEqual && text.charAt(start) != '=' ? 2 : 1;
    return token(Kind.COMPARISON, text.substring(start, at), start);
  }

  private SearchToken wordOrName() {
    int end = nameEnd(at);
    if (end > at && end < text.length() && text.charAt(end) == ':') {
      int start = at;
      at = end + 1;
      return token(Kind.NAME, text.substring(start, end), start);
    }
    SearchToken word = word();
    return switch (word.text()) {
      case "AND" -> new SearchToken(Kind.AND, word.text(), word.span());
      case "OR" -> new SearchToken(Kind.OR, word.text(), word.span());
      case "NOT" -> new SearchToken(Kind.NOT, word.text(), word.span());
      default -> word;
    };
  }

  private SearchToken word() {
    int start = at;
    while (at < text.length() && !endsWord(text.charAt(at))) {
      at++;
    }
    return token(Kind.WORD, text.substring(start, at), start);
  }

  private int nameEnd(int from) {
    char first = text.charAt(from);
    if (!Character.isLetter(first) && first != '_' && first != '@') {
      return from;
    }
    int end = from;
    while (end < text.length() && isNamePart(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isNamePart(char c) {
    return Character.isLetterOrDigit(c) || "_.-/@".indexOf(c) >= 0;
  }

  private static boolean endsWord(char c) {
    return isSpace(c) || c == '(' || c == ')' || c == '"';
  }

  private static boolean isSpace(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  private void skipSpace() {
    while (at < text.length() && isSpace(text.charAt(at))) {
      at++;
    }
  }

  private SearchToken single(Kind kind) {
    at++;
    return token(kind, text.substring(at - 1, at), at - 1);
  }

  private SearchToken token(Kind kind, String content, int start) {
    return new SearchToken(kind, content, new TextRange(start, at));
  }
}
