package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;

/**
 * Detects the level of one structured record from its keys and their values.
 *
 * <p>Some fields mean a level only beside the other keys of their format: {@code "level":3} in
 * GELF, which has {@code short_message}, and {@code "s":"F"} in MongoDB, but not in a stock quote.
 * Likewise, {@code "level":50} is an error beside pino's {@code msg} or {@code pid}, but not in an
 * order book. The keys come in any order, so such values wait until {@link #severity}.
 */
public final class FormatLevel {

  private static final int LEVEL = 1;
  private static final int PRIORITY = 2;
  private static final int MONGO_LEVEL = 4;
  private static final int MONGO_CONTEXT = 8;
  private static final int MONGO_MESSAGE = 16;
  private static final int GELF = 32;
  private static final int JOURNAL = 64;
  private static final int SERILOG_TIME = 128;
  private static final int SERILOG_MESSAGE = 256;

  /** Keys that loggers with numeric levels write, and that plain data rarely has. */
  private static final List<String> LOGGER_KEYS =
      List.of("msg", "message", "err", "pid", "hostname");

  private final Names names;
  private boolean isOfLogger;
  private int seen;
  private int key;

  /** The severities that the values of PRIORITY, of a level key and of {@code s} would mean. */
  private int priority;

  private int numbered;
  private int letter;

  /** The severity that a number under a level key would mean to pino or bunyan. */
  private int pino;

  /** Maps a level's name to its severity number, or to 0. */
  @FunctionalInterface
  public interface Names {
    int severity(byte[] text, int from, int to);
  }

  private FormatLevel(Names names, boolean isOfLogger) {
    this.names = names;
    this.isOfLogger = isOfLogger;
  }

  /** For a whole body, which can be any data. */
  static FormatLevel ofBody() {
    return new FormatLevel(LevelNames::severity, false);
  }

  /** For keys that describe a message, such as a record's attributes. */
  public static FormatLevel ofMetadata(Names names) {
    return new FormatLevel(names, true);
  }

  /** For the metadata that is nested in this record. */
  FormatLevel nested() {
    return ofMetadata(names);
  }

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
    isOfLogger = isOfLogger || isLoggerKey(text, from, to);
    return (key & (LEVEL | PRIORITY | MONGO_LEVEL)) != 0;
  }

  private static boolean isLoggerKey(byte[] text, int from, int to) {
    for (String name : LOGGER_KEYS) {
      if (name.length() == to - from && LevelKeys.is(name, text, from, to)) {
        return true;
      }
    }
    return false;
  }

  /** Notes the string value of the last key. Returns its severity if that needs no other key. */
  int text(byte[] text, int from, int to) {
    letter = key == MONGO_LEVEL ? LevelNames.ofLetter(text, from, to) : letter;
    int named = key == LEVEL ? names.severity(text, from, to) : 0;
    return to - from == 1 && Character.isDigit(text[from]) ? number(text[from] - '0') : named;
  }

  /** The same for a number. */
  int number(double number) {
    int syslog = number >= 0 && number <= 7 ? LevelNames.ofSyslog((int) number) : 0;
    priority = key == PRIORITY ? syslog : priority;
    numbered = key == LEVEL ? syslog : numbered;
    if (pino == 0 && key == LEVEL && number % 1 == 0) {
      pino = LevelNames.severity((long) number);
    }
    return confirmedNumber();
  }

  /** The severity of a numeric level, once a key has shown that a logger wrote it; or 0. */
  int confirmedNumber() {
    return isOfLogger ? pino : 0;
  }

  /** Whether the keys so far suggest a format whose level can follow long fields. */
  boolean mayComeLate() {
    return (seen & (JOURNAL | GELF | SERILOG_TIME)) != 0;
  }

  /** The severity, or 0. Serilog omits Information, which only a whole record can show. */
  int severity(boolean isWhole) {
    if (pino > 0 && !isWhole) {
      // The message may be in the part that was not read.
      return pino;
    }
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
