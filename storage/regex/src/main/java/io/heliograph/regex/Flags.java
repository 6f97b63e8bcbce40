package io.heliograph.regex;

/**
 * The flags in effect at a position in an expression. Immutable.
 *
 * @param ignoreCase {@code i}: letters match in either case
 * @param multiLine {@code m}: {@code ^} and {@code $} also match at the ends of lines
 * @param dotAll {@code s}: {@code .} also matches a line feed
 */
record Flags(boolean ignoreCase, boolean multiLine, boolean dotAll) {

  static final Flags NONE = new Flags(false, false, false);

  static boolean isFlag(int letter) {
    return letter == 'i' || letter == 'm' || letter == 's' || letter == 'U';
  }

  /** Returns a copy with a flag set or cleared. {@code U} (ungreedy) has no effect here. */
  Flags with(int letter, boolean isOn) {
    return new Flags(
        letter == 'i' ? isOn : ignoreCase,
        letter == 'm' ? isOn : multiLine,
        letter == 's' ? isOn : dotAll);
  }
}
