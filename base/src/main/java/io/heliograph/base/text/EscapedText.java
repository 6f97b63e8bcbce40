package io.heliograph.base.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.IntPredicate;

/** Scans and unescapes quoted strings in JSON and logfmt. */
public final class EscapedText {

  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t'";

  private EscapedText() {}

  /**
   * Returns the index of the closing quote of a string whose content starts at {@code from}, or -1.
   */
  public static int closingQuote(byte[] text, int from, int to) {
    for (int at = from; at < to; at++) {
      if (text[at] == '"') {
        return at;
      }
      if (text[at] == '\\') {
        at++;
      }
    }
    return -1;
  }

  public static boolean hasEscapes(byte[] text, int from, int to) {
    for (int at = from; at < to; at++) {
      if (text[at] == '\\') {
        return true;
      }
    }
    return false;
  }

  /** Unescapes {@code source[from, to)}, also an apostrophe. Unknown escapes are kept. */
  public static String decode(byte[] source, int from, int to) {
    return decode(source, from, to, ESCAPES + "'", code -> true);
  }

  /**
   * Unescapes selectively.
   *
   * @param isDecoded whether to decode the character of a four-digit Unicode escape
   */
  public static String decode(byte[] source, int from, int to, IntPredicate isDecoded) {
    return decode(source, from, to, ESCAPES, isDecoded);
  }

  private static String decode(
      byte[] source, int from, int to, String kinds, IntPredicate isDecoded) {
    String escaped = new String(source, from, to - from, UTF_8);
    StringBuilder text = new StringBuilder(escaped.length());
    int at = 0;
    while (at < escaped.length()) {
      char letter = escaped.charAt(at);
      int length = letter == '\\' ? escape(escaped, at, kinds, isDecoded, text) : 0;
      if (length == 0) {
        text.append(letter);
      }
      at += Math.max(1, length);
    }
    return text.toString();
  }

  /** Appends the decoded escape at {@code at} and returns its length, or 0 if it is not decoded. */
  private static int escape(
      String escaped, int at, String kinds, IntPredicate isDecoded, StringBuilder text) {
    char kind = at + 1 < escaped.length() ? escaped.charAt(at + 1) : ' ';
    int position = kinds.indexOf(kind);
    if (position >= 0) {
      text.append(ESCAPED.charAt(position));
      return 2;
    }
    int code = kind == 'u' ? hexadecimal(escaped, at + 2) : -1;
    if (code < 0 || !isDecoded.test(code)) {
      return 0;
    }
    text.append((char) code);
    return 6;
  }

  private static int hexadecimal(String text, int from) {
    int code = from + 4 <= text.length() ? 0 : -1;
    for (int at = from; at < from + 4 && code >= 0; at++) {
      int digit = Character.digit(text.charAt(at), 16);
      code = digit < 0 ? -1 : code << 4 | digit;
    }
    return code;
  }
}
