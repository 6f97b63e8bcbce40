package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.ZigZag;
import java.util.Arrays;
import java.util.Objects;

/**
 * Bit-packs integers in mini-blocks of 128. Each mini-block has its own bit width and patched
 * exceptions, so that an outlier does not widen the other values.
 *
 * <p>Confined to one thread.
 */
final class MiniBlocks {

  /*
   * A mini-block is
   *
   *   [base: signed varint, BASED only]
   *   header byte: bit 7 = exceptions follow; low bits 0..64 = width of every value, or
   *                64 + k = sparse: a bitmap of non-zero values, then those with width k
   *   packed low bits
   *   [count byte, positions (a byte each), high bits (a varint each)]
   *
   * Depending on the form, each unsigned number is the value itself, its zigzag encoding or its
   * offset from the base. The base is the minimum, or the second smallest value if it is cheaper to
   * store one low outlier as an exception (its offset wraps around to a very large number).
   */

  /** The number of values per mini-block; the last one of a stream may have fewer. */
  static final int SIZE = 128;

  /** The bits of the header byte that hold the width. */
  static final int WIDTH_MASK = 0x7F;

  private static final int EXCEPTIONS_FLAG = 0x80;
  private static final int SPARSE_BASE = 64;
  private static final int SPARSE_MAX_WIDTH = 63;

  /** How a value becomes an unsigned number. */
  enum Form {
    UNSIGNED,
    ZIGZAG,
    BASED
  }

  private final long[] numbers = new long[SIZE];
  private final long[] alternative = new long[SIZE];
  private final int[] widths = new int[65];
  private long base;
  private int bestHeader;

  /** The encoded size of {@code values[from, from + count)}. */
  int sizeBytes(long[] values, int from, int count, Form form) {
    int total = 0;
    for (int i = 0; i < count; i += SIZE) {
      total += plan(values, from + i, Math.min(SIZE, count - i), form);
    }
    return total;
  }

  void encode(long[] values, int from, int count, Form form, ByteOutput out) {
    for (int i = 0; i < count; i += SIZE) {
      int length = Math.min(SIZE, count - i);
      plan(values, from + i, length, form);
      if (form == Form.BASED) {
        out.zigzag(base);
      }
      out.u8(bestHeader);
      int width = bestHeader & WIDTH_MASK;
      if (width > SPARSE_BASE) {
        putSparse(length, width - SPARSE_BASE, out);
      } else {
        BitPacking.pack(numbers, 0, length, width, out);
      }
      if ((bestHeader & EXCEPTIONS_FLAG) != 0) {
        putExceptions(length, width, out);
      }
    }
  }

  /**
   * Decodes a stream.
   *
   * @param origin added to each value
   */
  static void decode(ByteInput in, long[] values, int from, int count, Form form, long origin) {
    for (int i = 0; i < count; i += SIZE) {
      decodeOne(in, values, from + i, Math.min(SIZE, count - i), form, origin);
    }
  }

  /**
   * Decodes deltas into running sums that continue from {@code values[from - 1]}.
   *
   * @param factor the factor by which the deltas were divided
   */
  static void decodeSums(ByteInput in, long[] values, int from, int count, Form form, long factor) {
    for (int i = 0; i < count; i += SIZE) {
      sumOne(in, values, from + i, Math.min(SIZE, count - i), form, factor);
    }
  }

  private static void sumOne(
      ByteInput in, long[] values, int from, int count, Form form, long factor) {
    long base = form == Form.BASED ? in.zigzag() : 0;
    int header = in.u8();
    if (form == Form.BASED && factor == 1 && header <= Long.SIZE) {
      BitPacking.unpackSums(in, values, from, count, header, base);
      return;
    }
    decodeNumbers(in, values, from, count, header, base);
    boolean isZigZag = form == Form.ZIGZAG;
    long sum = values[from - 1];
    for (int i = from; i < from + count; i++) {
      sum += factor * (isZigZag ? ZigZag.decode(values[i]) : values[i]);
      values[i] = sum;
    }
  }

  /**
   * Adds a stream of zigzag numbers to {@code values[from, from + count)}. Most mini-blocks of
   * residuals are all zeros.
   *
   * @param scratch must have room for a mini-block
   */
  static void add(ByteInput in, long[] values, int from, int count, long[] scratch) {
    for (int i = 0; i < count; i += SIZE) {
      addOne(in, values, from + i, Math.min(SIZE, count - i), scratch);
    }
  }

  private static void addOne(ByteInput in, long[] values, int from, int count, long[] scratch) {
    int header = in.u8();
    if (header == EXCEPTIONS_FLAG) {
      addExceptions(in, values, from, 0, true);
    } else if (header != 0) {
      decodeNumbers(in, scratch, 0, count, header, 0);
      for (int i = 0; i < count; i++) {
        values[from + i] += ZigZag.decode(scratch[i]);
      }
    }
  }

  private static void decodeOne(
      ByteInput in, long[] values, int from, int count, Form form, long origin) {
    long base = form == Form.BASED ? origin + in.zigzag() : origin;
    decodeNumbers(in, values, from, count, in.u8(), base);
    if (form == Form.ZIGZAG) {
      for (int i = from; i < from + count; i++) {
        values[i] = ZigZag.decode(values[i]);
      }
    }
  }

