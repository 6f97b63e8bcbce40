package io.heliograph.logindex.body;

import static io.heliograph.base.text.JsonCursor.isSpace;

import io.heliograph.base.text.LogfmtCursor;
import java.util.function.IntPredicate;

/**
 * Finds the values at a path in a string that contains {@code key=value} pairs. A value is quoted,
 * is JSON, or extends to the next space, excluding a trailing comma or semicolon. A pipe or an
 * escaped control character also separates pairs: {@code side=buy|qty=5}. Confined to one thread.
 */
final class LogfmtFields {

  private final BodyPath path;
  private final BodySyntax syntax;
  private final JsonFields json;
  private final ValueSink sink;
  private final LogfmtCursor cursor = new LogfmtCursor();

  /** Whether a delimiter precedes the current key, so that one can also end its value. */
  private boolean isDelimited;

  /** Whether the current key is the first after a space. */
  private boolean startsWord;

  LogfmtFields(BodyPath path, BodySyntax syntax, JsonFields json, ValueSink sink) {
    this.path = path;
    this.syntax = syntax;
    this.json = json;
    this.sink = sink;
  }

  void read(byte[] text, int from, int end) {
    IntPredicate endsValue = at -> endsValue(text, at, end);
    cursor.begin(text, from, end);
    while (cursor.nextKeyInText()) {
      int word = cursor.keyStart();
      int equals = cursor.keyStop();
      int key = afterDelimiters(text, word, equals);
      int position = path.after(0, text, keyStart(text, word, equals), equals);
      startsWord = position != BodyPath.ELSEWHERE && (word == from || isSpace(text[word - 1]));
      if (position == BodyPath.ELSEWHERE && key > word) {
        position = path.after(0, text, key, equals);
      }
      isDelimited = key > word;
      value(text, end, position, endsValue);
    }
  }

  private int afterDelimiters(byte[] text, int from, int to) {
    for (int at = to - 1; at >= from; at--) {
      int end = syntax.delimiterEnd(text, at, to);
      if (end > at) {
        return end;
      }
    }
    return from;
  }

  /**
   * A delimiter can be part of a value, as in {@code flags=a|b}, unless another pair follows it.
   */
  private boolean endsValue(byte[] text, int at, int end) {
    int key = syntax.delimiterEnd(text, at, end);
    if (key == at) {
      return false;
    }
    int next = key;
    while (next < end
        && (Character.isLetterOrDigit(text[next]) || "_.-".indexOf(text[next]) >= 0)) {
      next++;
    }
    return next > key
        ? next < end && text[next] == '='
        : isDelimited && (next == end || isSpace(text[next]));
  }

  /* The start of the first key, after any punctuation such as an opening bracket. */
  private static int keyStart(byte[] text, int from, int to) {
    int at = from;
    while (at < to && text[at] >= 0 && !Character.isLetterOrDigit(text[at]) && text[at] != '_') {
      at++;
    }
    return at;
  }

  private void value(byte[] text, int end, int position, IntPredicate endsValue) {
    int from = cursor.keyStop() + 1;
    if (cursor.quoted()) {
      if (position != BodyPath.ELSEWHERE) {
        json.text(text, cursor.start(), cursor.stop(), position, 0);
      }
    } else if (from < end && !isSpace(text[from]) && JsonFields.begins(text, from, end)) {
      cursor.skipTo(json.read(text, from, end, position, 0));
    } else {
      cursor.unquoted(endsValue);
      if (position != BodyPath.ELSEWHERE && path.endsAt(position)) {
        readUnquoted(text, from, withoutComma(text, from, cursor.stop()));
        if (startsWord) {
          readUnsplit(text, from, cursor.stop(), end);
        }
      }
    }
  }

  /** In {@code filter=a|b=c}, the value may also be all of {@code a|b=c}, so the key has both. */
  private void readUnsplit(byte[] text, int from, int delimiter, int end) {
    int to = delimiter;
    while (to < end && !isSpace(text[to])) {
      to++;
    }
    if (to > delimiter) {
      readUnquoted(text, from, withoutComma(text, from, to));
    }
  }

  private void readUnquoted(byte[] text, int from, int to) {
    if (!Scalars.read(text, from, to, sink)) {
      sink.text(text, from, to - from);
    }
  }

  private static int withoutComma(byte[] text, int from, int to) {
    return to > from && (text[to - 1] == ',' || text[to - 1] == ';') ? to - 1 : to;
  }
}
