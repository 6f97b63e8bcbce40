package io.heliograph.logindex.pattern;

/** Recognizes the English words in dates and times: weekdays, months, AM and PM. */
final class DateNames {

  private static final String[] NAMES = {
    "monday",
    "tuesday",
    "wednesday",
    "thursday",
    "friday",
    "saturday",
    "sunday",
    "january",
    "february",
    "march",
    "april",
    "may",
    "june",
    "july",
    "august",
    "september",
    "october",
    "november",
    "december",
    "am",
    "pm"
  };

  private static final int ABBREVIATION_LENGTH = 3;

  /** For each lower-case letter, the set of names that start with it, as a bit mask. */
  private static final int[] BY_INITIAL = new int[256];

  static {
    for (int name = 0; name < NAMES.length; name++) {
      BY_INITIAL[NAMES[name].charAt(0)] |= 1 << name;
    }
  }

  private DateNames() {}

  /** Whether {@code text[from, to)} is a capitalized name. In lower case, may and sat are verbs. */
  static boolean isAt(byte[] text, int from, int to) {
    return text[from] >= 'A' && text[from] <= 'Z' && isAtInAnyCase(text, from, to);
  }

  /** Whether the word {@code text[from, to)} is a name or its abbreviation. */
  static boolean isAtInAnyCase(byte[] text, int from, int to) {
    for (int names = BY_INITIAL[lowerCase(text[from])]; names != 0; names &= names - 1) {
      if (abbreviates(text, from, to - from, NAMES[Integer.numberOfTrailingZeros(names)])) {
        return true;
      }
    }
    return false;
  }

  private static boolean abbreviates(byte[] text, int from, int length, String name) {
    boolean matches =
        length <= name.length() && length >= Math.min(ABBREVIATION_LENGTH, name.length());
    for (int i = 1; matches && i < length; i++) {
      matches = lowerCase(text[from + i]) == name.charAt(i);
    }
    return matches;
  }

  private static int lowerCase(byte character) {
    return (character | 0x20) & 0xff;
  }

  /** Whether a number or another name follows the name that ends at {@code from}. */
  static boolean continuesAt(byte[] text, int from, int end) {
    int at = from;
    while (at < end && isSeparator(text[at])) {
      at++;
    }
    return at < end
        && (TextRuns.isDigit(text[at]) || isAt(text, at, TextRuns.wordEnd(text, at, end)));
  }

  /** Whether the byte can separate the parts of a date. */
  static boolean isSeparator(byte character) {
    return character == ' ' || character == ',' || character == '-' || character == '/';
  }
}
