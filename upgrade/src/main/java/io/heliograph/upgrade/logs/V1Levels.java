package io.heliograph.upgrade.logs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.text.EscapedText;
import io.heliograph.base.text.JsonCursor;
import io.heliograph.logindex.body.FormatLevel;
import io.heliograph.logindex.body.JsonFields;
import io.heliograph.logindex.body.JsonLevel;
import io.heliograph.logindex.body.LevelKeys;
import io.heliograph.logindex.body.LevelNames;
import io.heliograph.logindex.body.RecordLevel;
import io.heliograph.storage.filter.VisibleText;
import io.heliograph.wire.Slice;
import io.heliograph.wire.log.LogRecordView;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the level of a record without a severity number by {@link TextRules#V1}. */
final class V1Levels {

  private static final int HEAD_BYTES = 1_024;
  private static final int LEADING_WORDS = 8;
  private static final int INFO = 9;

  private static final Pattern PRIORITY = Pattern.compile("<(0?\\d?\\d|1[0-8]\\d|19[01])>");
  private static final Pattern MONGO_COMPONENT = Pattern.compile(" +([A-Z_]{2,}|-) +\\[");

  private static final Pattern LATER_NAME =
      Pattern.compile("(?i)\\s*(trac|debu|erro|eror|fata|dpanic)[1-4]*\\s*");

  private final byte[] text;
  private final int from;
  private final int end;

  private V1Levels(byte[] text, int from, int end) {
    this.text = text;
    this.from = from;
    this.end = end;
  }

  static int of(LogRecordView sent) {
    Slice name = sent.severityText();
    if (!name.isEmpty()) {
      return ofName(name.array(), name.offset(), name.end());
    }
    int level = RecordLevel.of(sent.attributes(), format());
    if (level > 0 || !sent.bodyMessage().isPresent()) {
      return level;
    }
    Slice body = sent.body().content();
    return switch (sent.body().type()) {
      case STRING -> ofLine(body.array(), body.offset(), body.end());
      case KVLIST -> RecordLevel.of(sent.body().kvlist(), format());
      default -> 0;
    };
  }

  /** Whether only later rules know a level of this name. */
  static boolean isLaterName(String name) {
    return LATER_NAME.matcher(name).matches();
  }

  private static int ofName(byte[] text, int from, int to) {
    return isLaterName(new String(text, from, to - from, ISO_8859_1))
        ? 0
        : LevelNames.severity(text, from, to);
  }

  /** A number under a level key is a level in any data, not only beside a logger's other keys. */
  private static FormatLevel format() {
    return FormatLevel.ofMetadata(V1Levels::ofName);
  }

  private static int ofLine(byte[] text, int from, int to) {
    V1Levels head = new V1Levels(text, from, Math.min(to, from + HEAD_BYTES));
    Matcher syslog = PRIORITY.matcher(head.ahead(from));
    int priority = syslog.lookingAt() ? LevelNames.ofSyslog(Integer.parseInt(syslog.group(1))) : 0;
    if (priority > 0 && priority != INFO && priority != INFO + 1) {
      return priority;
    }
    int level;
    if (VisibleText.hides(text, from, head.end)) {
      byte[] shown = VisibleText.shown(text, from, head.end).toArray();
      level = new V1Levels(shown, 0, shown.length).find(shown.length);
    } else {
      level = head.find(to);
    }
    return level > 0 ? level : priority;
  }

  private int find(int lineEnd) {
    int words = 0;
    boolean hasName = false;
    int at = from;
    while (at < end) {
      if (text[at] == '"') {
        at = Math.max(at, EscapedText.closingQuote(text, at + 1, end)) + 1;
      } else if (text[at] == '{' && JsonFields.begins(text, at, end)) {
        return JsonLevel.of(text, at, end, lineEnd, format());
      } else if (!isWordByte(text[at])) {
        words += JsonCursor.isSpace(text[at++]) ? 1 : 0;
      } else {
        int stop = skip(at, end, V1Levels::isWordByte);
        boolean isKey = stop < end && text[stop] == '=';
        int level =
            isKey ? ofPair(at, stop) : words < LEADING_WORDS ? ofWord(at, stop, hasName) : 0;
        if (level > 0) {
          return level;
        }
        hasName |= isLetter(text[at]);
        at = isKey ? endOfValue(stop + 1) : stop;
      }
    }
    return 0;
  }

  private int ofPair(int key, int equals) {
    if (!isAfter(" \t[({,;|", key) || !LevelKeys.isLevel(text, key, equals)) {
      return 0;
    }
    int value = equals + 1;
    int stop = endOfValue(value);
    return stop - value > 1 && text[value] == '"' && text[stop - 1] == '"'
        ? ofName(text, value + 1, stop - 1)
        : ofName(text, value, skip(value, stop, V1Levels::isLetter));
  }

  private int endOfValue(int value) {
    if (value < end && text[value] == '"') {
      int close = EscapedText.closingQuote(text, value + 1, end);
      return close < 0 ? end : close + 1;
    }
    return skip(value, end, next -> !JsonCursor.isSpace((byte) next));
  }

  /**
   * @param hasName whether a word other than a timestamp precedes this one
   */
  private int ofWord(int word, int stop, boolean hasName) {
    // Google's loggers begin a line with a letter and the date: E1002.
    if (word == from && stop - word == 5 && skip(word + 1, stop, Character::isDigit) == stop) {
      return text[word] == 'D' ? 0 : LevelNames.ofLetter(text, word, word + 1);
    }
    int letter = hasName || word == from ? 0 : LevelNames.ofLetter(text, word, stop);
    if (letter > 0 && MONGO_COMPONENT.matcher(ahead(stop)).lookingAt()) {
      return letter;
    }
    int next = stop < end ? text[stop] : ' ';
    boolean isBracketed = "]>\t".indexOf(next) >= 0 && isAfter("[<:\t", word);
    boolean isFirst = next == ':' && !hasName;
    boolean isUpperCase =
        skip(word, stop, Character::isUpperCase) == stop && isAfter(" \t[<(|*", word);
    return (isBracketed || isFirst || isUpperCase) && " \t]>)|*:,!".indexOf(next) >= 0
        ? ofName(text, word, stop)
        : 0;
  }

  private int skip(int start, int limit, IntPredicate isSkipped) {
    int at = start;
    while (at < limit && isSkipped.test(text[at])) {
      at++;
    }
    return at;
  }

  private boolean isAfter(String delimiters, int at) {
    return at == from || delimiters.indexOf(text[at - 1]) >= 0;
  }

  private String ahead(int start) {
    return new String(text, start, Math.min(end - start, 24), ISO_8859_1);
  }

  private static boolean isWordByte(int next) {
    return isLetter(next) || Character.isDigit(next) || "_.-@".indexOf(next) >= 0;
  }

  private static boolean isLetter(int next) {
    return next < 0 || Character.isLetter(next);
  }
}
