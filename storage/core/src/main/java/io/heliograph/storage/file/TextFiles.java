package io.heliograph.storage.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;

/** Text as editors and shells save it. Thread-safe. */
public final class TextFiles {

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private TextFiles() {}

  /**
   * The text of a file, without a byte order mark. It is UTF-16 if it has that mark or a zero in
   * its first character, else UTF-8 if it can be, else Latin-1.
   */
  public static String decode(byte[] bytes) {
    String text = withMark(bytes);
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }

  private static String withMark(byte[] bytes) {
    if (bytes.length >= 2) {
      int first = Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
      if (first == 0xFEFF || bytes[0] == 0) {
        return new String(bytes, UTF_16BE);
      }
      if (first == 0xFFFE || bytes[1] == 0) {
        return new String(bytes, UTF_16LE);
      }
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return new String(bytes, ISO_8859_1);
    }
  }
}
