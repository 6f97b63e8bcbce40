package io.heliograph.logindex.body;

import static io.heliograph.base.text.JsonCursor.afterSpace;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.EscapedText;
import io.heliograph.base.text.JsonCursor;
import io.heliograph.storage.filter.VisibleText;

/** Detects the log level of a JSON object: a string or number under a known level key. */
public final class JsonLevel {

  /** The key of the nested object in which some programs put logging metadata. */
  private static final String LOG = "log";

  private JsonLevel() {}

  /**
   * Reads the object at {@code from}, which may be truncated.
   *
   * @param headEnd where to stop, unless the level of the object's format may come later
   * @return the severity number; 0 if there is none
   */
  public static int of(byte[] text, int from, int headEnd, int to, FormatLevel format) {
    return of(text, from, headEnd, to, true, format);
  }

  /**
   * @param isOutermost whether the object is the whole record
   */
  private static int of(
      byte[] text, int from, int headEnd, int to, boolean isOutermost, FormatLevel format) {
    int end = headEnd;
    JsonCursor cursor = new JsonCursor();
    cursor.begin(text, from + 1, end);
    while (cursor.key() && afterSpace(text, cursor.position(), end) < end) {
      int value = afterSpace(text, cursor.position(), end);
      boolean hasLevel = format.key(text, cursor.start(), cursor.stop());
      end = format.mayComeLate() ? to : end;
      int level = format.confirmedNumber();
      if (hasLevel) {
        level = ofValue(text, value, end, format);
      } else if (isOutermost
          && text[value] == '{'
          && LevelKeys.is(LOG, text, cursor.start(), cursor.stop())) {
        level = of(text, value, end, end, false, format.nested());
      }
      if (level > 0) {
        return level;
      }
      cursor.begin(text, value, end);
      cursor.skipUnchecked();
      if (cursor.accept('}')) {
        return format.severity(true);
      }
      // Any byte passes as the comma.
      cursor.begin(text, Math.min(cursor.position() + 1, end), end);
    }
    return format.severity(false);
  }

  private static int ofValue(byte[] text, int from, int end, FormatLevel format) {
    if (text[from] != '"') {
      return format.number(number(text, from, end));
    }
    int close = EscapedText.closingQuote(text, from + 1, end);
    if (close < 0) {
      return 0;
    }
    if (!EscapedText.hasEscapes(text, from + 1, close)) {
      return format.text(text, from + 1, close);
    }
    // Some programs colour the level in JSON, too.
    Bytes name = JsonBodyText.unescaped(text, from + 1, close);
    Bytes shown = VisibleText.shown(name.unsafeArray(), 0, name.length());
    return format.text(shown.unsafeArray(), 0, shown.length());
  }

  /** Returns -1 for anything but a small whole number. */
  private static int number(byte[] text, int from, int end) {
    int at = from;
    int number = 0;
    while (at < end && text[at] >= '0' && text[at] <= '9' && at - from < 3) {
      number = number * 10 + text[at++] - '0';
    }
    return at > from && at < end && ",} \t\r\n".indexOf(text[at]) >= 0 ? number : -1;
  }
}
