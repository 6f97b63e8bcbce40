package io.heliograph.base.encoding;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Packs unsigned numbers of one width, 0 to 64 bits, without padding and lowest bit first: number
 * {@code i} of width {@code w} is at bits {@code [i*w, i*w + w)} of the little-endian bytes.
 * Intended for blocks of at most a few thousand numbers.
 */
public final class BitPacking {

  /** Widths up to this one fit into one unaligned 64-bit word at any bit offset. */
  public static final int ONE_WORD_WIDTH = 57;

  /** Four numbers of up to this width fit into one such word. */
  public static final int FOUR_IN_WORD_WIDTH = 14;

  public static final int SIXTEEN_IN_WORD_WIDTH = 4;

  public static final int FOUR = 4;

  /** By width: a word with 16 numbers that are 1. */
  private static final long[] SIXTEEN_ONES = {
    0, 0xffffL, 0x5555_5555L, 0x2492_4924_9249L, 0x1111_1111_1111_1111L
  };

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private BitPacking() {}

  /** The number of bits needed to represent a number. */
  public static int width(long number) {
    return Long.SIZE - Long.numberOfLeadingZeros(number);
  }

  public static int sizeBytes(int count, int width) {
    return (int) (((long) count * width + 7) >>> 3);
  }

  private static long mask(int width) {
    return width == Long.SIZE ? -1L : (1L << width) - 1;
  }

  /** Appends the low {@code width} bits of each of {@code numbers[from, from + count)}. */
  public static void pack(long[] numbers, int from, int count, int width, ByteOutput out) {
    if (width == 0) {
      return;
    }
    int sizeBytes = sizeBytes(count, width);
    // The last word is written whole.
    byte[] target = out.reserve(sizeBytes + Long.BYTES);
    int at = out.length();
    long mask = mask(width);
    long word = 0;
    int used = 0;
    for (int i = from; i < from + count; i++) {
      long number = numbers[i] & mask;
      word |= number << used;
      used += width;
      if (used >= Long.SIZE) {
        LONG.set(target, at, word);
        at += Long.BYTES;
        used -= Long.SIZE;
        word = used == 0 ? 0 : number >>> (width - used);
      }
    }
    LONG.set(target, at, word);
    out.advance(sizeBytes);
  }

  /** Reads a bit width, stored in one byte. */
  public static int readWidth(ByteInput in) {
    int width = in.u8();
    if (width > Long.SIZE) {
      throw new CorruptBytesException("invalid bit width: " + width + " (expected: 0 to 64)");
    }
    return width;
  }

  /** Unpacks into {@code numbers[from, from + count)}, adding {@code base} to each number. */
  public static void unpack(
      ByteInput in, long[] numbers, int from, int count, int width, long base) {
    int start = in.skip(sizeBytes(count, width));
    unpack(in.array(), start, numbers, from, count, width, base);
  }

  /** Unpacks numbers that start at {@code bytes[start]}. */
  public static void unpack(
      byte[] bytes, int start, long[] numbers, int from, int count, int width, long base) {
    if (width == 0) {
      Arrays.fill(numbers, from, from + count, base);
      return;
    }
    int wholeWordCount = inWholeWords(bytes, start, count, width);
    if (width <= FOUR_IN_WORD_WIDTH) {
      unpackFours(bytes, start, numbers, from, wholeWordCount, width, base);
    } else {
      unpackOnes(bytes, start, numbers, from, wholeWordCount, width, base);
    }
    for (int i = wholeWordCount; i < count; i++) {
      numbers[from + i] = base + at(bytes, start, i, width);
    }
  }

  /**
   * Unpacks deltas and stores their running sums, starting from {@code numbers[from - 1]}. Does
   * both in one pass, because a second pass would cost as much as the unpacking.
   */
  public static void unpackSums(
      ByteInput in, long[] numbers, int from, int count, int width, long base) {
    int start = in.skip(sizeBytes(count, width));
    byte[] bytes = in.array();
    int wholeWordCount = inWholeWords(bytes, start, count, width);
    if (width <= FOUR_IN_WORD_WIDTH) {
      sumFours(bytes, start, numbers, from, wholeWordCount, width, base);
    } else {
      sumOnes(bytes, start, numbers, from, wholeWordCount, width, base);
    }
    for (int i = wholeWordCount; i < count; i++) {
      long difference = base + at(bytes, start, i, width);
      numbers[from + i] = numbers[from + i - 1] + difference;
    }
  }

  /**
   * Returns how many numbers, rounded down to a multiple of four, can be read with whole-word
   * loads. Numbers near the end of the array cannot, and are read with {@link #at}.
   */
  public static int inWholeWords(byte[] bytes, int start, int count, int width) {
    int available = bytes.length - Long.BYTES + 1 - start;
    if (width > ONE_WORD_WIDTH || available <= 0) {
      return 0;
    }
    int wholeWordCount =
        available >= sizeBytes(count, width) ? count : Byte.SIZE * available / width;
    return wholeWordCount & -FOUR;
  }

  /** The 64 bits at {@code bytes[at]}. */
  public static long word(byte[] bytes, int at) {
    return (long) LONG.get(bytes, at);
  }

  private static void unpackFours(
      byte[] bytes, int start, long[] numbers, int from, int count, int width, long base) {
    long mask = mask(width);
    int end = from + count;
    for (int to = from, bit = 0; to < end; to += FOUR, bit += FOUR * width) {
      long word = word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      numbers[to] = base + (word & mask);
      numbers[to + 1] = base + ((word >>> width) & mask);
      numbers[to + 2] = base + ((word >>> (2 * width)) & mask);
      numbers[to + 3] = base + ((word >>> (3 * width)) & mask);
    }
  }

