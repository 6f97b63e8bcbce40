package io.heliograph.logindex.substring;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A text as one case-folded byte, a <i>symbol</i>, per code point. The symbols of a substring are a
 * substring of the text's symbols, also if the two differ in case. The mapping is part of the
 * on-disk format. Immutable.
 */
final class Symbols {

  /** The class of ASCII letters, digits, {@code _}, {@code .}, {@code -} and all non-ASCII. */
  static final int TOKEN = 0;

  /** The class of ASCII letters, digits, {@code _} and {@code .}. */
  static final int IDENTIFIER = 1;

  static final int DIGIT = 2;

  /** The class of the letters after {@code f}, and all non-ASCII. */
  static final int NON_HEX_LETTER = 3;

  private static final int CLASS_COUNT = 4;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** The bits that one long has for each class. */
  private static final int LANE = Long.SIZE / CLASS_COUNT;

  private static final byte SEPARATOR = ' ';

  /** Stands for invalid UTF-8, whose length in code points depends on the decoder. */
  private static final int REPLACEMENT = 0xfffd;

  private static final byte[] OF_ASCII = new byte[128];

  /** For each symbol, the lowest bit of the lane of each of its classes. */
  private static final long[] CLASSES = new long[256];

  static {
    for (int ascii = 0; ascii < OF_ASCII.length; ascii++) {
      OF_ASCII[ascii] = (byte) Character.toLowerCase(ascii);
    }
    for (int symbol = 0; symbol < CLASSES.length; symbol++) {
      CLASSES[symbol] = classes(symbol);
    }
  }

  /** Padded with zeros, which belong to no class, to whole blocks and one more long. */
  private final byte[] symbols;

  /** For each block of 64 positions, and an empty one at the end, a bit set per class. */
  private final long[] positions;

  Symbols(String text) {
    symbols = new byte[Math.ceilDiv(text.length(), Long.SIZE) * Long.SIZE + Long.BYTES];
    positions = new long[(blockCount() + 1) * CLASS_COUNT];
    fold(text);
    for (int from = 0; from < text.length(); from += LANE) {
      classify(from);
    }
  }

  private static long classes(int symbol) {
    boolean isDigit = symbol >= '0' && symbol <= '9';
    boolean isLetter = symbol >= 'a' && symbol <= 'z';
    boolean isIdentifier = isDigit || isLetter || symbol == '_' || symbol == '.';
    return bit(TOKEN, isIdentifier || symbol == '-' || symbol >= 0x80)
        | bit(IDENTIFIER, isIdentifier)
        | bit(DIGIT, isDigit)
        | bit(NON_HEX_LETTER, (isLetter && symbol > 'f') || symbol >= 0x80);
  }

  private static long bit(int symbolClass, boolean isMember) {
    return isMember ? 1L << (LANE * symbolClass) : 0;
  }

  private void fold(String text) {
    int count = 0;
    int at = 0;
    while (at < text.length()) {
      int codePoint = text.codePointAt(at);
      symbols[count++] = codePoint < OF_ASCII.length ? OF_ASCII[codePoint] : ofNonAscii(codePoint);
      at += Character.charCount(codePoint);
    }
  }

  /** Seven bits are enough to keep most letters of one alphabet apart. */
  private static byte ofNonAscii(int codePoint) {
    if (codePoint == REPLACEMENT || Character.getType(codePoint) == Character.SURROGATE) {
      return SEPARATOR;
    }
    int folded = Character.toLowerCase(Character.toUpperCase(codePoint));
    return (byte) (folded < 0x80 ? folded : 0x80 | (folded ^ (folded >>> 7) ^ (folded >>> 14)));
  }

  private void classify(int from) {
    long lanes = 0;
    for (int i = 0; i < LANE; i++) {
      lanes |= CLASSES[symbols[from + i] & 0xff] << i;
    }
    for (int symbolClass = 0; symbolClass < CLASS_COUNT; symbolClass++) {
      long lane = (lanes >>> (LANE * symbolClass)) & ((1L << LANE) - 1);
      positions[from / Long.SIZE * CLASS_COUNT + symbolClass] |= lane << (from % Long.SIZE);
    }
  }

  /** The symbols; read-only. */
  byte[] array() {
    return symbols;
  }

  /** One to eight symbols as a number. */
  long packed(int from, int count) {
    return (long) LONGS.get(symbols, from) << (Long.SIZE - Byte.SIZE * count);
  }

  /** The number of blocks of 64 positions. */
  int blockCount() {
    return symbols.length / Long.SIZE;
  }

  /**
   * One bit for each position of a block: whether the symbol {@code ahead} positions later is in
   * the class.
   */
  long positions(int symbolClass, int block, int ahead) {
    int at = block * CLASS_COUNT + symbolClass;
    return ahead == 0
        ? positions[at]
        : (positions[at] >>> ahead) | (positions[at + CLASS_COUNT] << (Long.SIZE - ahead));
  }
}
