package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.text.JsonCursor;
import java.util.Locale;

/** Maps the level names of logging libraries and syslog to OTLP severity numbers. */
public final class LevelNames {

  /** Upper bound on the length of a level name. */
  private static final int LENGTH_MAX = 16;

  static final int INFO = 9;

  /** By syslog's severity, from emergency to debug, as for their names. */
  private static final int[] OF_SYSLOG = {21, 21, 21, 17, 13, 10, INFO, 5};

  private LevelNames() {}

  /** Returns the severity number of {@code text[from, to)}, ignoring case; 0 if it is unknown. */
  public static int severity(byte[] text, int from, int to) {
    int begin = from;
    int end = to;
    while (begin < end && JsonCursor.isSpace(text[begin])) {
      begin++;
    }
    while (begin < end && JsonCursor.isSpace(text[end - 1])) {
      end--;
    }
    return end - begin > LENGTH_MAX
        ? 0
        : severity(new String(text, begin, end - begin, ISO_8859_1));
  }

  private static int severity(String name) {
    int last = name.length() - 1;
    // OpenTelemetry's short names, such as ERROR2
    if (last > 0 && name.charAt(last) >= '1' && name.charAt(last) <= '4') {
      int first = severity(name.substring(0, last));
      return first % 4 == 1 ? first + name.charAt(last) - '1' : 0;
    }
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "trace", "trac", "trc", "trce", "verbose", "vrb", "finest", "finer" -> 1;
      case "debug", "debu", "dbg", "dbug", "fine" -> 5;
      case "info", "inf", "information", "informational" -> INFO;
      case "notice" -> 10;
      case "warn", "warning", "wrn" -> 13;
      case "error", "erro", "eror", "err", "severe", "fail" -> 17;
      case "fatal",
          "fata",
          "ftl",
          "critical",
          "crit",
          "alert",
          "emergency",
          "emerg",
          "panic",
          "dpanic" ->
          21;
      default -> 0;
    };
  }

  /** Returns the severity number of a syslog priority, which may include a facility. */
  public static int ofSyslog(int priority) {
    return OF_SYSLOG[priority % OF_SYSLOG.length];
  }

  /** Returns the severity number of a letter of glog or MongoDB, or of MongoDB's D1 to D5; or 0. */
  public static int ofLetter(byte[] text, int from, int to) {
    boolean hasDigit = to - from == 2 && text[from] == 'D' && Character.isDigit(text[from + 1]);
    int index = to - from == 1 || hasDigit ? "DIWEF".indexOf(text[from]) : -1;
    return index < 0 ? 0 : 5 + 4 * index;
  }

  /** Returns the severity number of a numeric pino or bunyan level, where 30 is info. */
  static int severity(long level) {
    return level % 10 != 0 || level < 10 || level > 60 ? 0 : (int) level / 10 * 4 - 3;
  }
}
