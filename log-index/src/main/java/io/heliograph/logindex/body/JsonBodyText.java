package io.heliograph.logindex.body;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.EscapedText;
import java.util.HexFormat;

/** Handles quoted strings in JSON and logfmt. */
public final class JsonBodyText {

  /** Printable ASCII characters that writers escape, some of them only for HTML safety. */
  private static final String OFTEN_ESCAPED = "\"\\<>&'=+`";

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private JsonBodyText() {}

  /**
   * Whether no JSON writer escapes the character. Words of such characters appear literally in the
   * body, so the index contains them. Escapes of such characters are not decoded.
   */
  static boolean isPlain(int character) {
    return character >= ' ' && character < 0x7f && OFTEN_ESCAPED.indexOf(character) < 0;
  }

  /** Whether all characters of a string are plain, that is, never escaped. */
  public static boolean isPlain(String text) {
    return text.chars().allMatch(JsonBodyText::isPlain);
  }

  /** The escape of a control character in a line, without its backslash: n, or u001B. */
  public static String escape(int control) {
    int index = "\b\t\n\f\r".indexOf(control);
    return index < 0 ? "u00" + HEX.toHexDigits((byte) control) : "" + "btnfr".charAt(index);
  }

  /** Unescapes {@code source[from, to)}, which contains a backslash. */
  static Bytes unescaped(byte[] source, int from, int to) {
    return Bytes.utf8(EscapedText.decode(source, from, to, code -> !isPlain(code)));
  }
}
