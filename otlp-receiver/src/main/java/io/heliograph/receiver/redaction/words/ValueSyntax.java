package io.heliograph.receiver.redaction.words;

import io.heliograph.base.text.Escapes;
import io.heliograph.receiver.redaction.words.Parameter.Style;
import java.util.Arrays;

/**
 * Finds where a single value of a {@link Parameter} ends. A character such as {@code &} or {@code
 * ,} may be part of a password, so it ends a value only if the surrounding syntax makes it a
 * separator. Every look-ahead is bounded or consumed, which keeps the search linear.
 *
 * <p>Confined to one thread.
 */
final class ValueSyntax extends TextView {

  private static final int LOOK_AHEAD_BYTES = 64;

  private final Parameter parameter;

  ValueSyntax(TextView source, Parameter parameter) {
    view(source.text, source.begin, source.limit);
    this.parameter = parameter;
  }

  /** Whether the quote at an index closes a string that contains the parameter. */
  boolean closesEnclosingString(int quote) {
    return !isAlphanumeric(at(quote + 1))
        && (at(quote) == '"'
            ? QuoteContext.level(backslashesBefore(quote)) <= parameter.depth()
            : at(quote) == '\'' && parameter.isInSingleQuotes() && levelOf(quote) == 1);
  }

  /** Whether a value starts with the quote at an index. It does not in {@code "password=",}. */
  boolean opensString(int quote) {
    int next = at(quote + 1);
    return isQuote(at(quote))
        && !(closesEnclosingString(quote) && (isBlank(next) || isOneOf(next, ",:;)]}\\\"")));
  }

  /** The index of the quote that ends a string; the limit if the text is truncated. */
  int closingQuote(int opening) {
    int level = levelOf(opening);
    for (int index = opening + 1; index < limit; index++) {
      if (text[index] != text[opening]) {
        if (text[index] == '"' && closesEnclosingString(index)) {
          return index;
        }
      } else if (levelOf(index) <= level) {
        // SQL doubles a quote within a string.
        if (!has(index, "''")) {
          return index;
        }
        index++;
      }
    }
    return limit;
  }

  /** Where the content before a closing quote ends: before the backslashes that escape it. */
  int beforeQuote(int quote) {
    if (quote == limit) {
      return limit;
    }
    int escapes = QuoteContext.backslashes(levelOf(quote));
    return quote - (text[quote] == '"' ? escapes : escapes << shiftOfSingleQuote(quote));
  }

  /** The index after a string, but before a quote that closes an enclosing string. */
  int afterString(int opening, int closing) {
    boolean isOwn = at(closing) == at(opening) && levelOf(closing) == levelOf(opening);
    return isOwn ? closing + 1 : beforeQuote(closing);
  }

  private int levelOf(int quote) {
    int backslashes = backslashesBefore(quote);
    return QuoteContext.level(
        text[quote] == '"' ? backslashes : backslashes >> shiftOfSingleQuote(quote));
  }

  /** JSON doubles the backslashes before a single quote, but adds none. */
  private int shiftOfSingleQuote(int quote) {
    return Math.min(parameter.depth(), Integer.numberOfTrailingZeros(backslashesBefore(quote)));
  }

  /** Whether an index is at the letter of an escaped line break or tab. */
  boolean isEscapedBlank(int letter) {
    boolean isEnclosed = parameter.depth() > 0 || parameter.isInSingleQuotes();
    return isEnclosed
        && isOneOf(at(letter), "nrt")
        && backslashesBefore(letter) % (1 << Math.max(1, parameter.depth())) != 0;
  }

  /** The next closing bracket, or else the end of the line or of the surrounding string. */
  int closingBracketOrLineEnd(int from) {
    int index = from;
    while (at(index) >= ' '
        && !isClosingBracket(at(index))
        && !isEscapedBlank(index)
        && !closesEnclosingString(index)) {
      index++;
    }
    return index;
  }

