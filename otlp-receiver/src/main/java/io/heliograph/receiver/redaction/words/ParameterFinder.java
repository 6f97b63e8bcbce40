package io.heliograph.receiver.redaction.words;

import io.heliograph.base.text.FixFields;
import io.heliograph.receiver.redaction.words.Parameter.Style;

/**
 * Finds the values of credentials that follow their name: in JSON at any depth of escaping, logfmt,
 * headers, query strings, connection strings, XML, and the maps that programs print. This class
 * finds the names; {@link ParameterValues} finds the values.
 */
public final class ParameterFinder extends WordFinder {

  private static final int NAME_BYTES_MAX = 64;

  /** Gson writes an equals sign like this. */
  private static final String ESCAPED_EQUALS = "u003d";

  private final QuoteContext context = new QuoteContext();
  private final ParameterValues values = new ParameterValues();
  private final FixFields fix = FixFields.ofFragments();
  private boolean isInValue;

  @Override
  public boolean isTrigger(int character) {
    return character == '='
        || character == ':'
        || character == '>'
        || character == '%'
        || character == '\\';
  }

  @Override
  public boolean needsUncolouredText() {
    return true;
  }

  @Override
  public void reset(byte[] array, int from, int to) {
    super.reset(array, from, to);
    context.reset(array, from, to);
    values.reset(array, from, to);
    fix.reset(array, from, to);
    isInValue = false;
  }

  @Override
  public boolean next() {
    while (isInValue || position < limit) {
      if (!isInValue) {
        int sign = position++;
        isInValue = isTrigger(text[sign]) && startValue(sign);
      } else if (values.next()) {
        return found(values.start(), values.end());
      } else {
        isInValue = false;
        position = Math.max(position, values.position);
      }
    }
    return false;
  }

  /** Starts {@link #values} if the separator at an index follows a credential's name. */
  private boolean startValue(int sign) {
    int signEnd = endOfSign(sign);
    if (signEnd == sign) {
      return false;
    }
    int nameEnd = skipBack(sign, TextView::isSpace);
    boolean isTight = nameEnd == sign;
    int quote = isQuote(at(nameEnd - 1)) ? nameEnd - 1 : -1;
    nameEnd = beforeBrackets(quote < 0 ? nameEnd : quote - backslashesBefore(quote));
    CredentialName name = CredentialName.endingAt(text, begin, nameEnd);
    if (name == null) {
      return false;
    }
    int nameStart = startOfName(nameEnd);
    Style style = quote >= 0 && text[sign] != '>' ? Style.QUOTED : style(nameStart, sign);
    boolean isCredential =
        switch (style) {
          case QUOTED -> true;
          case ELEMENT -> name != CredentialName.PARAMETER && isOpeningTag(nameStart);
          case COLON -> isCredentialInProse(name, nameStart, signEnd);
          default ->
              isTight
                  || (name == CredentialName.GENERIC
                      ? looksLikeValue(signEnd)
                      : name != CredentialName.PARAMETER);
        };
    if (isCredential) {
      context.advanceTo(sign);
      boolean hasDoubleQuotes = at(quote) == '"';
      values.startAt(
          signEnd,
          isTight,
          new Parameter(
              name,
              style,
              hasDoubleQuotes ? QuoteContext.level(backslashesBefore(quote)) - 1 : context.depth(),
              context.isInSingleQuotes(),
              style == Style.QUOTED || context.isInBrackets(),
              endsWith(nameStart + 1, "x") && at(nameStart + 1) == '-',
              nameStart,
              fixFieldEnd(sign)));
    }
    return isCredential;
  }

  private int fixFieldEnd(int sign) {
    while (fix.valueEnd() <= sign) {
      if (!fix.next()) {
        return -1;
      }
    }
    return fix.valueStart() <= sign ? fix.valueEnd() : -1;
  }

  /** The end of the separator between a name and its value; the index itself if there is none. */
  private int endOfSign(int sign) {
    int next = at(sign + 1);
    return switch (text[sign]) {
      case '=' -> next == '=' ? sign : next == '>' ? sign + 2 : sign + 1;
      case ':' -> next == ':' ? sign : sign + 1;
      case '%' -> next == '3' && (at(sign + 2) | 0x20) == 'd' ? sign + 3 : sign;
      case '\\' -> {
        int escape = at(sign - 1) == '\\' ? sign : afterBackslashes(sign);
        yield has(escape, ESCAPED_EQUALS) ? escape + ESCAPED_EQUALS.length() : sign;
      }
      default -> sign + 1;
    };
  }

  /** Forms send {@code user[password]} and {@code token[]}. */
  private int beforeBrackets(int nameEnd) {
    int end = has(nameEnd - 2, "[]") ? nameEnd - 2 : nameEnd;
    end = has(end - 6, "%5B%5D") ? end - 6 : end;
    return at(end - 1) == ']' ? end - 1 : has(end - 3, "%5D") ? end - 3 : end;
  }

  private int startOfName(int nameEnd) {
    int start = nameEnd;
    while (nameEnd - start < NAME_BYTES_MAX && isNameCharacter(at(start - 1))) {
      start--;
    }
    return start;
  }

  private Style style(int nameStart, int sign) {
    int before = at(nameStart - 1);
    return switch (text[sign]) {
      case ':' -> Style.COLON;
      case '>' -> Style.ELEMENT;
      case '%' -> Style.ENCODED_QUERY;
      default -> {
        if (before == '?'
            || before == '&'
            || has(nameStart - 1, "\\u0026")
            || has(nameStart - 5, "&amp;")) {
          yield Style.QUERY;
        }
        yield before == ';' ? Style.CONNECTION_STRING : Style.ASSIGNMENT;
      }
    };
  }

  private boolean isOpeningTag(int nameStart) {
    return at(at(nameStart - 1) == ':' ? startOfName(nameStart - 1) - 1 : nameStart - 1) == '<';
  }

  /** {@code invalid token: expired} and {@code unexpected token: ','} have no credential. */
  private boolean isCredentialInProse(CredentialName name, int nameStart, int signEnd) {
    if (name != CredentialName.GENERIC) {
      return name != CredentialName.PARAMETER;
    }
    int before = at(nameStart - 1);
    if (before == ':' || before == '/' || endsWith(nameStart - 1, "unexpected")) {
      return false;
    }
    boolean isCompound = signEnd - nameStart > "secret:".length();
    return isCompound || isOpeningBracket(before) || looksLikeValue(signEnd);
  }

  private boolean looksLikeValue(int signEnd) {
    int from = skip(signEnd, TextView::isSpace);
    int first = at(afterBackslashes(from));
    return isQuote(first) || isOpeningBracket(first) || values.looksRandom(from);
  }
}
