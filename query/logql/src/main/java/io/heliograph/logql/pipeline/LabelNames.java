package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.text.EscapedText;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Converts keys to label names: every character other than an ASCII letter, digit or underscore
 * becomes an underscore. Recent names are cached. Confined to one thread.
 *
 * <p>Nested keys share one buffer: each is appended to the name of its enclosing object, which is
 * identified by its length.
 */
final class LabelNames {

  private final StringCache strings = new StringCache();

  private byte[] name = new byte[64];

  /**
   * Appends {@code key[from, to)}, which is UTF-8.
   *
   * @param length the length of the name to append to; 0 for a top-level key
   * @return the length of the resulting name
   */
  int append(int length, byte[] key, int from, int to) {
    int needed = length + 1 + to - from;
    if (needed > name.length) {
      name = Arrays.copyOf(name, 2 * needed);
    }
    int at = length;
    if (length > 0 || (to > from && isDigit(key[from]))) {
      name[at++] = '_';
    }
    for (int i = from; i < to; i++) {
      // Skip UTF-8 continuation bytes, so that each character gives one byte.
      if ((key[i] & 0xc0) != 0x80) {
        name[at++] = isPlain(key[i]) ? key[i] : (byte) '_';
      }
    }
    return at;
  }

  /** Like {@link #append}, for a JSON key, which may have escapes, or spaces around it. */
  int appendJsonKey(int length, byte[] text, int from, int to) {
    if (to > from
        && text[from] != ' '
        && text[to - 1] != ' '
        && !EscapedText.hasEscapes(text, from, to)) {
      return append(length, text, from, to);
    }
    byte[] key = EscapedText.decode(text, from, to).strip().getBytes(UTF_8);
    return key.length == 0 ? length : append(length, key, 0, key.length);
  }

  private static boolean isDigit(byte letter) {
    return letter >= '0' && letter <= '9';
  }

  private static boolean isPlain(byte letter) {
    int lower = letter | 0x20;
    return (lower >= 'a' && lower <= 'z') || isDigit(letter) || letter == '_';
  }

  /**
   * A substring of every key that becomes this name: its longest run of letters and digits. May be
   * empty.
   */
  static String requiredInKey(String name) {
    return Stream.of(name.split("[^a-zA-Z0-9]"))
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }

  /** Returns the buffered name with the given length. */
  String text(int length) {
    return strings.of(name, 0, length);
  }
}
