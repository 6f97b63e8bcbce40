package io.heliograph.storage.page;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Compares short runs of bytes as overlapping words. Most attribute keys and values are short, and
 * {@link Arrays#equals} mispredicts a branch for their varying lengths.
 */
final class ShortCompare {

  private static final int WORDS_BYTES_MAX = 4 * Long.BYTES;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private ShortCompare() {}

  /** Whether two ranges of the same length, which must be within their arrays, are equal. */
  static boolean equals(byte[] left, int leftFrom, byte[] right, int rightFrom, int length) {
    if (length >= Long.BYTES && length <= WORDS_BYTES_MAX) {
      int last = length - Long.BYTES;
      int second = Math.min(Long.BYTES, last);
      int third = last - second;
      return (difference(left, leftFrom, right, rightFrom)
              | difference(left, leftFrom + second, right, rightFrom + second)
              | difference(left, leftFrom + third, right, rightFrom + third)
              | difference(left, leftFrom + last, right, rightFrom + last))
          == 0;
    }
    if (length < Long.BYTES
        && leftFrom <= left.length - Long.BYTES
        && rightFrom <= right.length - Long.BYTES) {
      return (difference(left, leftFrom, right, rightFrom) & ~(-1L << (Byte.SIZE * length))) == 0;
    }
    return Arrays.equals(left, leftFrom, leftFrom + length, right, rightFrom, rightFrom + length);
  }

  private static long difference(byte[] left, int leftAt, byte[] right, int rightAt) {
    return (long) LONG.get(left, leftAt) ^ (long) LONG.get(right, rightAt);
  }
}
