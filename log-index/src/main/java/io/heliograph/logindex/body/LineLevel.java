package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.EscapedText;
import io.heliograph.base.text.JsonCursor;
import io.heliograph.storage.filter.VisibleText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects the level of a log line, either under a JSON or logfmt key or as a word before the
 * message, as in {@code 09:30:00.123 [main] WARN} and {@code [error]}. Level names inside a
 * message, URL or other value are ignored.
 */
final class LineLevel {

  /** Number of leading bytes to read. The level appears early in a line. */
  private static final int HEAD_BYTES = 1_024;

  /** A level without a key must be among this many leading words. */
  private static final int LEADING_WORDS = 8;

  /** A syslog message begins with 8 times its facility plus its severity, at most 191. */
  private static final Pattern PRIORITY = Pattern.compile("<(0?\\d?\\d|1[0-8]\\d|19[01])>");

  private LineLevel() {}

  /** Returns the severity number of the line's level, or 0 if it has none. */
  static int of(byte[] text, int from, int to) {
    int end = Math.min(to, from + HEAD_BYTES);
    int priority = from < end && text[from] == '<' ? ofPriority(text, from, end) : 0;
    // Forwarders give every line of a program the priority info or notice, whatever it says.
    if (priority > 0 && priority != LevelNames.INFO && priority != LevelNames.INFO + 1) {
      return priority;
    }
    Bytes shown = VisibleText.hides(text, from, end) ? VisibleText.shown(text, from, end) : null;
    int size = shown == null ? 0 : shown.length();
    int level =
        shown == null ? ofShown(text, from, end, to) : ofShown(shown.unsafeArray(), 0, size, size);
    return level > 0 ? level : priority;
  }

  private static int ofPriority(byte[] text, int from, int end) {
    Matcher priority = PRIORITY.matcher(start(text, from, end));
    return priority.lookingAt() ? LevelNames.ofSyslog(Integer.parseInt(priority.group(1))) : 0;
  }

  private static String start(byte[] text, int from, int end) {
    return new String(text, from, Math.min(end - from, 24), ISO_8859_1);
  }

  private static int ofShown(byte[] text, int from, int end, int lineEnd) {
    int words = 0;
    LevelWord word = new LevelWord(text, from, end);
    int at = from;
    while (at < end) {
      if (text[at] == '"') {
        at = Math.max(at, EscapedText.closingQuote(text, at + 1, end)) + 1;
      } else if (text[at] == '{' && JsonFields.begins(text, at, end) && text[at + 1] != '}') {
        return JsonLevel.of(text, at, end, lineEnd, FormatLevel.ofBody());
      } else if (LevelWord.isNoBreakSpace(text, at, end)) {
        words++;
        at += 2;
      } else if (!isWordByte(text[at])) {
        words += JsonCursor.isSpace(text[at]) && !isPadding(text, from, at) ? 1 : 0;
        at++;
      } else {
        int stop = at;
        while (stop < end && isWordByte(text[stop]) && !LevelWord.isNoBreakSpace(text, stop, end)) {
          stop++;
        }
        boolean isKey = stop < end && text[stop] == '=';
        int level =
            isKey
                ? ofPair(text, from, at, stop, end)
                : words < LEADING_WORDS ? word.severity(at, stop) : 0;
        if (level > 0) {
          return level;
        }
        word.skip(at);
        at = isKey ? endOfValue(text, stop + 1, end) : stop;
      }
    }
    return 0;
  }

  /** Consecutive spaces count as one. */
  private static boolean isPadding(byte[] text, int from, int at) {
    return at > from && text[at - 1] == ' ';
  }

  private static boolean isWordByte(byte character) {
    return character < 0 || Character.isLetterOrDigit(character) || "_.-@".indexOf(character) >= 0;
  }

  private static boolean isLetter(byte character) {
    return character < 0 || Character.isLetter(character);
  }

  private static int ofPair(byte[] text, int from, int key, int equals, int end) {
    if (!isAfter(" \t[({,;|", text, from, key) || !LevelKeys.isLevel(text, key, equals)) {
      return 0;
    }
    int value = equals + 1;
    int stop = endOfValue(text, value, end);
    boolean isQuoted = stop - value > 1 && text[value] == '"' && text[stop - 1] == '"';
    return isQuoted
        ? LevelNames.severity(text, value + 1, stop - 1)
        : LevelNames.severity(text, value, endOfWord(text, value, stop));
  }

  private static int endOfWord(byte[] text, int from, int to) {
    int at = from;
    while (at < to && isLetter(text[at])) {
      at++;
    }
    return at;
  }

  private static int endOfValue(byte[] text, int from, int end) {
    if (from < end && text[from] == '"') {
      int close = EscapedText.closingQuote(text, from + 1, end);
      return close < 0 ? end : close + 1;
    }
    int at = from;
    while (at < end && !JsonCursor.isSpace(text[at]) && text[at] != '|') {
      at++;
    }
    return at;
  }

  private static boolean isAfter(String delimiters, byte[] text, int from, int at) {
    return at == from || delimiters.indexOf(text[at - 1]) >= 0;
  }
}
