package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.text.JsonCursor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether a word near the start of a line is its level. A level's name also occurs in
 * prose, so it counts only if its case or its punctuation makes it a field: {@code ERROR}, {@code
 * [error]} or {@code |Error|}, but not "an error occurred". Confined to one thread.
 */
final class LevelWord {
  private static final String OPENING = " \t[<(|*";
  private static final String CLOSING = " \t[]>)|*:,!";

  /**
   * Quill and syslog.h name a level LOG_ERROR, Monolog production.ERROR, and BusyBox daemon.err.
   */
  private static final Pattern QUALIFIED =
      Pattern.compile(
          "LOG_([A-Z]+)(?:_L\\d)?\\b|[a-z][\\w.-]*\\.([A-Z]+):|(?:kern|user|daemon|auth|authpriv|cron|local\\d)\\.([a-z]+) ");

  /**
   * A single letter needs its source after it: {@code W NETWORK [conn1]} of MongoDB, {@code E
   * Orders:} and {@code E/Orders(} of logcat. Telegraf writes {@code E!}.
   */
  private static final Pattern AFTER_LETTER =
      Pattern.compile(" +([A-Z_]{2,}|-) +\\[| [\\w.$/-]+ *: |/[\\w.$-]{2,} *(: |\\( *\\d)|! ");

  private static final int LOOK_AHEAD_BYTES = 64;

  private final byte[] text;
  private final int from;
  private final int end;

  /** Whether a word other than a timestamp or number has been seen. */
  private boolean hasName;

  LevelWord(byte[] text, int from, int end) {
    this.text = text;
    this.from = from;
    this.end = end;
  }

  /** Notes a word that is not the level. */
  void skip(int word) {
    hasName |= text[word] < 0 || Character.isLetter(text[word]);
  }

  /** Returns the severity number of {@code text[word, stop)}, or 0 if it is not the level. */
  int severity(int word, int stop) {
    if (!Character.isLetter(text[word])) {
      return 0;
    }
    if (word == from && isGlog(word, stop)) {
      return text[word] == 'D' ? 0 : LevelNames.ofLetter(text, word, word + 1);
    }
    if (stop - word == 1) {
      return hasName ? 0 : ofLetter(word);
    }
    int level = isField(word, stop) ? LevelNames.severity(text, word, stop) : 0;
    return level == 0 && OPENING.indexOf(at(word - 1)) >= 0 && mayBeQualified(word, stop)
        ? ofQualified(word)
        : level;
  }

  private boolean isField(int word, int stop) {
    int next = at(stop);
    if (isAll('A', 'Z', word, stop) && OPENING.indexOf(at(word - 1)) >= 0) {
      return CLOSING.indexOf(next) >= 0 || (next == '/' && !hasName);
    }
    boolean isEnclosed =
        "]>\t".indexOf(next) >= 0 && (word == from || "[<:\t".indexOf(at(word - 1)) >= 0);
    // After a timestamp, padding or the next field's punctuation shows that no sentence begins.
    boolean isColumn =
        word > from && next == ' ' && stop + 1 < end && " [-".indexOf(at(stop + 1)) >= 0;
    return isEnclosed
        || isBetween('[', ']', word, stop)
        || (!hasName && (next == ':' || isColumn || isBetween('|', '|', word, stop)));
  }

  /** Whether the word is alone between two characters, apart from padding. */
  private boolean isBetween(char opening, char closing, int word, int stop) {
    int before = word - 1;
    while (before > from && text[before] == ' ') {
      before--;
    }
    return at(before) == opening && at(JsonCursor.afterSpace(text, stop, end)) == closing;
  }

  private int ofLetter(int word) {
    int level = text[word] == 'V' ? 1 : LevelNames.ofLetter(text, word, word + 1);
    boolean mayBeProse = word == from && at(word + 1) == ' ';
    return level > 0
            && !mayBeProse
            && (isBetween('[', ']', word, word + 1)
                || AFTER_LETTER.matcher(ahead(word + 1)).lookingAt())
        ? level
        : 0;
  }

  /** Spares most words the regular expression. */
  private boolean mayBeQualified(int word, int stop) {
    int dot = stop - 1;
    while (dot > word && text[dot] != '.') {
      dot--;
    }
    return dot > word
        ? LevelNames.severity(text, dot + 1, stop) > 0
        : text[word] == 'L' && at(word + 3) == '_';
  }

  private int ofQualified(int word) {
    Matcher name = QUALIFIED.matcher(ahead(word));
    if (!name.lookingAt()) {
      return 0;
    }
    int group = name.start(1) >= 0 ? 1 : name.start(2) >= 0 ? 2 : 3;
    return LevelNames.severity(text, word + name.start(group), word + name.end(group));
  }

  /**
   * Google's loggers begin a line with a letter and the date: E1002 or E20261002, then the time.
   */
  private boolean isGlog(int word, int stop) {
    return (stop - word == 5 || (stop - word == 9 && at(stop + 3) == ':'))
        && isAll('0', '9', word + 1, stop);
  }

  private boolean isAll(char least, char greatest, int start, int stop) {
    for (int at = start; at < stop; at++) {
      if (text[at] < least || text[at] > greatest) {
        return false;
      }
    }
    return true;
  }

  private String ahead(int start) {
    return new String(text, start, Math.min(end - start, LOOK_AHEAD_BYTES), ISO_8859_1);
  }

  /** The byte at a position; a space outside the line, and for the bytes of a no-break space. */
  private int at(int position) {
    boolean isSpace =
        position < from
            || position >= end
            || isNoBreakSpace(text, position, end)
            || (position > from && isNoBreakSpace(text, position - 1, end));
    return isSpace ? ' ' : text[position];
  }

  static boolean isNoBreakSpace(byte[] text, int at, int end) {
    return text[at] == (byte) 0xc2 && at + 1 < end && text[at + 1] == (byte) 0xa0;
  }
}
