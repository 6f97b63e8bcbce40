package io.heliograph.receiver.redaction.words;

import io.heliograph.receiver.redaction.words.Parameter.Style;
import java.util.List;

/**
 * Finds the values of one {@link Parameter}: a string, a word, or each item of a list or map at any
 * depth. Quotes, brackets and the keys of maps stay, so the line keeps its structure.
 */
final class ParameterValues extends WordFinder {

  /** Values of JSON and Python that cannot be a credential. */
  private static final List<String> CONSTANTS =
      List.of("null", "true", "false", "None", "True", "False");

  private static final String MASK = "[REDACTED]";
  private static final int RANDOM_BYTES_MIN = 6;
  private static final int WORD_BYTES_MAX = 15;

  private enum State {
    AT_VALUE,
    IN_LIST,
    AFTER_WORD,
    AFTER_STRING,
    DONE
  }

  private Parameter parameter =
      new Parameter(CredentialName.SPECIFIC, Style.COLON, 0, false, false, false, 0, -1);
  private ValueSyntax syntax = new ValueSyntax(this, parameter);
  private State state = State.DONE;
  private int nesting;

  /** The result of the last search for a closing bracket, which is reused to stay linear. */
  private int bracketOrLineEnd;

  @Override
  public boolean isTrigger(int character) {
    return true;
  }

  @Override
  public void reset(byte[] array, int from, int to) {
    super.reset(array, from, to);
    bracketOrLineEnd = -1;
  }

  /**
   * Starts after the separator that follows the parameter's name.
   *
   * @param isTight whether there is no space before that separator
   */
  void startAt(int signEnd, boolean isTight, Parameter found) {
    parameter = found;
    syntax = new ValueSyntax(this, found);
    position =
        found.style() == Style.QUOTED ? afterBlanks(signEnd) : skip(signEnd, TextView::isSpace);
    boolean isEmpty =
        isTight
            && position > signEnd
            && (found.isInQuery()
                || (found.style() == Style.ASSIGNMENT && isLogfmtField(position)));
    state = isEmpty ? State.DONE : State.AT_VALUE;
  }

  private boolean isLogfmtField(int index) {
    int value = skip(index, TextView::isNameCharacter) + 1;
    return syntax.startsPair(index) && at(value) != '=' && !isBlank(at(value));
  }

  /** Whether a word is more like a token than like prose: long, or with digits or mixed case. */
  boolean looksRandom(int from) {
    int end = from;
    boolean isMixed = false;
    while (end - from <= WORD_BYTES_MAX && (isBase64Url(at(end)) || isOneOf(at(end), "+/=$!@"))) {
      boolean isCapital = isLetter(at(end)) && !isLowerCase(at(end));
      isMixed |= isDigit(at(end)) || (isCapital && isLowerCase(at(end - 1)));
      end++;
    }
    return end - from > WORD_BYTES_MAX || (end - from >= RANDOM_BYTES_MIN && isMixed);
  }

  @Override
  public boolean next() {
    while (state != State.DONE) {
      State current = state;
      state = State.DONE;
      boolean isFound =
          switch (current) {
            case AT_VALUE -> parameter.style() == Style.ELEMENT ? element() : value();
            case IN_LIST -> item();
            case AFTER_WORD -> nextWordOfHeader();
            case AFTER_STRING -> nextStringOfHeader();
            case DONE -> false;
          };
      if (isFound) {
        return true;
      }
    }
    return false;
  }

  private boolean value() {
    int bracket = startOfList();
    if (bracket >= 0) {
      position = bracket + 1;
      nesting = 1;
      state = State.IN_LIST;
      return false;
    }
    int quote = openingQuote();
    boolean mayRepeat = parameter.style() == Style.COLON;
    if (quote >= 0) {
      state = mayRepeat ? State.AFTER_STRING : State.DONE;
      return string(quote, false);
    }
    int from = position;
    position = endOfBareValue(from);
    state = mayRepeat ? State.AFTER_WORD : State.DONE;
    return position > from
        && !isPlaceholder(from, position)
        && !isConstant(from, position)
        && found(from, position);
  }

  /** A parameter of a prepared statement: {@code ?} or {@code $1}. */
  private boolean isPlaceholder(int from, int to) {
    return text[from] == '?'
        ? to == from + 1
        : text[from] == '$' && to - from <= 3 && skip(from + 1, TextView::isDigit) == to;
  }

  private int endOfBareValue(int from) {
    int end = syntax.endOfWord(from, false);
    if (end == from || parameter.isInQuery()) {
      return end;
    }
    return switch (parameter.name()) {
      case AUTHORIZATION -> new HeaderSyntax(syntax, parameter).endOfAuthorization(from, end);
      case COOKIE -> new HeaderSyntax(syntax, parameter).endOfCookies(end);
      default -> parameter.style() == Style.CONNECTION_STRING ? syntax.endOfPhrase(end) : end;
    };
  }

