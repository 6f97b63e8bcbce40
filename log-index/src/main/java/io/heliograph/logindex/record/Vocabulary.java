package io.heliograph.logindex.record;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.table.LongMap;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Reduces the strings of a page to their distinct tokens, so that words and n-grams cost time per
 * distinct token and not per row. Reusable; confined to one thread.
 *
 * <p>A token is a maximal sequence of the bytes {@code #$%-.;}, digits, and those from {@code @}
 * upwards. No word, escape or n-gram contains any other byte, or depends on it.
 */
final class Vocabulary implements TextSink {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOW_BITS = 0x0101010101010101L;
  private static final long HIGH_BITS = 0x8080808080808080L;

  /** Moves the high bit of each byte of a long into its highest byte. */
  private static final long GATHER = 0x0002040810204081L;

  /** A token of up to this many bytes is compared as two longs, padded with zeros. */
  private static final int SHORT_BYTES = 2 * Long.BYTES;

  /** The masks of the two longs, for each length of a short token. */
  private static final long[] MASKS = new long[2 * (SHORT_BYTES + 1)];

  private static final int CACHE_BITS = 14;
  private static final int INITIAL_BYTES = 1 << 12;
  private static final int RETAINED_BYTES_MAX = 1 << 20;

  static {
    for (int length = 0; length <= SHORT_BYTES; length++) {
      MASKS[2 * length] = lowBytes(length);
      MASKS[2 * length + 1] = lowBytes(Math.max(0, length - Long.BYTES));
    }
  }

  /** A direct-mapped cache. A token that was evicted is added again, which only costs time. */
  private final long[] shortTokens = new long[2 << CACHE_BITS];

  private BytesDictionary longTokens = new BytesDictionary();
  private ByteOutput tokens = new ByteOutput(INITIAL_BYTES);

  private static long lowBytes(int count) {
    return count >= Long.BYTES ? -1 : (1L << (Byte.SIZE * count)) - 1;
  }

  /** Adds the tokens of a string. */
  @Override
  public void text(byte[] utf8, int offset, int length) {
    if (utf8.length - (offset + length) >= SHORT_BYTES) {
      split(utf8, offset, offset + length);
    } else {
      split(Arrays.copyOfRange(utf8, offset, offset + length + SHORT_BYTES), 0, length);
    }
  }

  /** Reads up to {@link #SHORT_BYTES} past {@code to}. */
  private void split(byte[] text, int from, int to) {
    int start = -1;
    for (int block = from; block < to; block += Long.SIZE) {
      long inToken = tokenBytes(text, block, Math.min(Long.SIZE, to - block));
      long edges = inToken ^ ((inToken << 1) | (start < 0 ? 0 : 1));
      for (; edges != 0; edges &= edges - 1) {
        int edge = block + Long.numberOfTrailingZeros(edges);
        if (start < 0) {
          start = edge;
        } else {
          add(text, start, edge - start);
          start = -1;
        }
      }
    }
    if (start >= 0) {
      add(text, start, to - start);
    }
  }

  /** One bit for each of 1 to 64 bytes: whether it belongs to a token. */
  private static long tokenBytes(byte[] text, int from, int count) {
    long bits = 0;
    for (int at = 0; at < count; at += Long.BYTES) {
      long bytes = (long) LONGS.get(text, from + at);
      long ascii = bytes & ~HIGH_BITS;
      // Each bound either begins or ends a range of token bytes.
      long inRanges =
          atLeast(ascii, '#')
              ^ atLeast(ascii, '&')
              ^ atLeast(ascii, '-')
              ^ atLeast(ascii, '/')
              ^ atLeast(ascii, '0')
              ^ atLeast(ascii, ':')
              ^ atLeast(ascii, ';')
              ^ atLeast(ascii, '<')
              ^ atLeast(ascii, '@');
      bits |= ((((inRanges | bytes) & HIGH_BITS) * GATHER) >>> (Long.SIZE - Byte.SIZE)) << at;
    }
    return bits & (-1L >>> (Long.SIZE - count));
  }

  /** Sets the high bit of each of eight ASCII bytes that is at least {@code bound}. */
  private static long atLeast(long ascii, char bound) {
    return ascii + (0x80 - bound) * LOW_BITS;
  }

  private void add(byte[] text, int offset, int length) {
    if (length <= SHORT_BYTES ? addShort(text, offset, length) : addLong(text, offset, length)) {
      tokens.bytes(text, offset, length);
      tokens.u8(' ');
    }
  }

  private boolean addShort(byte[] text, int offset, int length) {
    long first = (long) LONGS.get(text, offset) & MASKS[2 * length];
    long second = (long) LONGS.get(text, offset + Long.BYTES) & MASKS[2 * length + 1];
    long hash = (first + second * LongMap.MULTIPLIER) * LongMap.MULTIPLIER;
    int slot = 2 * (int) (hash >>> (Long.SIZE - CACHE_BITS));
    if (shortTokens[slot] == first && shortTokens[slot + 1] == second) {
      return false;
    }
    shortTokens[slot] = first;
    shortTokens[slot + 1] = second;
    return true;
  }

  private boolean addLong(byte[] text, int offset, int length) {
    int known = longTokens.size();
    return longTokens.add(text, offset, length) == known;
  }

  /** Each token at least once, followed by a space; read-only. */
  ByteOutput tokens() {
    return tokens;
  }

  /** Removes all tokens, and releases the memory that an unusually large page needed. */
  void clear() {
    Arrays.fill(shortTokens, 0);
    if (tokens.length() > RETAINED_BYTES_MAX) {
      longTokens = new BytesDictionary();
      tokens = new ByteOutput(INITIAL_BYTES);
    } else {
      longTokens.clear();
      tokens.clear();
    }
  }
}
