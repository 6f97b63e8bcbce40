package io.heliograph.receiver.redaction.words;

import io.heliograph.base.text.Escapes;
import java.util.function.IntPredicate;

/** A range of bytes, with the look-ups that scanners share. Confined to one thread. */
abstract class TextView {

  private static final byte[] EMPTY = {};

  byte[] text = EMPTY;
  int begin;
  int limit;

  final void view(byte[] array, int from, int to) {
    text = array;
    begin = from;
    limit = to;
  }

  /** The byte at an index, from 0 to 255; -1 outside the text. */
  final int at(int index) {
    return index >= begin && index < limit ? text[index] & 0xFF : -1;
  }

  /** Skips backwards from {@code index} over bytes of a kind, and returns the start of that run. */
  final int skipBack(int index, IntPredicate kind) {
    int previous = index;
    while (previous > begin && kind.test(text[previous - 1] & 0xFF)) {
      previous--;
    }
    return previous;
  }

  final int backslashesBefore(int index) {
    return index - skipBack(index, c -> c == '\\');
  }

  final int afterBackslashes(int index) {
    return skip(index, c -> c == '\\');
  }

  /** Skips bytes of a kind from {@code index} on, and returns the index after that run. */
  final int skip(int index, IntPredicate kind) {
    int next = index;
    while (next < limit && kind.test(text[next] & 0xFF)) {
      next++;
    }
    return next;
  }

  final boolean has(int index, String ascii) {
    for (int i = 0; i < ascii.length(); i++) {
      if (at(index + i) != ascii.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Whether the letters before an index are these, in either case. */
  final boolean endsWith(int index, String lowerCase) {
    for (int i = 1; i <= lowerCase.length(); i++) {
      if ((at(index - i) | 0x20) != lowerCase.charAt(lowerCase.length() - i)) {
        return false;
      }
    }
    return true;
  }

  /** Whether an index is inside a word. An escape such as {@code \n} or {@code %20} ends one. */
  final boolean continuesWord(int index) {
    return isAlphanumeric(at(index - 1))
        && at(index - 2) != '\\'
        && at(index - 3) != '%'
        && !has(index - 6, "\\u00")
        && Escapes.start(text, begin, index) == index;
  }

  static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  static boolean isLowerCase(int c) {
    return c >= 'a' && c <= 'z';
  }

  static boolean isAlphanumeric(int c) {
    return isDigit(c) || isLowerCase(c | 0x20);
  }

  static boolean isBase64Url(int c) {
    return isAlphanumeric(c) || c == '-' || c == '_';
  }

  static boolean isLetter(int c) {
    return isLowerCase(c | 0x20);
  }

  static boolean isNameCharacter(int c) {
    return isBase64Url(c) || c == '.';
  }

  static boolean isQuote(int c) {
    return c == '"' || c == '\'';
  }

  static boolean isSpace(int c) {
    return c == ' ' || c == '\t';
  }

  /** White space, a control character, or the end of the text. */
  static boolean isBlank(int c) {
    return c <= ' ';
  }

  static boolean isOpeningBracket(int c) {
    return c == '[' || c == '{' || c == '(';
  }

  static boolean isClosingBracket(int c) {
    return c == ']' || c == '}' || c == ')';
  }

  static boolean isOneOf(int c, String characters) {
    return c >= 0 && characters.indexOf(c) >= 0;
  }
}
