package io.heliograph.logindex.pattern;

import io.heliograph.logindex.pattern.HeaderField.Kind;
import java.util.List;

/**
 * The fields that a logger writes before the message, in a template. Immutable.
 *
 * <p>Some fields only say where a line was written, such as its host and thread. These
 * <i>origins</i> would give one statement a pattern for each host. Others, such as the level and
 * the logger, belong to the statement. With {@code *} for a wildcard, the header {@code * web-a
 * INFO [main] shop.Cart -} is therefore masked as {@code * INFO [*] shop.Cart -}.
 *
 * <p>Masking a message's words would merge different statements, so a header needs two signs: an
 * early wildcard for its time, and then a level, a program as syslog writes it, or a bracket or
 * dash before any prose.
 *
 * @param length the number of bytes before the message; 0 if there is no header
 * @param masked the header without its origins, with one character per byte
 */
record LineHeader(int length, String masked) {
  private static final LineHeader NONE = new LineHeader(0, "");
  private static final String WILDCARD = Character.toString(TextRuns.WILDCARD & 0xff);

  /** The time is among this many leading fields. */
  private static final int TIME_FIELDS = 3;

  /** More plain words than these are a sentence. */
  private static final int WORDS_MAX = 3;

  static LineHeader of(String template) {
    List<HeaderField> fields = HeaderField.split(template);
    int last = lastField(fields);
    if (last < 0) {
      return NONE;
    }
    StringBuilder masked = new StringBuilder();
    int runStart = -1;
    for (int i = 0; i <= last; i++) {
      HeaderField field = fields.get(i);
      if (isBareOrigin(fields, i)) {
        // A date's wildcard also covers a host such as web123, so the number of fields can vary.
        runStart = runStart < 0 ? masked.length() : runStart;
        masked.setLength(runStart);
        masked.append(WILDCARD);
      } else {
        runStart = -1;
        masked.append(field.kind() == Kind.BRACKETS ? "[" + WILDCARD + "]" : field.text());
      }
      masked.append(field.gap());
    }
    return new LineHeader(fields.get(last).end(), masked.toString());
  }

  /** The index of the header's last field, or -1. */
  private static int lastField(List<HeaderField> fields) {
    boolean hasTime = false;
    int words = 0;
    int last = -1;
    for (int i = 0; i < fields.size() && words <= WORDS_MAX && (hasTime || i < TIME_FIELDS); i++) {
      Kind kind = fields.get(i).kind();
      if (hasTime && isProgram(fields, i)) {
        return kindAt(fields, i + 1) == Kind.LEVEL ? afterLevel(fields, i + 1) : i;
      }
      if (kind == Kind.LEVEL
          && (hasTime
              || kindAt(fields, i + 1) == Kind.NUMBER
              || kindAt(fields, i + 1) == Kind.BRACKETS)) {
        return afterLevel(fields, i);
      }
      if (kind == Kind.LABEL || (kind == Kind.WORD && !hasTime)) {
        break;
      }
      last =
          hasTime && words == 0 && last < 0 && (kind == Kind.BRACKETS || kind == Kind.DASH)
              ? i
              : last;
      words += kind == Kind.WORD ? 1 : 0;
      hasTime |= kind == Kind.NUMBER;
    }
    return last;
  }

  /** Without a process ID, the host must look like one: "5 orders rejected:" has no header. */
  private static boolean isProgram(List<HeaderField> fields, int i) {
    Kind before = kindAt(fields, i - 1);
    return kindAt(fields, i) == Kind.PROCESS
        || (kindAt(fields, i) == Kind.LABEL
            && (before == Kind.NUMBER
                || (before == Kind.NAME && kindAt(fields, i - 2) == Kind.NUMBER)));
  }

  /** Threads, request IDs and one logger can follow the level. */
  private static int afterLevel(List<HeaderField> fields, int level) {
    int last = level;
    boolean hasLogger = false;
    for (int i = level + 1; i < fields.size(); i++) {
      switch (fields.get(i).kind()) {
        case NUMBER -> {}
        case BRACKETS -> last = i;
        case LABEL, PROCESS -> {
          return hasLogger ? last : i;
        }
        case DASH -> {
          if (hasLogger) {
            return i;
          }
          last = i;
        }
        case NAME, WORD, TAG, LEVEL -> {
          if (hasLogger
              || (fields.get(i).kind() != Kind.NAME && kindAt(fields, i + 1) != Kind.DASH)) {
            return last;
          }
          hasLogger = true;
        }
      }
    }
    return last;
  }

  private static boolean isBareOrigin(List<HeaderField> fields, int i) {
    return switch (fields.get(i).kind()) {
      case NUMBER -> true;
      case NAME -> fields.subList(0, i).stream().noneMatch(field -> field.kind() == Kind.LEVEL);
      case WORD, TAG -> kindAt(fields, i + 1) == Kind.PROCESS;
      case BRACKETS, DASH, LABEL, LEVEL, PROCESS -> false;
    };
  }

  private static Kind kindAt(List<HeaderField> fields, int i) {
    return i >= 0 && i < fields.size() ? fields.get(i).kind() : Kind.WORD;
  }
}
