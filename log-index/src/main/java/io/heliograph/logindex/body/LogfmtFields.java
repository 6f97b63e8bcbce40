package io.heliograph.logindex.body;

import io.heliograph.storage.filter.EscapedText;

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

  /** No closing quote follows this index, so later quotes are ordinary characters. */
  private int unclosedQuoteIndex;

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
    int at = from;
    unclosedQuoteIndex = end;
    while (at < end) {
      int word = at;
      while (at < end && !JsonFields.isSpace(text[at]) && text[at] != '=' && text[at] != '"') {
        at++;
      }
      if (at < end && text[at] == '=' && at > word) {
        int key = afterDelimiters(text, word, at);
        int position = path.after(0, text, keyStart(text, word, at), at);
        startsWord =
            position != BodyPath.ELSEWHERE && (word == from || JsonFields.isSpace(text[word - 1]));
        if (position == BodyPath.ELSEWHERE && key > word) {
          position = path.after(0, text, key, at);
        }
        isDelimited = key > word;
        at = value(text, at + 1, end, position);
      } else if (at < end && text[at] == '"') {
        at = Math.max(at, closingQuote(text, at, end)) + 1;
      } else {
        at++;
      }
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
        : isDelimited && (next == end || JsonFields.isSpace(text[next]));
  }

  /* The start of the first key, after any punctuation such as an opening bracket. */
  private static int keyStart(byte[] text, int from, int to) {
    int at = from;
    while (at < to && text[at] >= 0 && !Character.isLetterOrDigit(text[at]) && text[at] != '_') {
      at++;
    }
    return at;
  }

  private int value(byte[] text, int from, int end, int position) {
    int close = from < end && text[from] == '"' ? closingQuote(text, from, end) : -1;
    if (close >= 0) {
      if (position != BodyPath.ELSEWHERE) {
        json.text(text, from + 1, close, position, 0);
      }
      return close + 1;
    }
    if (from < end && !JsonFields.isSpace(text[from]) && JsonFields.begins(text, from, end)) {
      int after = json.value(text, from, end, position, 0);
      return after < 0 ? end : after;
    }
    int to = from;
    while (to < end && !JsonFields.isSpace(text[to]) && !endsValue(text, to, end)) {
      to++;
    }
    if (position != BodyPath.ELSEWHERE && path.endsAt(position)) {
      readUnquoted(text, from, withoutComma(text, from, to));
      if (startsWord) {
        readUnsplit(text, from, to, end);
      }
    }
    return to;
  }

  /** In {@code filter=a|b=c}, the value may also be all of {@code a|b=c}, so the key has both. */
  private void readUnsplit(byte[] text, int from, int delimiter, int end) {
    int to = delimiter;
    while (to < end && !JsonFields.isSpace(text[to])) {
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

  private int closingQuote(byte[] text, int from, int end) {
    int close = from < unclosedQuoteIndex ? EscapedText.closingQuote(text, from + 1, end) : -1;
    if (close < 0) {
      unclosedQuoteIndex = Math.min(unclosedQuoteIndex, from);
    }
    return close;
  }
}
