package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Detects the level of one structured record from its keys and their values.
 *
 * <p>Some fields mean a level only beside the other keys of their format: {@code "level":3} in
 * GELF, which has {@code short_message}, and {@code "s":"F"} in MongoDB, but not in a stock quote.
 * The keys come in any order, so such values wait until {@link #severity}.
 */
final class FormatLevel {

  private static final int LEVEL = 1;
  private static final int PRIORITY = 2;
  private static final int MONGO_LEVEL = 4;
  private static final int MONGO_CONTEXT = 8;
  private static final int MONGO_MESSAGE = 16;
  private static final int GELF = 32;
  private static final int JOURNAL = 64;
  private static final int SERILOG_TIME = 128;
  private static final int SERILOG_MESSAGE = 256;

  private int seen;
  private int key;

  /** The severities that the values of PRIORITY, of a level key and of {@code s} would mean. */
  private int priority;

  private int numbered;
  private int letter;

  /** Notes the next key, and returns whether its value is needed. */
  boolean key(byte[] text, int from, int to) {
    key = LevelKeys.isLevel(text, from, to) ? LEVEL : from < to && text[from] == '_' ? JOURNAL : 0;
    // Only short keys, upper-case ones and those like *_message need a string.
    if (key == 0 && (to - from <= 3 || text[from] < 'a' || text[Math.max(from, to - 8)] == '_')) {
      key =
          switch (new String(text, from, to - from, ISO_8859_1)) {
            case "short_message", "full_message" -> GELF;
            case "MESSAGE" -> JOURNAL;
            case "PRIORITY" -> PRIORITY;
            case "@t" -> SERILOG_TIME;
            case "@m", "@mt" -> SERILOG_MESSAGE;
            case "c", "ctx" -> MONGO_CONTEXT;
            case "msg" -> MONGO_MESSAGE;
            case "s" -> MONGO_LEVEL;
            default -> 0;
          };
    }
    seen |= key;
    return (key & (LEVEL | PRIORITY | MONGO_LEVEL)) != 0;
  }

  /** Notes the string value of the last key. Returns its severity if that needs no other key. */
  int text(byte[] text, int from, int to) {
    letter = key == MONGO_LEVEL ? LevelNames.ofLetter(text, from, to) : letter;
    int named = key == LEVEL ? LevelNames.severity(text, from, to) : 0;
    return to - from == 1 && Character.isDigit(text[from]) ? number(text[from] - '0') : named;
  }

  /** The same for a number. */
  int number(double number) {
    int syslog = number >= 0 && number <= 7 ? LevelNames.ofSyslog((int) number) : 0;
    priority = key == PRIORITY ? syslog : priority;
    numbered = key == LEVEL ? syslog : numbered;
    return key == LEVEL && number % 1 == 0 ? LevelNames.severity((long) number) : 0;
  }

  /** Whether the keys so far suggest a format whose level can follow long fields. */
  boolean mayComeLate() {
    return (seen & (JOURNAL | GELF | SERILOG_TIME)) != 0;
  }

  /** The severity, or 0. Serilog omits Information, which only a whole record can show. */
  int severity(boolean isWhole) {
    if (priority > 0 || has(GELF)) {
      return priority > 0 ? priority : numbered;
    }
    int serilog = isWhole && has(SERILOG_TIME | SERILOG_MESSAGE) ? LevelNames.INFO : 0;
    return letter > 0 && has(MONGO_CONTEXT | MONGO_MESSAGE) ? letter : serilog;
  }

  private boolean has(int keys) {
    return (seen & keys) == keys;
  }
}
