package io.heliograph.receiver.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** A case-insensitive key pattern in which {@code *} matches any characters. Immutable. */
final class KeyGlob {

  /** The literal parts between the stars, in lower case. */
  private final byte[][] parts;

  KeyGlob(String glob) {
    parts = Arrays.stream(glob.split("\\*", -1)).map(KeyGlob::fold).toArray(byte[][]::new);
  }

  /** Converts a string to lower-case UTF-8, independently of the locale and of adjacent letters. */
  static byte[] fold(String text) {
    StringBuilder folded = new StringBuilder(text.length());
    text.codePoints()
        .forEach(c -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
    return folded.toString().getBytes(UTF_8);
  }

  static int foldAscii(byte character) {
    return character >= 'A' && character <= 'Z' ? character | 0x20 : character & 0xFF;
  }

  /** Whether a key that ends with this byte, in lower case, can match. */
  boolean mayEndWith(int character) {
    byte[] last = parts[parts.length - 1];
    return last.length == 0 || (last[last.length - 1] & 0xFF) == character;
  }

  /**
   * @param key a key whose non-ASCII letters are already {@linkplain #fold folded}
   */
  boolean matches(byte[] key, int from, int to) {
    byte[] last = parts[parts.length - 1];
    int end = to - last.length;
    if (end < from || !has(key, end, last)) {
      return false;
    }
    if (parts.length == 1) {
      return end == from;
    }
    int index = from + parts[0].length;
    if (index > end || !has(key, from, parts[0])) {
      return false;
    }
    for (int i = 1; i < parts.length - 1 && index <= end; i++) {
      while (index + parts[i].length <= end && !has(key, index, parts[i])) {
        index++;
      }
      index += parts[i].length;
    }
    return index <= end;
  }

  private static boolean has(byte[] key, int index, byte[] part) {
    for (int i = 0; i < part.length; i++) {
      if (foldAscii(key[index + i]) != (part[i] & 0xFF)) {
        return false;
      }
    }
    return true;
  }
}
