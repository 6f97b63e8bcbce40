package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;

/** Encodes columns of any length as a sequence of vectors. */
public final class VectorColumns {

  /** Maximum number of values to allocate before decoding the first one. */
  private static final int INITIAL_CAPACITY_MAX = 1 << 20;

  private VectorColumns() {}

  public static void encode(VectorEncoder encoder, long[] values, int count, ByteOutput out) {
    for (int from = 0; from < count; from += VectorEncoder.LENGTH) {
      encoder.encodeLongs(values, from, Math.min(VectorEncoder.LENGTH, count - from), out);
    }
  }

  /** Decodes {@code count} values. A corrupt count exhausts the input, not the memory. */
  public static long[] decode(VectorDecoder decoder, ByteInput in, int count) {
    long[] values = new long[Math.min(count, INITIAL_CAPACITY_MAX)];
    for (int from = 0; from < count; from += VectorEncoder.LENGTH) {
      if (from == values.length) {
        values = Arrays.copyOf(values, (int) Math.min(count, 2L * from));
      }
      decoder.decodeLongs(in, values, from, Math.min(VectorEncoder.LENGTH, count - from));
    }
    return values;
  }

  /** A column whose values are ints. */
  public static int[] decodeInts(VectorDecoder decoder, ByteInput in, int count) {
    long[] values = decode(decoder, in, count);
    int[] ints = new int[count];
    for (int i = 0; i < count; i++) {
      ints[i] = (int) values[i];
    }
    return ints;
  }
}
