package io.heliograph.metricstore.series;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * MurmurHash3, in its 128-bit form for x64, with seed 0. It equals Guava's, which copies its input
 * through a stream, and took a tenth of the time to create a series.
 */
final class Murmur3 {

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long FIRST = 0x87c37b91114253d5L;
  private static final long SECOND = 0x4cf5ad432745937fL;

  private Murmur3() {}

  static long[] hash(byte[] bytes) {
    long low = 0;
    long high = 0;
    int at = 0;
    for (; at + 16 <= bytes.length; at += 16) {
      low = (Long.rotateLeft(low ^ mixLow((long) LONG.get(bytes, at)), 27) + high) * 5 + 0x52dce729;
      high =
          (Long.rotateLeft(high ^ mixHigh((long) LONG.get(bytes, at + 8)), 31) + low) * 5
              + 0x38495ab5;
    }
    low ^= mixLow(padded(bytes, at)) ^ bytes.length;
    high ^= mixHigh(padded(bytes, at + 8)) ^ bytes.length;
    long one = avalanche(low + high);
    long other = avalanche(low + 2 * high);
    return new long[] {one + other, one + 2 * other};
  }

  /** Up to eight bytes, with zeros for those beyond the end. */
  private static long padded(byte[] bytes, int from) {
    long word = 0;
    for (int at = Math.min(from + Long.BYTES, bytes.length) - 1; at >= from; at--) {
      word = word << Byte.SIZE | Byte.toUnsignedLong(bytes[at]);
    }
    return word;
  }

  private static long mixLow(long word) {
    return Long.rotateLeft(word * FIRST, 31) * SECOND;
  }

  private static long mixHigh(long word) {
    return Long.rotateLeft(word * SECOND, 33) * FIRST;
  }

  private static long avalanche(long word) {
    long mixed = (word ^ word >>> 33) * 0xff51afd7ed558ccdL;
    mixed = (mixed ^ mixed >>> 33) * 0xc4ceb9fe1a85ec53L;
    return mixed ^ mixed >>> 33;
  }
}
