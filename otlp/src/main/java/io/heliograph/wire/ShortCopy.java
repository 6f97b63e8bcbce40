package io.heliograph.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Copies short runs of bytes as two words, which is faster than a call of System.arraycopy. */
final class ShortCopy {

  /** The maximum length that is copied as words. */
  static final int BYTES = 2 * Long.BYTES;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private ShortCopy() {}

  /**
   * Copies like System.arraycopy, but may overwrite {@link #BYTES} bytes starting at {@code to},
   * even if the length is smaller. Use it only to append.
   */
  static void append(byte[] source, int from, byte[] target, int to, int length) {
    if (Integer.compareUnsigned(length, BYTES) <= 0
        && from <= source.length - BYTES
        && to <= target.length - BYTES) {
      long first = (long) LONG.get(source, from);
      long second = (long) LONG.get(source, from + Long.BYTES);
      LONG.set(target, to, first);
      LONG.set(target, to + Long.BYTES, second);
    } else {
      System.arraycopy(source, from, target, to, length);
    }
  }
}