  private static void sumFours(
      byte[] bytes, int start, long[] numbers, int from, int count, int width, long base) {
    long mask = mask(width);
    int end = from + count;
    long sum = numbers[from - 1];
    for (int to = from, bit = 0; to < end; to += FOUR, bit += FOUR * width) {
      long word = word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      sum += base + (word & mask);
      numbers[to] = sum;
      sum += base + ((word >>> width) & mask);
      numbers[to + 1] = sum;
      sum += base + ((word >>> (2 * width)) & mask);
      numbers[to + 2] = sum;
      sum += base + ((word >>> (3 * width)) & mask);
      numbers[to + 3] = sum;
    }
  }

  private static void unpackOnes(
      byte[] bytes, int start, long[] numbers, int from, int count, int width, long base) {
    long mask = mask(width);
    int end = from + count;
    for (int to = from, bit = 0; to < end; to++, bit += width) {
      numbers[to] = base + ((word(bytes, start + (bit >>> 3)) >>> (bit & 7)) & mask);
    }
  }

  private static void sumOnes(
      byte[] bytes, int start, long[] numbers, int from, int count, int width, long base) {
    long mask = mask(width);
    int end = from + count;
    long sum = numbers[from - 1];
    for (int to = from, bit = 0; to < end; to++, bit += width) {
      sum += base + ((word(bytes, start + (bit >>> 3)) >>> (bit & 7)) & mask);
      numbers[to] = sum;
    }
  }

  /**
   * Unpacks some of 64 numbers that are all {@linkplain #inWholeWords in whole words}, as {@code
   * number * step + base}.
   *
   * @param selected bit {@code i} selects number {@code i}
   */
  public static void select(
      byte[] bytes,
      int start,
      int width,
      long selected,
      long[] target,
      int at,
      long step,
      long base) {
    long mask = mask(width);
    int to = at;
    for (long rest = selected; rest != 0; rest &= rest - 1) {
      int bit = Long.numberOfTrailingZeros(rest) * width;
      target[to++] = ((word(bytes, start + (bit >>> 3)) >>> (bit & 7)) & mask) * step + base;
    }
  }

  /**
   * Looks up a flag for each of up to 64 numbers, without unpacking them into an array.
   *
   * @param width at most {@link #FOUR_IN_WORD_WIDTH}
   * @param flags 0 or 1 for each number, at its value plus {@code base}
   * @return the flag of number {@code i} in bit {@code i}
   */
  public static long flags(byte[] bytes, int start, int count, int width, byte[] flags, int base) {
    int wholeWordCount = inWholeWords(bytes, start, count, width);
    int mask = (int) mask(width);
    long found = 0;
    for (int i = 0, bit = 0; i < wholeWordCount; i += FOUR, bit += FOUR * width) {
      long word = word(bytes, start + (bit >>> 3)) >>> (bit & 7);
      int four = flags[base + ((int) word & mask)];
      word >>>= width;
      four += flags[base + ((int) word & mask)] << 1;
      word >>>= width;
      four += flags[base + ((int) word & mask)] << 2;
      word >>>= width;
      four += flags[base + ((int) word & mask)] << 3;
      found |= (long) four << i;
    }
    for (int i = wholeWordCount; i < count; i++) {
      found |= (long) flags[base + (int) at(bytes, start, i, width)] << i;
    }
    return found;
  }

  /**
   * Compares 64 numbers with one value, 16 in each step.
   *
   * <p>For example, with a width of 3 the word {@code 010 101 010} becomes {@code 000 111 000} by
   * XOR with the repeated value 2. Adding {@code 011} to the low bits of each number then carries
   * into its top bit unless they are zero, and never into the next number.
   *
   * @param start the array must have 8 bytes after the numbers
   * @param width 1 to {@link #SIXTEEN_IN_WORD_WIDTH}
   * @return bit {@code i} is set if number {@code i} equals the value
   */
  public static long equalTo(byte[] bytes, int start, int width, long value) {
    long ones = SIXTEEN_ONES[width];
    long top = ones << (width - 1);
    long low = top - ones;
    long repeated = ones * value;
    long found = 0;
    for (int step = 0; step < FOUR; step++) {
      long other = word(bytes, start + 2 * width * step) ^ repeated;
      found |= Long.compress(~(((other & low) + low) | other), top) << (16 * step);
    }
    return found;
  }

  /** Number {@code index} of the packed numbers that begin at {@code bytes[start]}. */
  public static long at(byte[] bytes, int start, int index, int width) {
    long bit = (long) index * width;
    int first = start + (int) (bit >>> 3);
    int shift = (int) (bit & 7);
    if (first >= bytes.length - Long.BYTES) {
      return atEnd(bytes, first, shift, width);
    }
    long number = word(bytes, first) >>> shift;
    if (width > ONE_WORD_WIDTH && shift > 0) {
      // The number may extend into the byte after the word.
      number |= (long) bytes[first + Long.BYTES] << (Long.SIZE - shift);
    }
    return number & mask(width);
  }

  /** Reads a number byte by byte, near the end of the array. */
  private static long atEnd(byte[] bytes, int first, int shift, int width) {
    long number = 0;
    int at = first;
    for (int bits = -shift; bits < width; bits += Byte.SIZE) {
      long next = bytes[at++] & 0xffL;
      number |= bits < 0 ? next >>> -bits : next << bits;
    }
    return number & mask(width);
  }
}
