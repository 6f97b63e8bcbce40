package io.heliograph.logindex.body;

import io.heliograph.storage.filter.EscapedText;

/**
 * Finds the values at a path in a string that contains {@code key=value} pairs. A value is quoted,
 * is JSON, or extends to the next space, excluding a trailing comma or semicolon. Confined to one
 * thread.
 */
final class LogfmtFields {

  private final BodyPath path;
  private final JsonFields json;
  private final ValueSink sink;

  /** No closing quote follows this index, so later quotes are ordinary characters. */
  private int unclosedQuoteIndex;

  LogfmtFields(BodyPath path, JsonFields json, ValueSink sink) {
    this.path = path;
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
        at = value(text, at + 1, end, path.after(0, text, keyStart(text, word, at), at));
      } else if (at < end && text[at] == '"') {
        at = Math.max(at, closingQuote(text, at, end)) + 1;
      } else {
        at++;
      }
    }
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
    while (to < end && !JsonFields.isSpace(text[to])) {
      to++;
    }
    if (position != BodyPath.ELSEWHERE && path.endsAt(position)) {
      readUnquoted(text, from, withoutComma(text, from, to));
    }
    return to;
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
