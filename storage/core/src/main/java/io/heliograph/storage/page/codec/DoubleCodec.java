package io.heliograph.storage.page.codec;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import java.util.Arrays;

/**
 * Encodes a column of doubles losslessly: as integers if all are whole numbers, through a
 * dictionary if they repeat, and otherwise as eight byte planes, which compress better than whole
 * values.
 */
public final class DoubleCodec {

  private static final int PLANES = 0;
  private static final int WHOLE = 1;
  private static final int DICTIONARY = 2;

  /** The average number of values per entry that makes a dictionary worthwhile. */
  private static final int VALUES_PER_ENTRY_MIN = 4;

  private DoubleCodec() {}

  public static ColumnEncoding encode(long[] bits, int count, SectionWriter out) {
    long[] wholeNumbers = out.scratch(count);
    if (toWholeNumbers(bits, count, wholeNumbers)) {
      out.integers(wholeNumbers, count);
      return ColumnEncoding.of(WHOLE);
    }
    long[] distinct = Arrays.copyOf(bits, count);
    int distinctCount = sortDistinct(distinct);
    if (distinctCount * VALUES_PER_ENTRY_MIN <= count) {
      writeDictionary(bits, count, distinct, distinctCount, out);
      return new ColumnEncoding(DICTIONARY, distinctCount, 0, 0);
    }
    writePlanes(bits, count, out);
    return ColumnEncoding.of(PLANES);
  }

  private static boolean toWholeNumbers(long[] bits, int count, long[] wholeNumbers) {
    for (int i = 0; i < count; i++) {
      wholeNumbers[i] = (long) Double.longBitsToDouble(bits[i]);
      if (Double.doubleToRawLongBits((double) wholeNumbers[i]) != bits[i]) {
        return false;
      }
    }
    return true;
  }

  private static int sortDistinct(long[] values) {
    Arrays.sort(values);
    int kept = 0;
    for (int i = 0; i < values.length; i++) {
      if (i == 0 || values[i] != values[kept - 1]) {
        values[kept++] = values[i];
      }
    }
    return kept;
  }

  private static void writeDictionary(
      long[] bits, int count, long[] distinct, int distinctCount, SectionWriter out) {
    out.integers(distinct, distinctCount);
    long[] ids = out.scratch(count);
    for (int i = 0; i < count; i++) {
      ids[i] = Arrays.binarySearch(distinct, 0, distinctCount, bits[i]);
    }
    out.integers(ids, count);
  }

  private static void writePlanes(long[] bits, int count, SectionWriter out) {
    ByteOutput body = out.body();
    for (int plane = 0; plane < 8; plane++) {
      byte[] target = body.reserve(count);
      int at = body.length();
      for (int i = 0; i < count; i++) {
        target[at + i] = (byte) (bits[i] >>> (8 * plane));
      }
      body.advance(count);
    }
    out.section(body);
  }

  /** Decodes the raw bits of the values. */
  public static long[] decode(int code, int distinctCount, SectionReader in, int count) {
    return switch (code) {
      case PLANES -> readPlanes(in.next(), count);
      case WHOLE -> toBits(IntegerCodec.decode(in.next(), count));
      case DICTIONARY -> readDictionary(in, distinctCount, count);
      default ->
          throw new CorruptBytesException("unknown double encoding: " + code + " (expected: 0-2)");
    };
  }

  private static long[] readPlanes(ByteInput section, int count) {
    long[] bits = new long[count];
    for (int plane = 0; plane < 8; plane++) {
      int start = section.skip(count);
      for (int i = 0; i < count; i++) {
        bits[i] |= (section.array()[start + i] & 0xffL) << (8 * plane);
      }
    }
    return bits;
  }

  private static long[] toBits(long[] wholeNumbers) {
    for (int i = 0; i < wholeNumbers.length; i++) {
      wholeNumbers[i] = Double.doubleToRawLongBits((double) wholeNumbers[i]);
    }
    return wholeNumbers;
  }

  private static long[] readDictionary(SectionReader in, int distinctCount, int count) {
    long[] distinct = IntegerCodec.decode(in.next(), distinctCount);
    long[] bits = IntegerCodec.decode(in.next(), count);
    for (int i = 0; i < count; i++) {
      bits[i] = distinct[Math.toIntExact(bits[i])];
    }
    return bits;
  }
}
