package io.heliograph.alerting.yaml;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;

/**
 * Text in the encodings that YAML allows: UTF-8, UTF-16 and UTF-32. Code pages are refused, not
 * guessed: a rule with a wrong letter in a label's value would never fire. Thread-safe.
 */
public final class UnicodeText {

  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private UnicodeText() {}

  /**
   * The text of a file, without a byte order mark.
   *
   * @throws YamlException with the place of the first byte that is not of the encoding
   */
  public static String decode(byte[] bytes) {
    Charset encoding = encodingOf(bytes);
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    boolean isMalformed = encoding.newDecoder().decode(in, out, true).isError();
    String text = out.flip().toString();
    if (isMalformed) {
      throw new YamlException(endOf(text), problem(encoding, in.get()));
    }
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }

  /** By the byte order mark, or by the zeros of a first character that is ASCII. */
  private static Charset encodingOf(byte[] bytes) {
    if (bytes.length < 2) {
      return UTF_8;
    }
    int first = Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort());
    if (first == 0xFEFF || bytes[0] == 0) {
      return first == 0 ? UTF_32BE : UTF_16BE;
    }
    if (first == 0xFFFE || bytes[1] == 0) {
      return bytes.length >= 4 && bytes[2] == 0 && bytes[3] == 0 ? UTF_32LE : UTF_16LE;
    }
    return UTF_8;
  }

  private static String problem(Charset encoding, byte first) {
    String found =
        encoding.equals(UTF_8)
            ? "Latin-1, Windows-1252 or another code page"
            : encoding + " that is cut or damaged";
    return "encoding: %s, by the byte 0x%02X (expected: UTF-8 or UTF-16)".formatted(found, first);
  }

  private static Place endOf(String text) {
    int lineBreaks = (int) text.chars().filter(letter -> letter == '\n').count();
    return new Place(lineBreaks + 1, text.length() - text.lastIndexOf('\n'));
  }
}
