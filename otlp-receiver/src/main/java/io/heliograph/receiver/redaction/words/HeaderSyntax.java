package io.heliograph.receiver.redaction.words;

import io.heliograph.receiver.redaction.words.Parameter.Style;

/**
 * Finds the end of header values that have several words: {@code Authorization} (RFC 9110) and
 * cookies (RFC 6265). Other fields of the line are not included. Confined to one thread.
 */
final class HeaderSyntax extends TextView {

  private final Parameter parameter;
  private final ValueSyntax syntax;

  HeaderSyntax(ValueSyntax syntax, Parameter parameter) {
    view(syntax.text, syntax.begin, syntax.limit);
    this.syntax = syntax;
    this.parameter = parameter;
  }

  /** The end of a scheme and its token or parameters, or of a token without a scheme. */
  int endOfAuthorization(int from, int wordEnd) {
    int second = skip(wordEnd, TextView::isSpace);
    if (second == wordEnd || !isScheme(from, wordEnd)) {
      return wordEnd;
    }
    int quote = afterBackslashes(second);
    if (syntax.opensString(quote)) {
      return syntax.afterString(quote, syntax.closingQuote(quote));
    }
    int end = syntax.endOfWord(second, false);
    if (end == second || !isPair(second, end)) {
      return end == second ? wordEnd : end;
    }
    boolean isHeaderLine = parameter.style() == Style.COLON && !isLowerCase(at(from));
    if (!isHeaderLine && at(end) != ',' && !isQuote(at(end - 1))) {
      return wordEnd;
    }
    while (at(end) == ',' && syntax.startsPair(skip(end + 1, TextView::isSpace))) {
      end = syntax.endOfWord(skip(end + 1, TextView::isSpace), false);
    }
    return end;
  }

  /** Such as Bearer, ApiKey or AWS4-HMAC-SHA256. A token mixes lower case and digits. */
  private boolean isScheme(int from, int to) {
    int letters = skip(from, c -> isLetter(c) || c == '-' || c == '_');
    int capitals = skip(from, c -> isBase64Url(c) && !isLowerCase(c));
    boolean endsWithVersion = letters == to - 1 && isDigit(at(letters));
    return isLetter(at(from)) && (letters >= to || capitals >= to || endsWithVersion);
  }

  /** The equals signs at the end of base64 do not make a pair. */
  private boolean isPair(int from, int to) {
    int value = skip(skip(from, TextView::isNameCharacter), c -> c == '=');
    return syntax.startsPair(from) && value < to && at(value - 1) == '=';
  }

  /** The end of all cookies and their attributes. */
  int endOfCookies(int wordEnd) {
    int end = wordEnd;
    while (true) {
      end = syntax.endOfPhrase(end);
      int next = skip(end + 1, TextView::isSpace);
      boolean isFolded =
          at(end) == ',' && parameter.style() == Style.COLON && syntax.startsPair(next);
      int nextEnd = at(end) == ';' || isFolded ? syntax.endOfWord(next, false) : next;
      if (nextEnd <= next) {
        return end;
      }
      end = nextEnd;
    }
  }
}
