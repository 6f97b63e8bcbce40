package io.heliograph.logindex.body;

/** The keys under which programs write a log level. */
public final class LevelKeys {

  private static final String[] KEYS = {
    "level", "lvl", "severity", "loglevel", "levelname", "severitytext"
  };

  /** Maximum key length, including separators. */
  private static final int LENGTH_MAX = 16;

  private LevelKeys() {}

  /** Whether a key is a level key, ignoring case and separators. */
  public static boolean isLevel(byte[] text, int from, int to) {
    if (to - from < 3 || to - from > LENGTH_MAX || "lLsS._-@".indexOf(text[from]) < 0) {
      // Serilog's compact format
      return to - from == 2 && text[from] == '@' && text[from + 1] == 'l';
    }
    for (String key : KEYS) {
      if (is(key, text, from, to)) {
        return true;
      }
    }
    return false;
  }

  static boolean is(String key, byte[] text, int from, int to) {
    int matched = 0;
    for (int at = from; at < to; at++) {
      if ("._-@".indexOf(text[at]) < 0) {
        // 0x20 is the ASCII case bit.
        if (matched == key.length() || (text[at] | 0x20) != key.charAt(matched)) {
          return false;
        }
        matched++;
      }
    }
    return matched == key.length();
  }
}
