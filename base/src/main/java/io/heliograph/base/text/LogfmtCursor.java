package io.heliograph.base.text;

import static io.heliograph.base.text.JsonCursor.isSpace;

import java.util.function.IntPredicate;

/**
 * Reads pairs such as {@code status=200 path="/a b"} without allocating, and reports where each key
 * and value lies. Confined to one thread.
 *
 * <p>For a line that consists of pairs, call {@link #nextWord} and {@link #pair}. For pairs within
 * other text, call {@link #nextKeyInText}, and then consume the value.
 */
public final class LogfmtCursor {

  private byte[] text = new byte[0];
  private int at;
  private int end;
  private int keyStart;
  private int keyStop;
  private int start;
  private int stop;
  private boolean isQuoted;

  /** Whether a quote was never closed, so that later quotes are ordinary characters. */
  private boolean hasOpenQuote;

  /** Starts reading {@code source[from, to)}. */
  public void begin(byte[] source, int from, int to) {
    text = source;
    at = from;
    end = to;
    hasOpenQuote = false;
  }

  public int keyStart() {
    return keyStart;
  }

  public int keyStop() {
    return keyStop;
  }

  /** The start of the last value, after its opening quote if it has one. */
  public int start() {
    return start;
  }

  /** The end of the last value, exclusive. */
  public int stop() {
    return stop;
  }

  public boolean isQuoted() {
    return isQuoted;
  }

  /** Skips spaces. Returns false at the end of the line. */
  public boolean nextWord() {
    at = JsonCursor.afterSpace(text, at, end);
    return at < end;
  }

  /**
   * Consumes a key and its value, which may be missing. Returns false for a malformed pair, and
   * skips it up to the next space.
   */
  public boolean pair() {
    boolean hasValue = key();
    if (hasValue && isAt('"')) {
      if (!quoted()) {
        at = end;
        return false;
      }
    } else {
      found(at, hasValue ? plainEnd() : at, false);
    }
    int pairEnd = at;
    while (at < end && !isSpace(text[at])) {
      at++;
    }
    return at == pairEnd && keyStop > keyStart;
  }

  /** Advances to the next value that follows a key outside quotes; false if there is none. */
  public boolean nextKeyInText() {
    while (at < end) {
      if (key()) {
        return true;
      }
      if (!quoted()) {
        at++;
      }
    }
    return false;
  }

  /**
   * Consumes a word, and returns whether it is a key with an equals sign, which it consumes too.
   */
  private boolean key() {
    keyStart = at;
    keyStop = plainEnd();
    at = keyStop;
    boolean hasValue = keyStop > keyStart && isAt('=');
    at += hasValue ? 1 : 0;
    return hasValue;
  }

  /** Consumes a value in quotes, if one follows. */
  public boolean quoted() {
    if (hasOpenQuote || !isAt('"')) {
      return false;
    }
    int close = EscapedText.closingQuote(text, at + 1, end);
    hasOpenQuote = close < 0;
    if (!hasOpenQuote) {
      found(at + 1, close, true);
    }
    return !hasOpenQuote;
  }

  /** Consumes a value up to the next space, or to an earlier index that passes a test. */
  public void unquoted(IntPredicate endsAt) {
    int to = at;
    while (to < end && !isSpace(text[to]) && !endsAt.test(to)) {
      to++;
    }
    found(at, to, false);
  }

  /** Consumes a value that the caller has read itself. */
  public void skipTo(int index) {
    found(at, index, false);
  }

  private void found(int from, int to, boolean inQuotes) {
    start = from;
    stop = to;
    isQuoted = inQuotes;
    at = inQuotes ? to + 1 : to;
  }

  private boolean isAt(char letter) {
    return at < end && text[at] == letter;
  }

  /** The next space, equals sign or quote. */
  private int plainEnd() {
    int to = at;
    while (to < end && !isSpace(text[to]) && text[to] != '=' && text[to] != '"') {
      to++;
    }
    return to;
  }
}
