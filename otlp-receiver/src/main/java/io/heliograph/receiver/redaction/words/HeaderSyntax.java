package io.heliograph.receiver.redaction.words;

import io.heliograph.receiver.redaction.words.Parameter.Style;

/**
 * Finds where the value of an {@code Authorization} header (RFC 9110) or of cookies (RFC 6265) ends
 * in a log line.
 *
 * <p>Most secrets end at the first space, but these values have several words. Masking only the
 * first word would leave the secret, and masking the rest of the line would destroy other fields.
 *
 * <p>Example: in {@code Authorization: Basic YTpi status=401}, the value is {@code Basic YTpi}. In
 * {@code Cookie: a=1; b=2 status=200}, it is {@code a=1; b=2}.
 *
 * <p>Positions are offsets in the text, and an end is exclusive. Confined to one thread.
 */
final class HeaderSyntax extends TextView {

  private final Parameter parameter;
  private final ValueSyntax syntax;

  HeaderSyntax(ValueSyntax syntax, Parameter parameter) {
    view(syntax.text, syntax.begin, syntax.limit);
    this.syntax = syntax;
    this.parameter = parameter;
  }

  /**
   * Returns the end of a value whose first word lies between {@code from} and {@code wordEnd}. That
   * word is either the whole token, or a scheme that a token or parameters follow.
   */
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
    // A pair can be a parameter, as in "Digest nonce=a, response=b", or the line's next field, as
    // in "authorization=abc status=401". A comma, a quote or a header's form shows a parameter.
    boolean isHeaderLine = parameter.style() == Style.COLON && !isLowerCase(at(from));
    if (!isHeaderLine && at(end) != ',' && !isQuote(at(end - 1))) {
      return wordEnd;
    }
    while (at(end) == ',' && syntax.startsPair(skip(end + 1, TextView::isSpace))) {
      end = syntax.endOfWord(skip(end + 1, TextView::isSpace), false);
    }
    return end;
  }

  /**
   * Whether a word looks like a scheme, such as Bearer, OAuth2 or AWS4-HMAC-SHA256. A word that
   * mixes lower case and digits, such as abc123, is a token.
   */
  private boolean isScheme(int from, int to) {
    int letters = skip(from, c -> isLetter(c) || c == '-' || c == '_');
    int capitals = skip(from, c -> isBase64Url(c) && !isLowerCase(c));
    boolean endsWithVersion = letters == to - 1 && isDigit(at(letters));
    return isLetter(at(from)) && (letters >= to || capitals >= to || endsWithVersion);
  }

  /** Whether a word is {@code name=value}. Padded Base64, such as {@code YQ==}, is not. */
  private boolean isPair(int from, int to) {
    int value = skip(skip(from, TextView::isNameCharacter), c -> c == '=');
    return syntax.startsPair(from) && value < to && at(value - 1) == '=';
  }

  /**
   * Returns the end of all cookies and their attributes, given the end of the first word.
   * Semicolons separate them. So do commas if several headers were folded into one, as in {@code
   * Set-Cookie: a=1, b=2}.
   */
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
