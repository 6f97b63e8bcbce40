package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Locale;

/** Maps the level names of logging libraries and syslog to OTLP severity numbers. */
public final class LevelNames {

  /** Upper bound on the length of a level name. */
  private static final int LENGTH_MAX = 16;

  private LevelNames() {}

  /** Returns the severity number of {@code text[from, to)}, ignoring case; 0 if it is unknown. */
  public static int severity(byte[] text, int from, int to) {
    int begin = from;
    int end = to;
    while (begin < end && JsonFields.isSpace(text[begin])) {
      begin++;
    }
    while (begin < end && JsonFields.isSpace(text[end - 1])) {
      end--;
    }
    return end - begin > LENGTH_MAX
        ? 0
        : severity(new String(text, begin, end - begin, ISO_8859_1));
  }

  private static int severity(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "trace", "trc", "trce", "verbose", "vrb", "finest", "finer" -> 1;
      case "debug", "dbg", "dbug", "fine" -> 5;
      case "info", "inf", "information", "informational" -> 9;
      case "notice" -> 10;
      case "warn", "warning", "wrn" -> 13;
      case "error", "err", "severe", "fail" -> 17;
      case "fatal", "ftl", "critical", "crit", "alert", "emergency", "emerg", "panic" -> 21;
      default -> 0;
    };
  }

  /** Returns the severity number of a numeric pino or bunyan level, where 30 is info. */
  static int severity(long level) {
    return level % 10 != 0 || level < 10 || level > 60
        ? 0
        : switch ((int) level) {
          case 10 -> 1;
          case 20 -> 5;
          case 30 -> 9;
          case 40 -> 13;
          case 50 -> 17;
          default -> 21;
        };
  }
}
