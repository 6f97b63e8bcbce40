package io.heliograph.logindex.pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.logindex.body.LevelNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A field at the start of a template, which may belong to its {@link LineHeader}. Strings have one
 * character per byte. Immutable.
 *
 * @param gap the spaces and pipes after the field
 * @param end the position after the gap
 */
record HeaderField(Kind kind, String text, String gap, int end) {
  enum Kind {
    /** Wildcards with punctuation: a time, or the ID of a process. */
    NUMBER,
    LEVEL,
    /** A word in capitals, such as KERNEL or [BUY]. */
    TAG,
    /** Other text in square brackets, such as a thread. */
    BRACKETS,
    /** Only punctuation. */
    DASH,
    /** A program with its process ID: {@code sshd[7]:}. */
    PROCESS,
    /** Other text that ends with a colon. */
    LABEL,
    /** Only letters. */
    WORD,
    /** Letters with digits or punctuation: a host or a logger. */
    NAME
  }

  private static final int FIELDS_MAX = 14;

  /** A field has no quotes or equals signs, except in brackets. Those can nest once. */
  private static final Pattern FIELD =
      Pattern.compile(
          "\\G(?:(\\[[^\\[\\]\\n]*+(?:\\[[^\\[\\]\\n]*+][^\\[\\]\\n]*+)*+])(?!:)|[^\\s|=\"]++(?![=\"]))([ \\t|]*+)");

  /**
   * A level may be qualified, as in LOG_INFO and app.INFO, or have a process, as in [*: INFO/main].
   */
  private static final Pattern LEVEL =
      Pattern.compile(
          "(?:\\[\\xff[^A-Za-z]*|[\\[<]|LOG_)? *(?:[a-z_]+[.:])?([A-Za-z]+)(?:/.*]| *[\\]>]?):?");

  private static final Pattern TAG = Pattern.compile("\\[?[A-Z_ ]+]?");
  private static final Pattern WORD = Pattern.compile("[A-Za-z\\x80-\\xfe]+[,.;]?");
  private static final Pattern NO_LETTERS = Pattern.compile("[^A-Za-z\\x80-\\xfe]+");

  /** The leading fields of a template. Its last field is always part of the message. */
  static List<HeaderField> split(String template) {
    List<HeaderField> fields = new ArrayList<>();
    Matcher field = FIELD.matcher(template);
    boolean followsNumber = false;
    while (fields.size() < FIELDS_MAX && field.find() && field.end() < template.length()) {
      String text = template.substring(field.start(), field.start(2));
      Kind kind =
          isLevel(text, followsNumber)
              ? Kind.LEVEL
              : kindOf(text, field.start(1) >= 0, fields.isEmpty());
      fields.add(new HeaderField(kind, text, field.group(2), field.end()));
      followsNumber = kind == Kind.NUMBER;
    }
    return fields;
  }

  private static boolean isLevel(String text, boolean followsNumber) {
    if (text.length() == 1) {
      return followsNumber && "VDIWEF".contains(text);
    }
    Matcher level = LEVEL.matcher(text);
    return level.matches()
        && LevelNames.severity(text.getBytes(ISO_8859_1), level.start(1), level.end(1)) > 0
        && (followsNumber || level.start(1) > 0 || Character.isUpperCase(text.charAt(1)));
  }

  private static Kind kindOf(String text, boolean isBracketed, boolean isFirst) {
    if (TAG.matcher(text).matches()) {
      return Kind.TAG;
    }
    if (NO_LETTERS.matcher(text).matches() && (isFirst || !isBracketed)) {
      return text.indexOf(TextRuns.WILDCARD & 0xff) >= 0 ? Kind.NUMBER : Kind.DASH;
    }
    if (isBracketed) {
      return Kind.BRACKETS;
    }
    if (text.endsWith(":")) {
      return text.endsWith("]:") ? Kind.PROCESS : Kind.LABEL;
    }
    return WORD.matcher(text).matches() ? Kind.WORD : Kind.NAME;
  }
}
