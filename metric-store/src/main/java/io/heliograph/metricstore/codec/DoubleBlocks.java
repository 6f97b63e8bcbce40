package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ZigZag;
import io.heliograph.metricstore.codec.MiniBlocks.Form;

/**
 * Decodes mini-blocks of integers directly to the bits of the doubles that they represent. An extra
 * pass over the values costs about as much as unpacking them, so common blocks are decoded in a
 * single pass.
 *
 * <p>Confined to one thread.
 */
final class DoubleBlocks {

  private final ByteInput in;
  private final long[] bits;
  private final double factor;
  private final double inversePower;

  /**
   * @param bits receives the bits of the doubles
   * @param pair the exponent pair; see {@link DecimalScaling}
   */
  DoubleBlocks(ByteInput in, long[] bits, int pair) {
    this.in = in;
    this.bits = bits;
    factor = DecimalScaling.factor(pair);
    inversePower = DecimalScaling.inversePower(pair);
  }

  /** Decodes a stream of numbers n that represent {@code origin + step * n}. */
  void decode(int from, int count, Form form, long origin, long step) {
    for (int i = 0; i < count; i += MiniBlocks.SIZE) {
      int length = Math.min(MiniBlocks.SIZE, count - i);
      long base = form == Form.BASED ? in.zigzag() : 0;
      int header = in.u8();
      int width = header & MiniBlocks.WIDTH_MASK;
      if (step == 1 && width <= BitPacking.ONE_WORD_WIDTH) {
        int packed = in.position();
        unpack(from + i, length, width, origin + base);
        if (width != header) {
          replaceExceptions(from + i, packed, width, origin + base);
        }
      } else {
        MiniBlocks.decodeNumbers(in, bits, from + i, length, header, base);
        convert(from + i, length, origin, step);
      }
    }
  }

  /** Decodes {@code first} and a stream of subsequent deltas that were divided by {@code step}. */
  void decodeSums(int from, int count, Form form, long first, long step) {
    bits[from] = toBits(DecimalScaling.ROUNDER_BITS + first);
    long sum = first;
    for (int i = 1; i < count; i += MiniBlocks.SIZE) {
      int length = Math.min(MiniBlocks.SIZE, count - i);
      long base = form == Form.BASED ? in.zigzag() : 0;
      int header = in.u8();
      if (form == Form.BASED && step == 1 && header <= BitPacking.ONE_WORD_WIDTH) {
        sum = unpackSums(from + i, length, header, base, sum);
      } else {
        MiniBlocks.decodeNumbers(in, bits, from + i, length, header, base);
        sum = convertSums(from + i, length, form == Form.ZIGZAG, sum, step);
      }
    }
  }

  /** Converts numbers n that represent {@code origin + step * n} to doubles, in place. */
  void convert(int from, int count, long origin, long step) {
    for (int i = from; i < from + count; i++) {
      bits[i] = toBits(DecimalScaling.ROUNDER_BITS + origin + step * bits[i]);
    }
  }

  private long convertSums(int from, int count, boolean isZigZag, long sum, long step) {
    for (int i = from; i < from + count; i++) {
      long number = bits[i];
      sum += step * (isZigZag ? ZigZag.decode(number) : number);
      bits[i] = toBits(DecimalScaling.ROUNDER_BITS + sum);
    }
    return sum;
  }

  private void unpack(int from, int count, int width, long base) {
    int start = in.skip(BitPacking.sizeBytes(count, width));
    int fastPathCount = BitPacking.inWholeWords(in.array(), start, count, width);
    if (width <= BitPacking.FOUR_IN_WORD_WIDTH) {
      unpackFours(start, from, fastPathCount, width, DecimalScaling.ROUNDER_BITS + base);
    } else {
      unpackOnes(start, from, fastPathCount, width, DecimalScaling.ROUNDER_BITS + base);
    }
    for (int i = fastPathCount; i < count; i++) {
      long number = BitPacking.at(in.array(), start, i, width);
      bits[from + i] = toBits(DecimalScaling.ROUNDER_BITS + base + number);
    }
  }

