package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.MiniBlocks.Form;

/**
 * Encodes vectors of up to 1,024 longs or double bits, each with the cheapest scheme.
 *
 * <p>Remembers the decimal exponent pair of the last vector of doubles, because adjacent vectors
 * tend to share it. Confined to one thread.
 */
public final class VectorEncoder {

  /*
   * Schemes for doubles are tried in this order: constant; decimal, first as integers, then with
   * the previous exponent pair, then with pairs found on a sample; dictionary, XOR and raw, if they
   * are smaller. Values are compared by their bits, so NaNs with different payloads differ, and so
   * do 0.0 and -0.0.
   */

  /** The maximum number of values in a vector. */
  public static final int LENGTH = 1024;

  private static final int NO_PAIR = -1;

  /** The previous pair is reused without a search if its cost grows by at most this factor. */
  private static final double REUSE_TOLERANCE = 1.03;

  private final Effort effort;
  private final IntegerVector integers = new IntegerVector();
  private final DecimalVector decimals = new DecimalVector();
  private final DictionaryVector dictionary = new DictionaryVector();
  private final MiniBlocks miniBlocks = new MiniBlocks();
  private final long[] vector = new long[LENGTH];
  private final long[] xorValues = new long[LENGTH];
  private int lastPair = NO_PAIR;
  private double lastBytesPerValue;
  private int xorShift;

  public VectorEncoder(Effort effort) {
    this.effort = effort;
  }

  /** Encodes {@code values[from, from + count)} as integers. */
  public void encodeLongs(long[] values, int from, int count, ByteOutput out) {
    encodeIntegers(values, from, count, false, out);
  }

  /** Encodes {@code values[from, from + count)}, which may be nearly linear. */
  public void encodeTimes(long[] values, int from, int count, ByteOutput out) {
    encodeIntegers(values, from, count, effort == Effort.FULL, out);
  }

  private void encodeIntegers(
      long[] values, int from, int count, boolean mayBeLinear, ByteOutput out) {
    System.arraycopy(values, from, vector, 0, count);
    int size =
        effort == Effort.FAST
            ? integers.planQuickly(vector, count)
            : integers.plan(vector, count, mayBeLinear);
    if (effort == Effort.FULL && integers.scheme() != Scheme.CONST) {
      int dictionarySize = dictionary.plan(vector, count, size);
      if (dictionarySize < size) {
        out.u8(Scheme.DICT.code());
        dictionary.encode(count, out);
        return;
      }
    }
    if (size > count * Long.BYTES) {
      putRaw(count, out);
      return;
    }
    out.u8(integers.scheme().code() | (integers.hasFactor() ? Scheme.FACTOR_FLAG : 0));
    integers.encode(vector, count, out);
  }

  /** Encodes the bits of doubles {@code bits[from, from + count)}. */
  public void encodeDoubles(long[] bits, int from, int count, ByteOutput out) {
    System.arraycopy(bits, from, vector, 0, count);
    if (IntegerVector.allEqual(vector, count)) {
      out.u8(Scheme.CONST.code());
      out.doubleBits(vector[0]);
      return;
    }
    int decimalSize = planDecimal(count);
    int dictionarySize =
        effort == Effort.FULL ? dictionary.plan(vector, count, decimalSize) : Integer.MAX_VALUE;
    int xorSize =
        effort == Effort.FULL || decimalSize == Integer.MAX_VALUE
            ? planXor(count)
            : Integer.MAX_VALUE;
    int minSize = Math.min(Math.min(decimalSize, dictionarySize), xorSize);
    if (minSize >= count * Long.BYTES) {
      putRaw(count, out);
    } else if (decimalSize == minSize) {
      decimals.encode(count, integers, miniBlocks, out);
    } else if (dictionarySize == minSize) {
      out.u8(Scheme.DICT.code());
      dictionary.encode(count, out);
    } else {
      putXor(count, out);
    }
  }

  private int planDecimal(int count) {
    if (effort == Effort.FAST) {
      return decimals.planQuickly(vector, count, integers, miniBlocks);
    }
    if (DecimalVector.areWhole(vector, count)) {
      return decimals.plan(vector, count, 0, integers, miniBlocks);
    }
    if (lastPair != NO_PAIR) {
      int size = decimals.plan(vector, count, lastPair, integers, miniBlocks);
      if (size <= lastBytesPerValue * REUSE_TOLERANCE * count) {
        return size;
      }
    }
    int best = Integer.MAX_VALUE;
    int bestPair = 0;
    for (int pair : decimals.candidates(vector, count)) {
      int size = decimals.plan(vector, count, pair, integers, miniBlocks);
      if (size < best) {
        best = size;
        bestPair = pair;
      }
    }
    lastPair = bestPair;
    lastBytesPerValue = (double) best / count;
    return decimals.plan(vector, count, bestPair, integers, miniBlocks);
  }

  private int planXor(int count) {
    long previous = vector[0];
    long any = 0;
    for (int i = 1; i < count; i++) {
      xorValues[i - 1] = vector[i] ^ previous;
      any |= xorValues[i - 1];
      previous = vector[i];
    }
    int shift = Long.numberOfTrailingZeros(any);
    for (int i = 0; i < count - 1; i++) {
      xorValues[i] >>>= shift;
    }
    xorShift = shift;
    return 2
        + ByteOutput.varintLength(Long.reverseBytes(vector[0]))
        + miniBlocks.sizeBytes(xorValues, 0, count - 1, Form.UNSIGNED);
  }

  private void putXor(int count, ByteOutput out) {
    out.u8(Scheme.XOR.code());
    out.doubleBits(vector[0]);
    out.u8(xorShift);
    miniBlocks.encode(xorValues, 0, count - 1, Form.UNSIGNED, out);
  }

  private void putRaw(int count, ByteOutput out) {
    out.u8(Scheme.RAW.code());
    for (int i = 0; i < count; i++) {
      out.u64(vector[i]);
    }
  }

  /** Resets the state from earlier vectors before an unrelated column. */
  public void forget() {
    lastPair = NO_PAIR;
  }
}
