package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/** Decodes UTF-8, and reuses the strings of recent short ASCII inputs. Confined to one thread. */
final class StringCache {

  /** A power of two. */
  private static final int SLOTS = 1 << 10;

  private static final int LENGTH_MAX = 100;

  private final @Nullable String[] slots = new String[SLOTS];

  /** The string of {@code utf8[from, to)}. */
  String of(byte[] utf8, int from, int to) {
    if (to - from > LENGTH_MAX) {
      return new String(utf8, from, to - from, UTF_8);
    }
    int hash = 0;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + utf8[i];
    }
    int slot = (hash ^ (hash >>> 16)) & (SLOTS - 1);
    String text = slots[slot];
    if (text == null || !isEqual(text, utf8, from, to)) {
      text = new String(utf8, from, to - from, UTF_8);
      slots[slot] = text;
    }
    return text;
  }

  /** False for bytes outside ASCII, which are negative. */
  private static boolean isEqual(String text, byte[] utf8, int from, int to) {
    if (text.length() != to - from) {
      return false;
    }
    for (int i = from; i < to; i++) {
      if (text.charAt(i - from) != utf8[i]) {
        return false;
      }
    }
    return true;
  }
}
