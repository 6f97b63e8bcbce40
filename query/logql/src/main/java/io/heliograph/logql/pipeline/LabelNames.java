package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Makes names of labels out of keys: whatever is no ASCII letter, digit or underscore becomes an
 * underscore. Names that came before are given again. Confined to one thread.
 *
 * <p>The names of nested keys are written one behind the other: each is appended to the name of the
 * object that it is in, whose length says where that ended.
 */
final class LabelNames {

  /** A power of two. */
  private static final int KNOWN = 1 << 10;

  private final @Nullable String[] known = new String[KNOWN];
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

  /** The name of this length that was written last. */
  String text(int length) {
    int hash = length;
    for (int i = 0; i < length; i++) {
      hash = 31 * hash + name[i];
    }
    int place = (hash ^ (hash >>> 16)) & (KNOWN - 1);
    String text = known[place];
    if (text == null || !isText(text, length)) {
      text = new String(name, 0, length, ISO_8859_1);
      known[place] = text;
    }
    return text;
  }

  private boolean isText(String text, int length) {
    if (text.length() != length) {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (text.charAt(i) != name[i]) {
        return false;
      }
    }
    return true;
  }
}
