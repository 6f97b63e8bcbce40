package io.heliograph.logindex.body;

import io.heliograph.storage.filter.TextRules;
import java.util.regex.Pattern;

/** The decision of {@link LevelWord} under {@link TextRules#V1}. Its results must not change. */
final class LevelWordV1 {
  private static final String OPENING = " \t[<(|*";
  private static final String CLOSING = " \t]>)|*:,!";
  private static final Pattern MONGO_COMPONENT = Pattern.compile(" +([A-Z_]{2,}|-) +\\[");

  private LevelWordV1() {}

  /**
   * @param hasName whether a word other than a timestamp precedes this one
   */
  static int severity(byte[] text, int from, int word, int stop, int end, boolean hasName) {
    byte next = stop < end ? text[stop] : (byte) ' ';
    if (word == from && isGlog(text, word, stop)) {
      return text[word] == 'D' ? 0 : LevelNames.ofLetter(text, word, word + 1);
    }
    int letter = hasName || word == from ? 0 : LevelNames.ofLetter(text, word, stop);
    if (letter > 0 && MONGO_COMPONENT.matcher(LineLevel.start(text, stop, end)).lookingAt()) {
      return letter;
    }
    boolean isBracketed =
        (next == ']' || next == '>' || next == '\t')
            && LineLevel.isAfter("[<:\t", text, from, word);
    boolean isFirst = next == ':' && !hasName;
    boolean isUpperCase =
        isUpperCase(text, word, stop) && LineLevel.isAfter(OPENING, text, from, word);
    return (isBracketed || isFirst || isUpperCase) && CLOSING.indexOf(next) >= 0
        ? LevelNames.severity(text, word, stop, TextRules.V1)
        : 0;
  }

  private static boolean isUpperCase(byte[] text, int from, int to) {
    for (int at = from; at < to; at++) {
      if (text[at] < 'A' || text[at] > 'Z') {
        return false;
      }
    }
    return true;
  }

  /** Google's loggers begin a line with a letter and the date: {@code E1002 09:30:00.123456}. */
  private static boolean isGlog(byte[] text, int from, int to) {
    for (int at = from + 1; at < to; at++) {
      if (text[at] < '0' || text[at] > '9') {
        return false;
      }
    }
    return to - from == 5;
  }
}