  /** Decodes the unsigned numbers after the header byte, and adds {@code base} to each. */
  static void decodeNumbers(
      ByteInput in, long[] values, int from, int count, int header, long base) {
    int width = header & WIDTH_MASK;
    if (width > SPARSE_BASE) {
      getSparse(in, values, from, count, width - SPARSE_BASE, base);
    } else {
      BitPacking.unpack(in, values, from, count, width, base);
    }
    if ((header & EXCEPTIONS_FLAG) != 0) {
      addExceptions(in, values, from, width, false);
    }
  }

  /** Sets the numbers, base and header for the cheapest encoding, and returns its size. */
  private int plan(long[] values, int from, int count, Form form) {
    return switch (form) {
      case UNSIGNED -> {
        System.arraycopy(values, from, numbers, 0, count);
        yield planNumbers(numbers, count);
      }
      case ZIGZAG -> {
        for (int i = 0; i < count; i++) {
          numbers[i] = ZigZag.encode(values[from + i]);
        }
        yield planNumbers(numbers, count);
      }
      case BASED -> planBased(values, from, count);
    };
  }

  private int planBased(long[] values, int from, int count) {
    long smallest = Long.MAX_VALUE;
    long secondSmallest = Long.MAX_VALUE;
    for (int i = from; i < from + count; i++) {
      long value = values[i];
      if (value < smallest) {
        secondSmallest = smallest;
        smallest = value;
      } else if (value < secondSmallest) {
        secondSmallest = value;
      }
    }
    int size = distances(values, from, count, smallest, numbers);
    int header = bestHeader;
    base = smallest;
    if (count > 2 && secondSmallest != smallest) {
      int otherSize = distances(values, from, count, secondSmallest, alternative);
      if (otherSize < size) {
        System.arraycopy(alternative, 0, numbers, 0, count);
        base = secondSmallest;
        return otherSize;
      }
    }
    bestHeader = header;
    return size;
  }

  private int distances(long[] values, int from, int count, long origin, long[] into) {
    for (int i = 0; i < count; i++) {
      into[i] = values[from + i] - origin;
    }
    return planNumbers(into, count) + ByteOutput.varintLength(ZigZag.encode(origin));
  }

  private int planNumbers(long[] unsigned, int count) {
    Arrays.fill(widths, 0);
    for (int i = 0; i < count; i++) {
      widths[BitPacking.width(unsigned[i])]++;
    }
    int widest = 64;
    while (widest > 0 && widths[widest] == 0) {
      widest--;
    }
    int best = 1 + BitPacking.sizeBytes(count, widest);
    bestHeader = widest;
    int exceptions = 0;
    for (int width = widest - 1; width >= 0; width--) {
      exceptions += widths[width + 1];
      int bytesPerException = 1 + (widest - width + 6) / 7;
      int size = 2 + BitPacking.sizeBytes(count, width) + exceptions * bytesPerException;
      if (size < best) {
        best = size;
        bestHeader = width | EXCEPTIONS_FLAG;
      }
    }
    int nonZero = count - widths[0];
    int sparse = 1 + BitPacking.sizeBytes(count, 1) + BitPacking.sizeBytes(nonZero, widest);
    if (sparse < best && widest > 0 && widest <= SPARSE_MAX_WIDTH) {
      best = sparse;
      bestHeader = SPARSE_BASE + widest;
    }
    return best;
  }

  private void putSparse(int count, int width, ByteOutput out) {
    int kept = 0;
    for (int i = 0; i < count; i++) {
      long number = numbers[i];
      alternative[i] = number == 0 ? 0 : 1;
      if (number != 0) {
        numbers[kept++] = number;
      }
    }
    BitPacking.pack(alternative, 0, count, 1, out);
    BitPacking.pack(numbers, 0, kept, width, out);
  }

  private static void getSparse(
      ByteInput in, long[] values, int from, int count, int width, long base) {
    int bitmap = in.skip(BitPacking.sizeBytes(count, 1));
    int nonZero = 0;
    for (int i = bitmap; i < in.position(); i++) {
      nonZero += Integer.bitCount(in.array()[i] & 0xFF);
    }
    // Unpack the non-zero values at the end, so that each only moves to a lower index.
    int end = from + count;
    int next = end - nonZero;
    Objects.checkFromToIndex(from, next, end);
    BitPacking.unpack(in, values, next, nonZero, width, base);
    Arrays.fill(values, from, next, base);
    for (int i = from; next < end; i += Byte.SIZE) {
      for (int bits = in.array()[bitmap++] & 0xFF; bits != 0; bits &= bits - 1) {
        long value = values[next];
        values[next++] = base;
        values[i + Integer.numberOfTrailingZeros(bits)] = value;
      }
    }
  }

  private void putExceptions(int count, int width, ByteOutput out) {
    int countPosition = out.length();
    out.u8(0);
    int exceptions = 0;
    for (int i = 0; i < count; i++) {
      if (numbers[i] >>> width != 0) {
        out.u8(i);
        exceptions++;
      }
    }
    out.array()[countPosition] = (byte) exceptions;
    for (int i = 0; i < count; i++) {
      if (numbers[i] >>> width != 0) {
        out.varint(numbers[i] >>> width);
      }
    }
  }

  /** Adds the high bits of exceptions, those above {@code width}. */
  private static void addExceptions(
      ByteInput in, long[] values, int from, int width, boolean isZigZag) {
    int exceptions = in.u8();
    int position = in.skip(exceptions);
    for (int i = 0; i < exceptions; i++) {
      long high = in.varint() << width;
      values[from + in.array()[position + i]] += isZigZag ? ZigZag.decode(high) : high;
    }
  }
}