  /** Patches the values that exceed the bit width. Their low bits are at {@code packed}. */
  private void replaceExceptions(int from, int packed, int width, long base) {
    int exceptions = in.u8();
    int positions = in.skip(exceptions);
    for (int i = 0; i < exceptions; i++) {
      int at = in.array()[positions + i];
      long number = BitPacking.at(in.array(), packed, at, width) + (in.varint() << width);
      bits[from + at] = toBits(DecimalScaling.ROUNDER_BITS + base + number);
    }
  }

  private long unpackSums(int from, int count, int width, long base, long sum) {
    int start = in.skip(BitPacking.sizeBytes(count, width));
    int fastPathCount = BitPacking.inWholeWords(in.array(), start, count, width);
    long shifted = DecimalScaling.ROUNDER_BITS + sum;
    shifted =
        width <= BitPacking.FOUR_IN_WORD_WIDTH
            ? sumFours(start, from, fastPathCount, width, base, shifted)
            : sumOnes(start, from, fastPathCount, width, base, shifted);
    for (int i = fastPathCount; i < count; i++) {
      shifted += base + BitPacking.at(in.array(), start, i, width);
      bits[from + i] = toBits(shifted);
    }
    return shifted - DecimalScaling.ROUNDER_BITS;
  }

  private void unpackFours(int start, int from, int count, int width, long shifted) {
    byte[] bytes = in.array();
    long mask = (1L << width) - 1;
    int end = from + count;
    for (int to = from, bit = 0; to < end; to += BitPacking.FOUR, bit += BitPacking.FOUR * width) {
      long word = BitPacking.word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      bits[to] = toBits(shifted + (word & mask));
      word >>>= width;
      bits[to + 1] = toBits(shifted + (word & mask));
      word >>>= width;
      bits[to + 2] = toBits(shifted + (word & mask));
      word >>>= width;
      bits[to + 3] = toBits(shifted + (word & mask));
    }
  }

  private void unpackOnes(int start, int from, int count, int width, long shifted) {
    byte[] bytes = in.array();
    long mask = (1L << width) - 1;
    int end = from + count;
    for (int to = from, bit = 0; to < end; to++, bit += width) {
      long word = BitPacking.word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      bits[to] = toBits(shifted + (word & mask));
    }
  }

  private long sumFours(int start, int from, int count, int width, long base, long shifted) {
    byte[] bytes = in.array();
    long mask = (1L << width) - 1;
    int end = from + count;
    for (int to = from, bit = 0; to < end; to += BitPacking.FOUR, bit += BitPacking.FOUR * width) {
      long word = BitPacking.word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      shifted += base + (word & mask);
      bits[to] = toBits(shifted);
      word >>>= width;
      shifted += base + (word & mask);
      bits[to + 1] = toBits(shifted);
      word >>>= width;
      shifted += base + (word & mask);
      bits[to + 2] = toBits(shifted);
      word >>>= width;
      shifted += base + (word & mask);
      bits[to + 3] = toBits(shifted);
    }
    return shifted;
  }

  private long sumOnes(int start, int from, int count, int width, long base, long shifted) {
    byte[] bytes = in.array();
    long mask = (1L << width) - 1;
    int end = from + count;
    for (int to = from, bit = 0; to < end; to++, bit += width) {
      long word = BitPacking.word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      shifted += base + (word & mask);
      bits[to] = toBits(shifted);
    }
    return shifted;
  }

  /**
   * The bits of the double for an integer to which {@link DecimalScaling#ROUNDER_BITS} was added.
   */
  private long toBits(long shifted) {
    double quotient = Double.longBitsToDouble(shifted) - DecimalScaling.ROUNDER;
    return Double.doubleToRawLongBits(quotient * factor * inversePower);
  }
}
