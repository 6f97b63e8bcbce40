package io.heliograph.base.encoding;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A fast, seeded 64-bit hash of byte strings. In-memory tables use a random per-process seed, so
 * that clients cannot craft collisions. Persisted hashes use fixed seeds.
 */
public final class ByteHash {

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private static final long MULTIPLIER_A = 0xa0761d6478bd642fL;
  private static final long MULTIPLIER_B = 0xe7037ed1a0b428dbL;

  private ByteHash() {}

  public static long hash(byte[] source, int offset, int length, long seed) {
    long hash = seed ^ MULTIPLIER_A;
    int at = offset;
    int end = offset + length;
    for (; at + 16 <= end; at += 16) {
      hash = absorb(source, at, hash);
    }
    if (at + 8 <= end) {
      hash = mix((long) LONG.get(source, at) ^ MULTIPLIER_B, hash);
      at += 8;
    }
    return mix(tail(source, at, end) ^ MULTIPLIER_B, hash ^ length);
  }

  /** Another hash, which is faster for hundreds of bytes because four multiplications overlap. */
  public static long wide(byte[] source, int offset, int length, long seed) {
    if (length < 64) {
      return hash(source, offset, length, seed);
    }
    long first = seed;
    long second = seed + MULTIPLIER_B;
    long third = seed + 2 * MULTIPLIER_B;
    long fourth = seed + 3 * MULTIPLIER_B;
    int end = offset + length;
    for (int next = offset; next < end; next += 64) {
      // The last block overlaps the one before, which saves the branches for a tail.
      int at = Math.min(next, end - 64);
      first = absorb(source, at, first);
      second = absorb(source, at + 16, second);
      third = absorb(source, at + 32, third);
      fourth = absorb(source, at + 48, fourth);
    }
    return hash(hash(first, second) + hash(third, fourth), length);
  }

  private static long absorb(byte[] source, int at, long hash) {
    return mix((long) LONG.get(source, at) ^ MULTIPLIER_A, (long) LONG.get(source, at + 8) ^ hash);
  }

  /** Hash of one 64-bit value. */
  public static long hash(long value, long seed) {
    return mix(value ^ MULTIPLIER_A, seed ^ MULTIPLIER_B);
  }

  /** Packs the last 0 to 7 bytes into one number. Four or more take two overlapping loads. */
  private static long tail(byte[] source, int from, int end) {
    int length = end - from;
    if (length >= 4) {
      return ((long) (int) INT.get(source, from) << Integer.SIZE) ^ (int) INT.get(source, end - 4);
    }
    if (length == 0) {
      return 0;
    }
    return ((source[from] & 0xffL) << 16)
        | ((source[from + (length >> 1)] & 0xffL) << 8)
        | (source[end - 1] & 0xffL);
  }

  private static long mix(long a, long b) {
    return (a * b) ^ Math.unsignedMultiplyHigh(a, b);
  }
}