  /** HTTP joins the values of a repeated header with commas. */
  private boolean nextWordOfHeader() {
    int next = skip(position + 1, TextView::isSpace);
    boolean isValue =
        parameter.name() == CredentialName.AUTHORIZATION
            ? has(next, "Basic ") || has(next, "Bearer ")
            : parameter.isCustomHeader() && looksRandom(next) && !syntax.startsPair(next, "", "=:");
    if (at(position) == ',' && isValue) {
      position = next;
      state = State.AT_VALUE;
    }
    return false;
  }

  /** Spring prints a repeated header as {@code name:"a", "b"}. */
  private boolean nextStringOfHeader() {
    int quote = afterBackslashes(position + 2);
    if (!has(position, ", ") || !syntax.opensString(quote)) {
      return false;
    }
    state = State.AFTER_STRING;
    return string(quote, true);
  }

  /** The quote of a string at the position, after Python's prefix {@code b} or {@code u}; or -1. */
  private int openingQuote() {
    int quote = afterBackslashes(position);
    if (isOneOf(at(position), "bu") && at(position + 1) == '\'') {
      quote++;
    }
    return syntax.opensString(quote) ? quote : -1;
  }

  /**
   * The bracket of a list at the position, or after a type as in {@code Some("a")}; or -1. A
   * password may start with a bracket too.
   */
  private int startOfList() {
    int bracket = skip(position, TextView::isLetter);
    if (!isOpeningBracket(at(bracket)) || has(position, MASK)) {
      return -1;
    }
    if (syntax.opensString(afterBackslashes(bracket + 1))) {
      return bracket;
    }
    if (bracket > position) {
      return -1;
    }
    if (bracketOrLineEnd < bracket) {
      bracketOrLineEnd = syntax.closingBracketOrLineEnd(bracket);
    }
    boolean isList =
        parameter.style() == Style.QUOTED
            || isClosingBracket(at(bracketOrLineEnd))
            || (text[bracket] != '(' && syntax.isEnd(bracket + 1));
    return isList ? bracket : -1;
  }

  private boolean item() {
    position = afterBlanks(position);
    int c = at(position);
    if (c < 0) {
      return false;
    }
    state = State.IN_LIST;
    if (isOpeningBracket(c) || isClosingBracket(c) || c == ',' || c == ':') {
      position++;
      nesting += isOpeningBracket(c) ? 1 : isClosingBracket(c) ? -1 : 0;
      if (nesting == 0) {
        endList();
      }
      return false;
    }
    int quote = openingQuote();
    return quote >= 0 ? string(quote, true) : bareItem();
  }

  /** The value continues in {@code {bcrypt}hash} and in Go's {@code []string{"a"}}. */
  private void endList() {
    boolean continues =
        parameter.style() == Style.QUOTED ? isLetter(at(position)) : !syntax.isEnd(position);
    state = continues ? State.AT_VALUE : State.DONE;
  }

  private boolean bareItem() {
    int from = position;
    int keyEnd = skip(from, TextView::isNameCharacter);
    if (has(from, "=>") || (at(keyEnd) == ':' && isValueAfterKey(keyEnd + 1))) {
      position = has(from, "=>") ? from + 2 : keyEnd + 1;
      return false;
    }
    position = syntax.endOfWord(from, true);
    if (position == from) {
      state = State.DONE;
      return false;
    }
    int to = skipBack(position, TextView::isSpace);
    return !isConstant(from, to) && found(from, to);
  }

  private boolean isValueAfterKey(int index) {
    int value = skip(index, TextView::isSpace);
    return isOpeningBracket(at(value)) || syntax.opensString(afterBackslashes(value));
  }

  private boolean string(int opening, boolean mayBeKey) {
    int closing = syntax.closingQuote(opening);
    int to = syntax.beforeQuote(closing);
    position = Math.max(opening + 1, syntax.afterString(opening, closing));
    int next = skip(position, TextView::isSpace);
    boolean isKey = mayBeKey && (at(next) == ':' || has(next, "=>"));
    return !isKey && to > opening + 1 && found(opening + 1, to);
  }

  /** The content of an XML element. {@code usage: <password> is required} has no closing tag. */
  private boolean element() {
    boolean isCdata = has(position, "<![CDATA[");
    int from = isCdata ? position + "<![CDATA[".length() : position;
    int to = from;
    while (to < limit
        && text[to] != '<'
        && !(text[to] == '"' && syntax.closesEnclosingString(to))) {
      to++;
    }
    boolean isClosed = at(to) == '<' && at(afterBackslashes(to + 1)) == '/';
    to -= isCdata && has(to - 3, "]]>") ? 3 : 0;
    return isClosed && to > from && found(from, to);
  }

  private boolean isConstant(int from, int to) {
    return parameter.style() == Style.QUOTED
        && CONSTANTS.stream().anyMatch(word -> word.length() == to - from && has(from, word));
  }

  private int afterBlanks(int from) {
    int index = skip(from, TextView::isBlank);
    while (syntax.isEscapedBlank(afterBackslashes(index))) {
      index = skip(afterBackslashes(index) + 1, TextView::isBlank);
    }
    return index;
  }
}
