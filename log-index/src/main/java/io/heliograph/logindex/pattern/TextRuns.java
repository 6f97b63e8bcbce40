package io.heliograph.logindex.pattern;

/** Splits UTF-8 text into words and separators. */
final class TextRuns {

  /** The placeholder for varying text in a template. Never occurs in UTF-8. */
  static final byte WILDCARD = (byte) 0xff;

  /** An ASCII letter, digit or underscore. */
  static final int ASCII = 1;

  /** A byte of a non-ASCII character, or a wildcard. */
  static final int WIDE = 2;

  static final int DIGIT = 4;
  static final int HEX_DIGIT = 8;

  private static final byte[] KINDS = new byte[256];
  private static final boolean[] IS_MARKED = new boolean[256];

  static {
    for (int character = 0; character < KINDS.length; character++) {
      KINDS[character] = (byte) kindOf(character);
      IS_MARKED[character] =
          isDigit((byte) character)
              || (character >= 'A' && character <= 'Z')
              || "\n:-".indexOf(character) >= 0;
    }
  }

  private TextRuns() {}

  private static int kindOf(int character) {
    if (character >= 0x80) {
      return WIDE;
    }
    if (character >= '0' && character <= '9') {
      return ASCII | DIGIT | HEX_DIGIT;
    }
    int lower = character | 0x20;
    if (lower >= 'a' && lower <= 'z') {
      return lower <= 'f' ? ASCII | HEX_DIGIT : ASCII;
    }
    return character == '_' ? ASCII : 0;
  }

  /** Returns a byte's class as a bit mask of the constants above; 0 for a separator. */
  static int kind(byte character) {
    return KINDS[character & 0xff];
  }

  /**
   * Returns the position of the next line break, digit, capital letter, colon or hyphen, or {@code
   * end}. The first word of every variable has one of them, or is followed by one.
   */
  static int nextMarked(byte[] text, int from, int end) {
    int at = from;
    while (at < end && !IS_MARKED[text[at] & 0xff]) {
      at++;
    }
    return at;
  }

  static boolean isDigit(byte character) {
    return (kind(character) & DIGIT) != 0;
  }

  /**
   * Whether {@code template[0, length)} ends with a wildcard and a separator that occurs within
   * times, addresses and lists. That wildcard also covers a variable that follows.
   */
  static boolean extendsWildcard(byte[] template, int length) {
    return length > 1
        && template[length - 2] == WILDCARD
        && switch (template[length - 1]) {
          case '.', ':', '-', '+', ',', '/' -> true;
          default -> false;
        };
  }

  /** Returns the end of the word at {@code from}, or {@code from} if no word starts there. */
  static int wordEnd(byte[] text, int from, int end) {
    if (text[from] == WILDCARD) {
      return from + 1;
    }
    int script = kind(text[from]) & (ASCII | WIDE);
    int at = from;
    while (at < end && (kind(text[at]) & script) != 0 && text[at] != WILDCARD) {
      at++;
    }
    return at;
  }
}
