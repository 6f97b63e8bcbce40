package io.heliograph.logindex.body;

import io.heliograph.storage.filter.EscapedText;
import io.heliograph.storage.page.Bytes;

/** Strings between quotation marks, as JSON and logfmt write them. */
public final class JsonText {

  /** Printable ASCII that some writers escape all the same, for the sake of HTML. */
  private static final String OFTEN_ESCAPED = "\"\\<>&'=+`";

  private JsonText() {}

  /**
   * Whether a character stands for itself in every writer's text. So the words of a text of such
   * characters are words of the body that holds it, and the index knows them; an escape of such a
   * character is left as it is.
   */
  static boolean isPlain(int character) {
    return character >= ' ' && character < 0x7f && OFTEN_ESCAPED.indexOf(character) < 0;
  }

  /** Whether all characters of a text stand for themselves. */
  public static boolean isPlain(String text) {
    return text.chars().allMatch(JsonText::isPlain);
  }

  /** The text that {@code source[from, to)}, which has a backslash, stands for. */
  static Bytes unescaped(byte[] source, int from, int to) {
    return Bytes.utf8(EscapedText.decode(source, from, to, code -> !isPlain(code)));
  }
}
