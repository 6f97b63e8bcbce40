package io.heliograph.logql.pipeline;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Makes names of labels out of keys: whatever is no ASCII letter, digit or underscore becomes an
 * underscore. Names that came before are given again. Confined to one thread.
 *
 * <p>The names of nested keys are written one behind the other: each is appended to the name of the
 * object that it is in, whose length says where that ended.
 */
final class LabelNames {

  private final StringCache strings = new StringCache();

  private byte[] name = new byte[64];

  /**
   * Appends {@code key[from, to)}, which is UTF-8.
   *
   * @param length of the name that it is appended to, 0 if it is a name by itself
   * @return the length of the whole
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
      // A character's first byte stands for all of them.
      if ((key[i] & 0xc0) != 0x80) {
        name[at++] = isPlain(key[i]) ? key[i] : (byte) '_';
      }
    }
    return at;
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

  /** The name of this length that was written last. */
  String text(int length) {
    return strings.of(name, 0, length);
  }
}
