package io.heliograph.receiver.redaction.words;

import java.util.Arrays;

/**
 * Tracks the quotes and brackets that are open at a position, moving forward only.
 *
 * <p>A string within a string escapes its quotes, so the backslashes before a quote give its
 * <i>level</i>: none for 1, one for 2, three for 3. The <i>depth</i> is the level of the innermost
 * open string, 0 outside of strings. The text need not be JSON: a quote within a word opens and
 * closes nothing, and a line break closes all strings.
 *
 * <p>Mutable and reusable. Confined to one thread.
 */
final class QuoteContext extends TextView {

  private static final int LEVEL_MAX = 16;

  private int position;
  private int depth;

  /** Open brackets at each depth. */
  private final int[] brackets = new int[LEVEL_MAX + 1];

  /** Bit d is set while a single quote is open at depth d. */
  private int singleQuotes;

  /** Bit d is set if the text at depth d has been recognized as JSON. */
  private int json;

  void reset(byte[] array, int from, int to) {
    view(array, from, to);
    position = from;
    depth = 0;
    Arrays.fill(brackets, 0);
    singleQuotes = 0;
    json = at(from) == '[' && at(to - 1) == ']' ? 1 : 0;
  }

  /** The level of a quote after this many backslashes. */
  static int level(int backslashes) {
    return Math.min(LEVEL_MAX, Integer.numberOfTrailingZeros(~backslashes) + 1);
  }

  /** The number of backslashes that belong to a quote of a level. */
  static int backslashes(int level) {
    return (1 << (level - 1)) - 1;
  }

  /** Reads the text before an index. */
  void advanceTo(int index) {
    for (; position < index; position++) {
      switch (text[position]) {
        case '"' -> doubleQuote();
        case '\'' -> singleQuote();
        case '[', '{', '(' -> brackets[depth]++;
        case ']', '}', ')' -> brackets[depth] = Math.max(0, brackets[depth] - 1);
        case '\n' -> {
          depth = 0;
          singleQuotes = 0;
        }
        default -> {}
      }
    }
  }

  private void doubleQuote() {
    int backslashes = backslashesBefore(position);
    int level = level(backslashes);
    if (level > depth && !continuesWord(position - backslashes)) {
      depth = level;
      brackets[level] = 0;
      singleQuotes &= (1 << level) - 1;
      json &= (1 << level) - 1;
    } else if (level <= depth && !isAlphanumeric(at(position + 1))) {
      depth = level - 1;
      if (at(skip(position + 1, TextView::isSpace)) == ':') {
        json |= 1 << depth;
      }
    }
  }

  private void singleQuote() {
    boolean hasBytesPrefix = at(position - 1) == 'b' && !continuesWord(position - 1);
    if (isInSingleQuotes()
        ? !isAlphanumeric(at(position + 1))
        : hasBytesPrefix || !continuesWord(position)) {
      singleQuotes ^= 1 << depth;
    }
  }

  int depth() {
    return depth;
  }

  boolean isInSingleQuotes() {
    return (singleQuotes & 1 << depth) != 0;
  }

  boolean isInBrackets() {
    return brackets[depth] > 0;
  }

  /** Whether the position is between the strings of a JSON text. */
  boolean isInJson() {
    return (json & 1 << depth) != 0;
  }

  /** Whether the position is within a string of a JSON text. */
  boolean isInJsonString() {
    return (json & ((1 << depth) - 1)) != 0;
  }
}
