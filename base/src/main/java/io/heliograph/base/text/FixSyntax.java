package io.heliograph.base.text;

import java.util.Set;

/**
 * The parts of a logged FIX message. A method returns the position that it was given if its part is
 * not there.
 */
final class FixSyntax {
  private static final int TAG_DIGITS_MAX = 6;
  private static final int SEPARATOR_BYTES_MAX = 16;
  private static final int LOOK_BACK_BYTES = 64;
  private static final Set<Integer> SESSION_TAGS = Set.of(34, 35, 49, 52, 56, 98, 108, 553);

  private FixSyntax() {}

  /** The end of {@code 8=FIX} and its version. */
  static int beginStringEnd(byte[] text, int from, int to) {
    if (text[from] != '8') {
      return from;
    }
    int version = Escapes.equalsEnd(text, from + 1, to);
    int end = versionEnd(text, version, to);
    return version > from + 1 && end > version ? end : from;
  }

  /**
   * Whether a tag of the standard header or of a logon ends at {@code tagEnd}, or shortly before
   * it.
   */
  static boolean hasSessionTag(byte[] text, int from, int tagEnd, int to) {
    for (int at = tagEnd - 1; at >= Math.max(from, tagEnd - LOOK_BACK_BYTES); at--) {
      boolean startsWord =
          at == from || !isWordPart(text[at - 1]) || Escapes.start(text, from, at) < at;
      if (startsWord && keyEnd(text, at, to) > at && SESSION_TAGS.contains(tag(text, at))) {
        return true;
      }
    }
    return false;
  }

  /** The tag of the field that starts at {@code from}. */
  static int tag(byte[] text, int from) {
    int tag = 0;
    for (int at = from; isDigit(text[at]); at++) {
      tag = 10 * tag + text[at] - '0';
    }
    return tag;
  }

  /** The end of a version, such as {@code FIX.4.4} or {@code FIXT.1.1}. */
  private static int versionEnd(byte[] text, int from, int to) {
    if (!has(text, from, to, "FIX")) {
      return from;
    }
    int dot = from + (has(text, from, to, "FIXT") ? 4 : 3);
    boolean isVersion =
        dot + 4 <= to
            && text[dot] == '.'
            && isDigit(text[dot + 1])
            && text[dot + 2] == '.'
            && isDigit(text[dot + 3]);
    return isVersion ? dot + 4 : from;
  }

  /** The end of a run of punctuation, spaces, escapes and names such as {@code <SOH>}. */
  static int separatorEnd(byte[] text, int from, int to) {
    int at = from;
    while (at < to && at - from < SEPARATOR_BYTES_MAX && !isWordPart(text[at])) {
      boolean isNamed = has(text, at, to, "<SOH>") || has(text, at, to, "[SOH]");
      at = isNamed ? at + "<SOH>".length() : Math.max(at + 1, Escapes.end(text, at, to));
    }
    return at;
  }

  /**
   * The start of the {@linkplain Escapes#delimiterEnd delimiter} before the tag that ends at {@code
   * tagEnd}.
   */
  static int delimiterBefore(byte[] text, int from, int tagEnd) {
    // An escape can end with digits, so each length of the tag is tried.
    for (int tag = tagEnd - 1;
        tag > from && tagEnd - tag <= TAG_DIGITS_MAX && isDigit(text[tag]);
        tag--) {
      int start = Math.min(tag - 1, Escapes.start(text, from, tag));
      if (Escapes.delimiterEnd(text, start, tag) == tag) {
        while (start > from && Escapes.delimiterEnd(text, start - 1, tag) == tag) {
          start--;
        }
        return start;
      }
    }
    return tagEnd;
  }

  /** The end of a tag and its equals sign. */
  static int keyEnd(byte[] text, int from, int to) {
    int at = from;
    while (at < to && at - from < TAG_DIGITS_MAX && isDigit(text[at])) {
      at++;
    }
    int end = Escapes.equalsEnd(text, at, to);
    return at > from && end > at && text[from] != '0' ? end : from;
  }

  static boolean isDigit(byte character) {
    return character >= '0' && character <= '9';
  }

  private static boolean isWordPart(byte character) {
    return Character.isLetterOrDigit(character) || "_.-".indexOf(character) >= 0;
  }

  private static boolean has(byte[] text, int from, int to, String ascii) {
    for (int i = 0; i < ascii.length(); i++) {
      if (from + i >= to || text[from + i] != ascii.charAt(i)) {
        return false;
      }
    }
    return true;
  }
}