  /**
   * The end of a value without quotes.
   *
   * @param isItem whether it is in a list, where it may contain spaces
   */
  int endOfWord(int from, boolean isItem) {
    int nesting = 0;
    int index = from;
    while (index < limit) {
      int next = afterBackslashes(index);
      int c = at(next);
      if (!isItem && (index == parameter.fixFieldEnd() || startsDelimitedPair(index))) {
        return index;
      } else if (isQuote(c)) {
        if (closesEnclosingString(next) || (nesting == 0 && endsJsonString(next))) {
          return Math.max(index, beforeQuote(next));
        }
        boolean isQuotedPart = at(index - 1) == '=' && (isItem || hasParameters());
        index = isQuotedPart ? afterString(next, closingQuote(next)) : next + 1;
      } else if (next > index) {
        if (isEscapedBlank(next) || (has(next, "u0026") && endsAtAmpersand(next + 5))) {
          return next - Integer.lowestOneBit(next - index);
        }
        index = next;
      } else if (isClosingBracket(c) && nesting == 0) {
        if (isItem || (parameter.isInBrackets() && !isAlphanumeric(at(index + 1)))) {
          return index;
        }
        index++;
      } else if (isItem ? c < ' ' || (c == ',' && nesting == 0) : isSeparator(index, nesting)) {
        return index;
      } else {
        nesting += isOpeningBracket(c) ? 1 : isClosingBracket(c) ? -1 : 0;
        index++;
      }
    }
    return limit;
  }

  /**
   * Whether the delimiter before the name is repeated here, and followed by a pair, as in {@code
   * a=1|password=x|b=2}. Any other pipe or escape may be part of the credential.
   */
  private boolean startsDelimitedPair(int index) {
    int before = parameter.nameStart() - 1;
    if (before < begin || text[index] != text[before] || hasParameters()) {
      return false;
    }
    int length = Escapes.delimiterEnd(text, before, limit) - before;
    int key = Escapes.delimiterEnd(text, index, limit);
    if (length == 0
        || key - index < length
        || !Arrays.equals(text, key - length, key, text, before, before + length)) {
      return false;
    }
    int sign = skip(key, TextView::isNameCharacter);
    int value = Escapes.equalsEnd(text, sign, limit);
    // The padding of Base64, as in 7|YQ==, is no pair.
    return sign > key && value > sign && isBase64Url(at(value));
  }

  /** The start of the string may be missing, if a long line was split. */
  private boolean endsJsonString(int quote) {
    return parameter.depth() == 0
        && text[quote] == '"'
        && (at(quote + 1) == '}' || has(quote + 1, ",\""));
  }

  private boolean hasParameters() {
    return parameter.name() == CredentialName.AUTHORIZATION
        || parameter.name() == CredentialName.COOKIE;
  }

  private boolean isSeparator(int index, int nesting) {
    int next = index + 1;
    return switch (text[index]) {
      case '&' -> endsAtAmpersand(next);
      case '#' -> parameter.isInQuery();
      case '%' -> parameter.style() == Style.ENCODED_QUERY && has(next, "26");
      case '<' -> at(next) == '/' && isLetter(at(next + 1));
      case ';' ->
          parameter.name() == CredentialName.COOKIE || isEnd(next) || startsPair(next, " ", "=");
      case ',' ->
          nesting == 0
              && (parameter.style() == Style.QUOTED || isEnd(next) || startsPair(next, "", "=:"));
      default -> isBlank(at(index));
    };
  }

  private boolean endsAtAmpersand(int next) {
    boolean isCookieHeader =
        parameter.name() == CredentialName.COOKIE && parameter.style() == Style.COLON;
    return parameter.isInQuery() || (!isCookieHeader && startsPair(next, "[]%", "="));
  }

  /** Whether white space, a quote or the end of the text is at an index. */
  boolean isEnd(int index) {
    int next = afterBackslashes(index);
    return isBlank(at(index)) || isQuote(at(next)) || isEscapedBlank(next);
  }

  /** Whether {@code name=} is at an index. */
  boolean startsPair(int index) {
    return startsPair(index, "", "=");
  }

  /**
   * @param others additional characters that the name may contain
   * @param signs the separators that may follow the name
   */
  boolean startsPair(int index, String others, String signs) {
    int end = index;
    while (end - index < LOOK_AHEAD_BYTES
        && (isNameCharacter(at(end)) || isOneOf(at(end), others))) {
      end++;
    }
    return (isLetter(at(index)) || at(index) == '_')
        && (isOneOf(at(end), signs) || (at(end) == '\\' && has(afterBackslashes(end), "u003d")));
  }

  /**
   * Extends a value over spaces if a semicolon and another pair follow soon, or the {@code GMT} of
   * a cookie's expiry date.
   */
  int endOfPhrase(int wordEnd) {
    for (int index = wordEnd; index - wordEnd < LOOK_AHEAD_BYTES; index++) {
      int c = at(index);
      if (c == ';') {
        int next = skip(index + 1, TextView::isSpace);
        return isEnd(next) || startsPair(next, " ", "=") ? index : wordEnd;
      }
      if (has(index, " GMT")) {
        return index + " GMT".length();
      }
      if (c < ' ' || isOneOf(c, "=\"'\\)]}")) {
        break;
      }
    }
    return wordEnd;
  }
}
