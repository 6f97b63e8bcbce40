package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import java.util.Arrays;

/** Decodes the output of {@link VectorEncoder}. Confined to one thread. */
public final class VectorDecoder {

  private final long[] scratch = new long[MiniBlocks.SIZE];

  /** Decodes a vector of integers or times into {@code values[from, from + count)}. */
  public void decodeLongs(ByteInput in, long[] values, int from, int count) {
    int header = in.u8();
    Scheme scheme = Scheme.ofHeader(header);
    switch (scheme) {
      case CONST, LINEAR, FOR, DELTA, DELTA_FOR, DELTA2, GRID, RANGE ->
          IntegerVector.decode(in, scheme, (header & Scheme.FACTOR_FLAG) != 0, values, from, count);
      case DICT -> DictionaryVector.decode(in, values, from, count);
      case RAW -> getRaw(in, values, from, count);
      case XOR ->
          throw new CorruptBytesException("wrong vector scheme: XOR (expected: an integer scheme)");
    }
  }

  /** Decodes a vector of doubles into {@code bits[from, from + count)}. */
  public void decodeDoubles(ByteInput in, long[] bits, int from, int count) {
    int header = in.u8();
    switch (Scheme.ofHeader(header)) {
      case CONST -> Arrays.fill(bits, from, from + count, in.doubleBits());
      case LINEAR, FOR, DELTA, DELTA_FOR, DELTA2, GRID, RANGE ->
          DecimalVector.decode(in, header, bits, from, count, scratch);
      case DICT -> DictionaryVector.decode(in, bits, from, count);
      case XOR -> getXor(in, bits, from, count);
      case RAW -> getRaw(in, bits, from, count);
    }
  }

  private static void getXor(ByteInput in, long[] bits, int from, int count) {
    bits[from] = in.doubleBits();
    int shift = in.u8();
    MiniBlocks.decode(in, bits, from + 1, count - 1, MiniBlocks.Form.UNSIGNED, 0);
    for (int i = from + 1; i < from + count; i++) {
      bits[i] = bits[i - 1] ^ (bits[i] << shift);
    }
  }

  private static void getRaw(ByteInput in, long[] values, int from, int count) {
    for (int i = from; i < from + count; i++) {
      values[i] = in.u64();
    }
  }
}
