package io.heliograph.storage.filter;

/** Recognizes UUIDs in their usual form: 8-4-4-4-12 hexadecimal digits of either case. */
public final class UuidText {

  /** The length of a UUID in bytes. */
  public static final int LENGTH = 36;

  private UuidText() {}

  /** Whether {@code text[from, end)} begins with a UUID, whatever follows it. */
  public static boolean isAt(byte[] text, int from, int end) {
    if (from + LENGTH > end || text[from + 8] != '-' || text[from + 13] != '-') {
      return false;
    }
    for (int i = 0; i < LENGTH; i++) {
      boolean isHyphen = i == 8 || i == 13 || i == 18 || i == 23;
      if (isHyphen ? text[from + i] != '-' : !isHex(text[from + i])) {
        return false;
      }
    }
    return true;
  }

  private static boolean isHex(byte letter) {
    return (letter >= '0' && letter <= '9')
        || (letter >= 'a' && letter <= 'f')
        || (letter >= 'A' && letter <= 'F');
  }
}
